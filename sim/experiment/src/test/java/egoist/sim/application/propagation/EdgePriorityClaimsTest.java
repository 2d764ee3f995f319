package egoist.sim.application.propagation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.overlay.Overlay;
import egoist.sim.network.LinkCosts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Reproduces a result of Aliaga's thesis on Perigee: how much sooner a block reaches 90 % of 10,000 peers than over
 * random links. The thesis uses its own score, edge priority, for 10,000 blocks: a peer keeps the 16 of its 20
 * out-links that most often delivered a block first in the round. All peers score the same blocks and rewire
 * simultaneously. In Egoist's game peers decide in turn, so this test plays the rounds itself and uses only the
 * simulator's propagation code. Each row takes a minute or two.
 */
@Tag("experiment")
class EdgePriorityClaimsTest {
    private static final int PEERS = 10_000;
    private static final int BLOCKS = 10_000;
    private static final int OPENED = 20;
    private static final int KEPT = 16;
    private static final int MAX_IN_LINKS = 80;
    private static final int VALIDATION_MICROS = 500_000;

    private final Random random = new Random(1);
    private final Cube network = Cube.drawn(random);
    private final List<List<Integer>> opened = IntStream.range(0, PEERS)
            .<List<Integer>>mapToObj(peer -> new ArrayList<>())
            .toList();

    /** Delays between peers in a ten-dimensional cube, whose diagonal corresponds to two seconds. */
    private record Cube(double[][] places) implements LinkCosts {
        private static final int DIMENSIONS = 10;

        static Cube drawn(Random random) {
            double[][] places = new double[PEERS][];
            Arrays.setAll(places, peer -> random.doubles(DIMENSIONS).toArray());
            return new Cube(places);
        }

        @Override
        public int peers() {
            return PEERS;
        }

        @Override
        public int cost(int from, int to, long atMicros) {
            double squares = 0;
            for (int i = 0; i < DIMENSIONS; i++) {
                squares += Math.pow(places[from][i] - places[to][i], 2);
            }
            return (int) (2e6 * Math.sqrt(squares / DIMENSIONS));
        }

        @Override
        public void row(int from, long atMicros, int[] costs) {
            Arrays.setAll(costs, to -> cost(from, to, atMicros));
        }
    }

    @ParameterizedTest
    @CsvSource({"60, 12.3", "100, 15.6", "500, 12.5"})
    void gainsAsPublished(int blocksOfRound, double percent) {
        Overlay links = filled();
        double before = millis(links);
        for (int round = 0; round < BLOCKS / blocksOfRound; round++) {
            keepBest(firstDeliveries(links, blocksOfRound));
            links = filled();
        }
        double gain = 100 * (1 - millis(links) / before);
        System.out.printf("%d blocks a round: %.1f %% less than %.0f ms%n", blocksOfRound, gain, before);
        assertEquals(percent, gain, 4);
    }

    /**
     * Gives each peer random links until it has 20, and returns the overlay with each peer's out-links listed first.
     */
    private Overlay filled() {
        int[] inLinks = new int[PEERS];
        opened.forEach(own -> own.forEach(to -> inLinks[to]++));
        Overlay links = new Overlay(PEERS, 2 * OPENED);
        for (int peer = 0; peer < PEERS; peer++) {
            List<Integer> own = opened.get(peer);
            while (own.size() < OPENED) {
                int to = random.nextInt(PEERS);
                if (to != peer
                        && inLinks[to] < MAX_IN_LINKS
                        && !own.contains(to)
                        && !opened.get(to).contains(peer)) {
                    own.add(to);
                    inLinks[to]++;
                }
            }
            // Shuffling breaks ties between equal scores at random.
            Collections.shuffle(own, random);
            for (int to : own) {
                links.add(peer, to, network.cost(peer, to, 0));
            }
        }
        for (int peer = 0; peer < PEERS; peer++) {
            for (int to : opened.get(peer)) {
                links.add(to, peer, network.cost(to, peer, 0));
            }
        }
        return links;
    }

    private PropagationResult[] spreads(Overlay links, int blocks) {
        FirstArrivals arrivals = new FirstArrivals(
                links, network, 0, new Relaying(VALIDATION_MICROS, 0, false, false), SendingOrder.BY_ID);
        return random.ints(blocks, 0, PEERS).mapToObj(arrivals::from).toArray(PropagationResult[]::new);
    }

    /** Counts, for each peer and out-link, the blocks that arrived over that link first. */
    private int[][] firstDeliveries(Overlay links, int blocks) {
        int[][] firsts = new int[PEERS][OPENED];
        for (PropagationResult result : spreads(links, blocks)) {
            long[] arrival = result.arrivalMicros();
            for (int peer = 0; peer < PEERS; peer++) {
                for (int i = 0; i < OPENED; i++) {
                    int link = peer * links.stride() + i;
                    int sender = links.targets()[link];
                    long sent = sender == result.source() ? 0 : arrival[sender] + VALIDATION_MICROS;
                    firsts[peer][i] += sent + links.costs()[link] == arrival[peer] ? 1 : 0;
                }
            }
        }
        return firsts;
    }

    private void keepBest(int[][] firsts) {
        for (int peer = 0; peer < PEERS; peer++) {
            int[] scores = firsts[peer];
            List<Integer> own = opened.get(peer);
            own.retainAll(IntStream.range(0, OPENED)
                    .boxed()
                    .sorted(Comparator.comparingInt(i -> -scores[i]))
                    .limit(KEPT)
                    .map(own::get)
                    .toList());
        }
    }

    /**
     * Returns the time in ms until 90 % of the peers have a block. As in the thesis, it includes validation at the
     * source.
     */
    private double millis(Overlay links) {
        double[] weights = new double[PEERS];
        Arrays.fill(weights, 1);
        int[] all = IntStream.range(0, PEERS).toArray();
        return VALIDATION_MICROS / 1000.0
                + PropagationResultTest.figure(
                        Propagation.figures(spreads(links, 200), all, weights, new double[0], List.of()),
                        "propagation-p90-ms");
    }
}
