package egoist.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntBinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DelayMapTest {
    @Test
    void aLargeMapIsAccurateWithFewDelaysForEachPeer() {
        int peers = 10_000;
        Random random = new Random(1);
        double[] x = random.doubles(peers, 0, 100_000).sorted().toArray();
        double[] y = random.doubles(peers, 0, 100_000).toArray();
        IntBinaryOperator truth = (a, b) -> (int) Math.hypot(x[a] - x[b], y[a] - y[b]);
        AtomicInteger lookups = new AtomicInteger();
        DelayMap map = new DelayMap(peers, (a, b) -> {
            lookups.incrementAndGet();
            return (a + b) % 3 == 0 ? -1 : truth.applyAsInt(a, b);
        });
        assertTrue(lookups.get() < 70 * peers, lookups::toString);
        int inexact = 0;
        for (int a = 0; a < peers; a++) {
            int b = random.nextInt(peers);
            double drawn = Math.hypot((double) (map.x(a) - map.x(b)), (double) (map.y(a) - map.y(b)));
            inexact += Math.abs(truth.applyAsInt(a, b) - drawn) > 1000 ? 1 : 0;
        }
        assertTrue(inexact < peers / 100, inexact + " distances are off by over 1 % of the side");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 30, 300})
    void recoversAPlaneAlthoughAThirdOfThePairsIsMissing(int peers) {
        for (int seed = 0; seed < 10; seed++) {
            Random random = new Random(seed);
            double[] x = random.doubles(peers, 0, 100_000).toArray();
            double[] y = random.doubles(peers, 0, 100_000).toArray();
            IntBinaryOperator truth = (a, b) -> (int) Math.hypot(x[a] - x[b], y[a] - y[b]);
            DelayMap map = new DelayMap(peers, (a, b) -> (a + b) % 3 == 0 ? -1 : truth.applyAsInt(a, b));
            for (int a = 0; a < peers; a++) {
                for (int b = 0; b < a; b++) {
                    double drawn = Math.hypot((double) (map.x(a) - map.x(b)), (double) (map.y(a) - map.y(b)));
                    assertEquals(truth.applyAsInt(a, b), drawn, 1000, "seed " + seed);
                }
            }
        }
    }
}
