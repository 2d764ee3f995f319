package egoist.sim.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.sim.Effort;
import egoist.sim.changes.ChangeSearch.Change;
import egoist.sim.changes.PlainChanges.Score;
import egoist.sim.measure.CostTable;
import egoist.sim.network.LinkCosts;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the search with its plain definition on seeded networks with hubs, islands and one-way links. */
class ChangeSearchTest {

    private record Network(PlainChanges plain) implements LinkCosts, AllowedLinks.Rules {
        @Override
        public int peers() {
            return plain.peers;
        }

        @Override
        public int cost(int from, int to, long atMicros) {
            return plain.costs[from][to];
        }

        @Override
        public void row(int from, long atMicros, int[] costs) {
            System.arraycopy(plain.costs[from], 0, costs, 0, plain.peers);
        }

        @Override
        public boolean mayOpen(int from, int to) {
            return to >= plain.refusing;
        }

        @Override
        public int mostLinks(int peer) {
            return plain.mostLinks;
        }

        @Override
        public int mostInLinks(int peer) {
            return plain.mostInLinks;
        }
    }

    private static ChangeSearch search(PlainChanges plain, boolean moves, boolean exact) {
        Overlay overlay = new Overlay(plain.peers, 2);
        for (int from = 0; from < plain.peers; from++) {
            for (int to = 0; to < plain.peers; to++) {
                if (plain.linked[from][to]) {
                    overlay.add(from, to, plain.costs[from][to]);
                }
            }
        }
        Network network = new Network(plain);
        return new ChangeSearch(
                overlay,
                new CostTable(network, plain.algebra),
                new PairPaths.Objective(plain.algebra, plain.weights, PlainChanges.PENALTY),
                network,
                new ChangeSearch.Settings(plain.bothWays, moves, exact));
    }

    private static PlainChanges anyNetwork(int seed) {
        Random random = new Random(31L * seed * seed + seed);
        int peers = 4 + random.nextInt(9);
        PlainChanges plain =
                new PlainChanges(peers, seed % 2 == 0, 1 + random.nextInt(3), 0.3 * random.nextInt(3), seed);
        plain.algebra = random.nextInt(3) == 0 ? PathAlgebra.BOTTLENECK : PathAlgebra.ADDITIVE;
        plain.weights = random.nextBoolean()
                ? null
                : IntStream.range(0, peers)
                        .mapToObj(peer -> random.ints(peers, 1, 100).toArray())
                        .toArray(int[][]::new);
        plain.mostLinks = random.nextBoolean() ? Integer.MAX_VALUE : 2 + random.nextInt(3);
        plain.mostInLinks = random.nextInt(3) > 0 ? Integer.MAX_VALUE : 2;
        plain.refusing = random.nextBoolean() ? 0 : random.nextInt(peers);
        return plain;
    }

