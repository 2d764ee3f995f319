package egoist.sim.application.propagation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the counted rank with Gaussian elimination of random coefficients modulo a prime. */
@Tag("slow")
class RankModelTest {
    private static final long PRIME = Integer.MAX_VALUE;
    private static final int PEERS = 24;

    /** The coefficients of a peer's pieces in echelon form, by the column of their pivot. */
    private static final class Decoder {
        final long[][] rows;
        int rank;

        Decoder(int pieces) {
            rows = new long[pieces][];
        }

        long[] recode(SplittableRandom random) {
            long[] sum = new long[rows.length];
            for (long[] row : rows) {
                if (row != null) {
                    combine(sum, 1, row, random.nextLong(PRIME));
                }
            }
            return sum;
        }

        void add(long[] piece) {
            for (int column = 0; column < rows.length && rank < rows.length; column++) {
                if (rows[column] != null) {
                    combine(piece, rows[column][column], rows[column], PRIME - piece[column]);
                } else if (piece[column] != 0) {
                    rows[column] = piece;
                    rank++;
                    return;
                }
            }
        }

        private static void combine(long[] into, long own, long[] other, long factor) {
            for (int i = 0; i < into.length; i++) {
                into[i] = (own * into[i] + factor * other[i]) % PRIME;
            }
        }
    }

    private record Sent(int from, int to, int rank, long[] coefficients, int arrival) {}

    /** In each step, every peer sends a piece to its next neighbour, which gets it up to {@code steps} later. */
    @ParameterizedTest
    @CsvSource({"4, 3, 1, true", "10, 8, 4, false", "16, 2, 1, true", "16, 3, 15, true", "64, 3, 30, true"})
    void theCountIsALowerBoundAndCompletesLittleLater(int pieces, int degree, int steps, boolean bothWays) {
        long countedSteps = 0;
        long realSteps = 0;
        for (int seed = 0; seed < Effort.cases(128 / pieces, 100); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            FixedDelays network = FixedDelays.random(PEERS, degree, 1, bothWays, seed);
            RankModel model = new RankModel(PEERS, pieces, 0);
            Decoder[] real =
                    Stream.generate(() -> new Decoder(pieces)).limit(PEERS).toArray(Decoder[]::new);
            while (real[0].rank < pieces) {
                real[0].add(random.longs(pieces, 0, PRIME).toArray());
            }
            List<Sent> underWay = new ArrayList<>();
            for (int step = 0; step < 20 * pieces; step++) {
                for (int peer = 0; peer < PEERS; peer++) {
                    assertTrue(model.ranks[peer] <= real[peer].rank, "seed " + seed);
                    countedSteps += model.ranks[peer] < pieces ? 1 : 0;
                    realSteps += real[peer].rank < pieces ? 1 : 0;
                    int[] neighbours = network.neighbours(peer, 0);
                    int to = neighbours.length == 0 ? 0 : neighbours[step % neighbours.length];
                    if (real[peer].rank > 0 && model.ranks[to] < pieces) {
                        underWay.add(new Sent(
                                peer,
                                to,
                                model.ranks[peer],
                                real[peer].recode(random),
                                step + network.micros()[peer][to] % steps));
                    }
                }
                deliver(underWay, step, model, real);
            }
            assertTrue(Arrays.stream(real).filter(each -> each.rank == pieces).count() > PEERS / 2);
        }
        assertEquals(1, (double) countedSteps / realSteps, 0.05);
    }

    private static void deliver(List<Sent> underWay, int step, RankModel model, Decoder[] real) {
        for (Sent sent : underWay) {
            if (sent.arrival == step) {
                model.receive(sent.from, sent.rank, sent.to);
                real[sent.to].add(sent.coefficients);
            }
        }
        underWay.removeIf(sent -> sent.arrival == step);
    }

    @Test
    void aPieceThatTookTwoPathsCountsOnce() {
        RankModel model = new RankModel(4, 2, 0);
        assertTrue(model.receive(0, 2, 1) && model.receive(1, 1, 2) && model.receive(1, 1, 3));
        assertFalse(model.receive(2, 1, 3));
        assertTrue(model.receive(0, 2, 2) && model.receive(2, 2, 3));
    }
}
