package egoist.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.PeerRecipe;
import org.junit.jupiter.api.Test;

class FormulasTest {
    /**
     * The expected traffic consists of 49 pings and pongs per 35 s, a keep-alive in each direction on ten links per 5
     * s, and 7.5 copies of 50 announcements per 300 s.
     */
    @Test
    void theExpectedTrafficIncludesRepliesAndForwarding() {
        PeerRecipe recipe = PeerRecipe.bestResponse(5)
                .with("ping", "35s")
                .with("keep-alive", "5s")
                .with("refresh", "5m")
                .with("path-probe", "0s");
        double probes = 2 * 49 * 736 / 35.0;
        double keepAlives = 2 * 5 * 1040 / 5.0;
        double announcements = 1.5 * 5 * 50 * 240 * 8 / 300 * 1.15;
        assertEquals(probes + keepAlives + announcements, ControlTraffic.expectedBits(recipe.config(), 50), 1e-9);
    }

    /**
     * With loss detection, a node also sends pings on its three outgoing links and answers the pings on three incoming
     * links, which adds to its expected traffic.
     */
    @Test
    void lossDetectionAddsTraffic() {
        PeerRecipe recipe = PeerRecipe.bestResponse(3);
        double without = ControlTraffic.expectedBits(recipe.config(), 27);
        double with = ControlTraffic.expectedBits(recipe.with("link-ping", "3s").config(), 27);
        assertEquals(2 * 3 * 736 / 3.0, with - without, 1e-9);
    }

    /**
     * With 27 peers and three links each, a path has three links, so there are three probes and three echoes every ten
     * seconds.
     */
    @Test
    void pathProbesAddTraffic() {
        PeerRecipe recipe = PeerRecipe.bestResponse(3).with("path-probe", "0s");
        double without = ControlTraffic.expectedBits(recipe.config(), 27);
        double with =
                ControlTraffic.expectedBits(recipe.with("path-probe", "10s").config(), 27);
        assertEquals(3 * (1728 + 736) / 10.0, with - without, 1e-9);
    }
}
