package egoist.sim.game;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.group.Claims;
import egoist.sim.measure.CostTable;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GameLinksTest {
    private static final int PEERS = 12;
    private static final int K = 3;

    @ParameterizedTest
    @CsvSource({"SORTED, false", "SORTED, true", "COMPACT, false", "COMPACT, true"})
    void anOverlayThatIsReadRarelyEqualsOneThatFollowsEachChange(GameLinks.Layout layout, boolean bothWays) {
        CostTable network = PlaneWorld.of(PEERS, 1);
        WiringPolicy policy = bothWays ? new BestResponse().bothWays() : new BestResponse();
        GameLinks lazy = new GameLinks(network, network, K, policy, Claims.HONEST, layout);
        GameLinks plain = new GameLinks(network, network, K, policy, Claims.HONEST, GameLinks.Layout.SMALL);
        SplittableRandom random = new SplittableRandom(1);
        for (int reading = 0; reading < 300; reading++) {
            for (int changes = random.nextInt(2 * PEERS); changes > 0; changes--) {
                int peer = random.nextInt(PEERS);
                Wiring wiring = Wiring.of(random.ints(random.nextInt(K + 1), 0, PEERS)
                        .filter(other -> other != peer)
                        .distinct()
                        .toArray());
                lazy.install(peer, wiring, 0);
                plain.install(peer, wiring, 0);
            }
            Overlay read = reading % 2 == 0 ? lazy.overlay() : lazy.believed(0);
            for (int from = 0; from < PEERS; from++) {
                assertEquals(plain.overlay().degree(from), read.degree(from), "reading " + reading);
                for (int to = 0; to < PEERS; to++) {
                    assertEquals(plain.overlay().cost(from, to), read.cost(from, to), "reading " + reading);
                }
            }
        }
    }
}
