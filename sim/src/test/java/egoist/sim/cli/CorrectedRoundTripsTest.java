package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** {@code verify} names the mirroring of round trips as a reason only for a run that it changes. */
class CorrectedRoundTripsTest {
    /** One pair has both directions, so version 0.15 mirrored none. */
    private static final String PINGS = "from,to,rtt_ms\na,b,10\nb,a,10\nb,c,20\nc,d,30\nd,a,40\na,c,50\nb,d,60\n";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"0.15.0, false, true", "0.15.0, auto, false", "0.16.0, false, false"})
    void theReasonIsNamedIfAnOlderRunMeasuredOtherPairs(String version, String mirror, boolean named)
            throws IOException {
        Files.writeString(folder.resolve("pings.csv"), PINGS);
        Path stored = run("stored", "auto");
        Path older = run("older", mirror);
        ObjectNode manifest = manifest(stored).put("egoist", version).put("build", "older");
        manifest.set("data", manifest(older).get("data"));
        Files.writeString(stored.resolve("manifest.json"), manifest.toString());
        Files.writeString(
                stored.resolve("runs.csv"),
                Files.readString(run("other", "false").resolve("runs.csv")));

        Run verify = Run.egoist("verify", stored.toString());
        String said = (verify.out() + verify.err()).replaceAll("\\s+", " ");
        assertTrue(said.contains("runs.csv differs"), said);
        assertEquals(named, said.contains("mirrored pair by pair now"), said);
    }

    private Path run(String name, String mirror) throws IOException {
        Path study = Files.writeString(
                folder.resolve(name + ".yaml"),
                "{peers: 4, k: 2, seeds: 1, policies: [k-closest], network: {latency: {model: matrix, file: pings.csv, coverage: 0, mirror: "
                        + mirror + "}}}");
        Run.egoist("run", study.toString(), "--out=" + folder.resolve(name)).expect(ExitCodes.OK);
        return folder.resolve(name);
    }

    private static ObjectNode manifest(Path results) {
        return (ObjectNode) JsonMapper.shared().readTree(results.resolve("manifest.json"));
    }
}
