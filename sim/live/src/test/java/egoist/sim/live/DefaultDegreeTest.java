package egoist.sim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.node.config.LinkDefaults;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Sweep;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A scenario without k gets the k that {@code egoist node invite} gives a new overlay with its view. */
class DefaultDegreeTest {
    private static Checked<Sweep> read(String keys) {
        return new ScenarioReader()
                .readSweep(Path.of("s.yaml"), "{policies: [k-random], " + keys + "}", List.of(), Path.of(""));
    }

    @Test
    void withFullViews() {
        assertEquals(
                List.of(LinkDefaults.DEGREE), read("peers: 20").orThrow().base().degrees());
    }

    @Test
    void withPartialViews() {
        assertEquals(
                List.of(LinkDefaults.DEGREE),
                read("peers: 20, protocol: {view: partial}").orThrow().base().degrees());
    }

    @Test
    void tooFewPeersAreRefused() {
        String said = read("peers: 5").problems().get(0).text();
        assertTrue(said.contains("k = 6 is too large for 5 peers"), said);
    }
}