    /** Applies a change, after checking that it obeys all rules and gains what it claims. */
    private static Score applyChecked(PlainChanges plain, Change change, String where) {
        assertTrue(plain.allows(change.peer(), change.added(), change.removed()), where);
        double[][] before = plain.paths();
        plain.apply(change.peer(), change.added(), change.removed());
        double[][] after = plain.paths();
        assertFalse(PlainChanges.disconnects(before, after), where);
        Score was = plain.score(before);
        Score is = plain.score(after);
        assertTrue(is.beats(was), where);
        assertEquals(was.missing() - is.missing(), change.gain().pairs(), where);
        assertEquals(was.cost() - is.cost(), change.gain().saving() / plain.peers, 1e-5, where);
        return is;
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, true", "false, false", "true, false"})
    void eachChangeIsAllowedAndTheBestOfAll(boolean moves, boolean exact) {
        int made = 0;
        int endedEarly = 0;
        for (int seed = 0; seed < 120; seed++) {
            PlainChanges plain = anyNetwork(seed);
            ChangeSearch search = search(plain, moves, exact);
            for (int step = 0; step < 5; step++) {
                String where = "seed " + seed + ", step " + step;
                int[] best = plain.bestChange(moves);
                Optional<Change> change = search.next(() -> false);
                assertEquals(best.length == 0, change.isEmpty(), where);
                if (change.isEmpty()) {
                    endedEarly++;
                    break;
                }
                plain.apply(best[0], best[1], best[2]);
                Score wanted = plain.score(plain.paths());
                plain.set(best[0], best[1], false);
                plain.set(best[0], best[2], true);
                // Even with selfish proposals, so few peers all try their changes.
                assertFalse(wanted.beats(applyChecked(plain, change.get(), where)), where);
                made++;
            }
        }
        assertTrue(made > 200 && endedEarly > 10, made + " changes, " + endedEarly + " early ends");
    }

    @Test
    void aStoppedSearchChangesNothing() {
        assertTrue(search(new PlainChanges(20, true, 1, 0, 1), false, true)
                .next(() -> true)
                .isEmpty());
    }

    /** Returns the share of the plain search's gain in path length that ten changes reach. Both must connect as many pairs. */
    private static double shareOfPlainGain(Supplier<PlainChanges> network, boolean moves, boolean exact) {
        PlainChanges truth = network.get();
        PlainChanges found = network.get();
        ChangeSearch search = search(found, moves, exact);
        // The gain counts from the last step that connects pairs, because the penalty would hide every difference.
        Score first = truth.score(truth.paths());
        for (int step = 0; step < 10; step++) {
            int[] best = truth.bestChange(moves);
            truth.apply(best[0], best[1], best[2]);
            Score score = truth.score(truth.paths());
            first = score.missing() < first.missing() ? score : first;
            applyChecked(found, search.next(() -> false).orElseThrow(), "step " + step);
        }
        Score wanted = truth.score(truth.paths());
        Score reached = found.score(found.paths());
        assertTrue(reached.missing() <= wanted.missing(), reached + " against " + wanted);
        return first.equals(wanted) ? 1 : (first.cost() - reached.cost()) / (first.cost() - wanted.cost());
    }

    /** The plain search grows with the fourth power of the peers, so the default run takes one case of each kind. */
    static Stream<Arguments> hubsAndIslands() {
        return Stream.of(
                        Arguments.of(70, false, 3, false),
                        Arguments.of(100, true, 4, false),
                        Arguments.of(50, false, 2, true),
                        Arguments.of(100, true, 1, false),
                        Arguments.of(100, false, 1, false),
                        Arguments.of(50, true, 1, true),
                        Arguments.of(50, true, 3, true))
                .limit(Effort.cases(3, 7));
    }

    /** Selfish proposals serve only larger networks, for which the plain search is too slow, so they are tried here too. */
    @ParameterizedTest
    @MethodSource("hubsAndIslands")
    @Tag("slow")
    @Tag("long")
    void tenChangesReachTheGainOfThePlainSearch(int peers, boolean bothWays, int islands, boolean moves) {
        Supplier<PlainChanges> network = () -> new PlainChanges(peers, bothWays, islands, 0.1, peers + islands);
        assertEquals(1, shareOfPlainGain(network, moves, true), 1e-9);
        double selfish = shareOfPlainGain(network, moves, false);
        assertTrue(selfish >= 0.98, "selfish proposals reach " + selfish);
    }

    /** Here the sample lacks most targets. The search over all pairs, which the tests above check, is the truth. */
    @ParameterizedTest
    @CsvSource({"true, 1", "false, 2"})
    @Tag("slow")
    @Tag("long")
    void selfishProposalsSufficeAmongHundredsOfPeers(boolean bothWays, int islands) {
        double[] savings = new double[2];
        long[] pairs = new long[2];
        for (int run = 0; run < 2; run++) {
            ChangeSearch search = search(new PlainChanges(260, bothWays, islands, 0, 5), false, run == 0);
            for (int step = 0; step < 10; step++) {
                PairPaths.Gain gain = search.next(() -> false).orElseThrow().gain();
                savings[run] += gain.saving();
                pairs[run] += gain.pairs();
            }
        }
        assertTrue(savings[1] >= 0.98 * savings[0] && pairs[1] >= pairs[0]);
    }
}
