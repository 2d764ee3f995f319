package egoist.sim.network;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.metric.BandwidthMetric;
import egoist.protocol.metric.DelayMetric;
import egoist.protocol.metric.LinkSample;
import egoist.protocol.metric.LoadMetric;
import egoist.protocol.metric.Metric;
import egoist.protocol.metric.PathAlgebra;
import egoist.sim.network.synthetic.SampleNetworks;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TrueCostsTest {
    private static final int PEERS = 30;
    private static final long AT = 1_234_567;

    private final NetworkInstance network = SampleNetworks.geographic(Map.of(), PEERS, 5);

    /** A custom metric that adds a constant to each link's cost under another metric. */
    private record Own(Metric of, int more) implements Metric {
        @Override
        public String name() {
            return "own";
        }

        @Override
        public PathAlgebra algebra() {
            return of.algebra();
        }

        @Override
        public Probe probe() {
            return of.probe();
        }

        @Override
        public int cost(LinkSample sample) {
            return of.cost(sample) + more;
        }

        @Override
        public boolean costIsOwnLoad() {
            return of.costIsOwnLoad();
        }

        @Override
        public boolean sameFromBothEnds() {
            return of.sameFromBothEnds();
        }

        @Override
        public int noticeable() {
            return of.noticeable();
        }
    }

    static Stream<Metric> metrics() {
        return Stream.of(new DelayMetric(), new LoadMetric(), new BandwidthMetric());
    }

    @ParameterizedTest
    @MethodSource("metrics")
    void areWhatAMetricMakesOfExactMeasurements(Metric known) {
        LinkCosts costs = TrueCosts.of(known, network);
        LinkCosts same = TrueCosts.of(new Own(known, 0), network);
        LinkCosts more = TrueCosts.of(new Own(known, 10), network);
        assertEquals(PEERS, same.peers());
        int[] row = new int[PEERS];
        int[] sameRow = new int[PEERS];
        for (int from = 0; from < PEERS; from++) {
            costs.row(from, AT, row);
            same.row(from, AT, sameRow);
            assertArrayEquals(row, sameRow);
            for (int to = 0; to < PEERS; to++) {
                int expected = from == to ? PathAlgebra.NO_LINK : row[to] + 10;
                assertEquals(expected, more.cost(from, to, AT));
            }
        }
    }
}
