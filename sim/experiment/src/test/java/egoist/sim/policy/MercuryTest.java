package egoist.sim.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.application.ApplicationContext;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.measure.Measured;
import egoist.sim.network.LinkCosts;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares Mercury with its authors' simulator (github.com/wuwuz/P2PNetwork, commit 342410b) on one network. The expected
 * times are that program's output for 500 messages and a {@code geolocation.txt} with the positions below, from its settings MERCURY,
 * MERCURYCLUSTER and RANDOM. Its delays are 0.06 ms per km, and every peer, including the source, waits 250 ms on average.
 */
class MercuryTest {
    private static final int PEERS = 1000;
    private static final int DEGREE = 8;
    private static final double WAIT_MS = 250;
    private static final int[][] CENTRES = {
        {50, 8}, {48, 2}, {52, 0}, {39, -77}, {41, -88}, {37, -122}, {35, 139}, {1, 104}, {-23, -46}, {-33, 151}
    };

    /** Delays in proportion to the distance on the globe. */
    private static final class Globe implements LinkCosts {
        private final double[][] points = new double[PEERS][];

        Globe() {
            for (int peer = 0; peer < PEERS; peer++) {
                double latitude = Math.toRadians(CENTRES[peer % 10][0] + (peer * 37 % 101 - 50) / 10.0);
                double longitude = Math.toRadians(CENTRES[peer % 10][1] + (peer * 53 % 103 - 51) / 10.0);
                double radius = StrictMath.cos(latitude);
                points[peer] = new double[] {
                    radius * StrictMath.cos(longitude), radius * StrictMath.sin(longitude), StrictMath.sin(latitude)
                };
            }
        }

        @Override
        public int peers() {
            return PEERS;
        }

        @Override
        public int cost(int from, int to, long atMicros) {
            double[] a = points[from];
            double[] b = points[to];
            double angle = StrictMath.acos(Math.min(1, a[0] * b[0] + a[1] * b[1] + a[2] * b[2]));
            return from == to ? PathAlgebra.NO_LINK : (int) Math.max(1, angle * 6371 * 60);
        }

        @Override
        public void row(int from, long atMicros, int[] costs) {
            Arrays.setAll(costs, to -> cost(from, to, atMicros));
        }
    }

    @ParameterizedTest
    @CsvSource({"0.5, 128, 1180.7, 1637.4", "0.5, 0, 1602.7, 2080.3", "0, 0, 2108.2, 2609.0"})
    void propagationTakesAsLongAsInTheAuthorsSimulator(double inner, int outburst, double half, double most) {
        LinkCosts delays = new Globe();
        SeedStreams seeds = new SeedStreams(1);
        WiringPolicy unplaced = Baselines.addTo(new Registry<>("policy"))
                .get("mercury")
                .create(Map.of("inner", inner, "outburst", outburst));
        StructuredPolicy policy =
                (StructuredPolicy) Baselines.in(unplaced, new Baselines.Context(PEERS, DEGREE, seeds, () -> delays));
        int[] all = Overlays.all(PEERS);
        int[][] links = new int[PEERS][];
        Overlay overlay = new Overlay(PEERS, DEGREE);
        for (int self : all) {
            links[self] = policy.choose(Overlays.problem(self, DEGREE, all, Wiring.EMPTY), peer -> 1)
                    .toArray();
            Arrays.stream(links[self]).forEach(peer -> overlay.add(self, peer, 1));
        }
        // Sources are evenly spaced ids. With 91 of them the step is 11, which visits all ten centres in turn.
        List<Measured> measured = Propagation.of(
                        new Parameters(Propagation.PARAMETERS, Map.of("validation", "250ms", "sources", 91)))
                .measure(new ApplicationContext(overlay, delays, delays, null, 0)
                        .withOutbursts(Baselines.outbursts(policy, peer -> links[peer], all, seeds)));
        assertEquals(half, millis(measured, 50), 0.03 * half);
        assertEquals(most, millis(measured, 90), 0.03 * most);
    }

    private static double millis(List<Measured> measured, int percent) {
        return WAIT_MS
                + measured.stream()
                        .filter(each -> each.name().equals("propagation-p" + percent + "-ms")
                                && each.at().isEmpty())
                        .findFirst()
                        .orElseThrow()
                        .value();
    }
}
