package egoist.sim.game;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.random.SplitMix64;
import egoist.sim.measure.OverlayCosts;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RewiringCostsTest {
    @ParameterizedTest
    @EnumSource(PathAlgebra.class)
    void theLoggedCostsAreThoseOfTheOverlayBeforeAndAfter(PathAlgebra algebra) {
        SplitMix64 random = new SplitMix64(1);
        int[] all = IntStream.range(0, 9).toArray();
        Overlay overlay = new Overlay(all.length, 1);
        RewiringLog log = new RewiringLog(algebra, null, 1000, false);
        for (int change = 0; change < 500; change++) {
            int peer = random.nextInt(all.length);
            double before = OverlayCosts.of(overlay, algebra, all, null, 1000).perMember()[peer];
            RewiringLog.Links links = log.links(peer, Wiring.EMPTY, overlay);
            overlay.clear(peer);
            // With so few peers and costs, links are often kept, at the same cost or at another.
            IntStream.of(all)
                    .filter(other -> other != peer && random.nextInt(3) == 0)
                    .forEach(other -> overlay.add(peer, other, random.nextInt(4)));
            log.add(peer, Rewiring.Cause.CHOICE, links, Wiring.EMPTY, overlay, all);
            Rewiring logged = log.drain().get(0);
            assertEquals(before, logged.costBefore(), "change " + change);
            assertEquals(
                    OverlayCosts.of(overlay, algebra, all, null, 1000).perMember()[peer],
                    logged.costAfter(),
                    "change " + change);
        }
    }
}
