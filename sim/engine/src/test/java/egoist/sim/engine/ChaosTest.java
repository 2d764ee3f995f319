package egoist.sim.engine;

import static egoist.sim.engine.Simulations.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import egoist.protocol.fullview.Peer;
import egoist.protocol.message.Announcement;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.sim.Effort;
import egoist.sim.churn.ChurnEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random combinations of faults and churn. Invariants must hold after every event, and all peers must agree again
 * within a time limit after the last disruption. A failing run is shrunk to a minimal list of disruptions and reported
 * with the command to replay it.
 *
 * <p>One seed: {@code ./mvnw -pl sim/engine -am test -Dtest=ChaosTest
 * -Degoist.chaos.seed=17}. A thousand seeds of up to 200 peers: {@code ./mvnw -Pexperiments -pl sim/engine -am verify}, or
 * fewer with {@code -Degoist.chaos.seeds=100}.
 */
@Tag("slow")
class ChaosTest {
    private static final int PINNED_SEEDS = Effort.cases(8, 25);
    private static final long MANY_SEEDS = 1000;
    private static final int MIN_PEERS = 20;
    private static final long AGREE_WITHIN_MICROS = 150 * SECOND;

    static LongStream seeds() {
        Long one = Long.getLong("egoist.chaos.seed");
        return one != null ? LongStream.of(one) : LongStream.range(0, PINNED_SEEDS);
    }

    /**
     * Returns the seeds for the long series of random runs. They differ from the seeds that an ordinary test run uses.
     */
    static LongStream manySeeds() {
        return LongStream.range(MANY_SEEDS, MANY_SEEDS + Long.getLong("egoist.chaos.seeds", MANY_SEEDS));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void invariantsHoldAndPeersAgreeAgain(long seed) {
        hold(seed, Integer.getInteger("egoist.chaos.peers", 40));
    }

    @Tag("experiment")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("manySeeds")
    void invariantsHoldInLargerOverlaysToo(long seed) {
        hold(seed, 200);
    }

    /**
     * Returns the seeds on which the two simulation engines are compared: 300 seeds, or as many as the property
     * {@code egoist.chaos.pairs} specifies.
     */
    static LongStream seedsOfPairs() {
        return LongStream.range(0, Long.getLong("egoist.chaos.pairs", 300));
    }

    @Tag("experiment")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seedsOfPairs")
    void bothEnginesGiveTheSameRun(long seed) {
        Chaos chaos = Chaos.of(seed, MIN_PEERS, 40);
        assertNull(TwoEngines.difference(chaos::simulator, 2 * Chaos.CALM_MICROS, 30 * SECOND), chaos::describe);
    }

    /**
     * A peer is paused for as long as peers remember that a member has left. On resuming, the paused peer must not
     * reintroduce a member that left during the pause.
     */
    @Test
    void aPausedPeerDoesNotReintroduceDepartedPeers() {
        hold(1371, 200);
    }

    private static void hold(long seed, int maxPeers) {
        String report = report(Chaos.of(seed, MIN_PEERS, maxPeers), maxPeers);
        if (report != null) {
            fail(report);
        }
    }

    /**
     * Returns the run's failure, a minimal list of disruptions that causes it, and the replay command; null if the run
     * passes.
     */
    private static @Nullable String report(Chaos chaos, int maxPeers, Invariant... more) {
        String failure = failure(chaos, more);
        if (failure == null) {
            return null;
        }
        List<Chaos.Disruption> fewest =
                shrink(chaos.disruptions(), disruptions -> failure(chaos.with(disruptions), more) != null);
        return failure + "\nshrunk to: " + chaos.with(fewest).describe() + "\nfailing then: "
                + failure(chaos.with(fewest), more) + "\nreplay: ./mvnw -pl sim/engine -am test -Dtest=ChaosTest"
                + " -Degoist.chaos.seed=" + chaos.seed()
                + " -Degoist.chaos.peers=" + maxPeers;
    }

    /**
     * If one of many disruptions is made to cause a failure, shrinking the list of disruptions must leave only that
     * one.
     */
    @Test
    void aPlantedFailureIsShrunkToItsDisruption() {
        long seed = 0;
        Chaos chaos = Chaos.of(seed, MIN_PEERS, MIN_PEERS);
        while (crashes(chaos).isEmpty() || chaos.disruptions().size() < 6) {
            chaos = Chaos.of(++seed, MIN_PEERS, MIN_PEERS);
        }
        Chaos.Disruption.ChurnDisruption planted = crashes(chaos).get(0);
        Invariant nobodyMayCrashThen = (simulator, peer) -> assertTrue(
                simulator.nowMicros() != planted.event().atMicros()
                        || simulator.present(planted.event().peer()),
                "a planted fault");
        String report = report(chaos, MIN_PEERS, nobodyMayCrashThen);
        assertNotNull(report, "seed " + seed);
        String shrunk = report.substring(report.indexOf("shrunk to: "), report.indexOf("\nfailing then"));
        assertEquals("shrunk to: " + chaos.with(List.of(planted)).describe(), shrunk);
        assertTrue(report.contains("failing then: org.opentest4j.AssertionFailedError: a planted fault"), report);
        assertTrue(report.contains("-Degoist.chaos.seed=" + seed + " "), report);
    }

    private static List<Chaos.Disruption.ChurnDisruption> crashes(Chaos chaos) {
        return chaos.disruptions().stream()
                .filter(Chaos.Disruption.ChurnDisruption.class::isInstance)
                .map(Chaos.Disruption.ChurnDisruption.class::cast)
                .filter(churny -> churny.event().kind() == ChurnEvent.Kind.CRASH)
                .toList();
    }

    @Test
    void shrinkingFindsTheShortestFailingList() {
        List<Integer> all = new ArrayList<>();
        for (int i = 0; i < 37; i++) {
            all.add(i);
        }
        assertEquals(List.of(3, 30), shrink(all, some -> some.contains(3) && some.contains(30)));
        assertEquals(List.of(36), shrink(all, some -> some.contains(36)));
        assertEquals(List.of(), shrink(all, some -> true));
    }

    /** Returns the run's failure, or null. */
    private static @Nullable String failure(Chaos chaos, Invariant... more) {
        try (Simulator simulator = chaos.simulator()) {
            simulator.check(new FreshAnnouncements(chaos.peers()));
            simulator.check(new BoundedMemory());
            List.of(more).forEach(simulator::check);
            simulator.run(Chaos.CALM_MICROS);
            long deadline = Chaos.CALM_MICROS + AGREE_WITHIN_MICROS;
            while (!agree(simulator)) {
                if (simulator.nowMicros() >= deadline) {
                    return "no agreement: " + disagreement(simulator);
                }
                simulator.run(simulator.nowMicros() + SECOND);
            }
            checkRoutes(simulator);
            return null;
        } catch (AssertionError | RuntimeException e) {
            return String.valueOf(e);
        }
    }

    /**
     * Returns whether all online peers hold the same announcements, and those announcements come from exactly the
     * peers that are online.
     */
    private static boolean agree(Simulator simulator) {
        long digest = 0;
        boolean first = true;
        for (int peer = 0; peer < simulator.peers(); peer++) {
            if (simulator.present(peer)) {
                if (simulator.population.peer(peer).status().announced() != simulator.presentPeers()) {
                    return false;
                }
                long its = simulator.population.peer(peer).status().digest();
                if (!first && its != digest) {
                    return false;
                }
                digest = its;
                first = false;
            }
        }
        return true;
    }

    private static String disagreement(Simulator simulator) {
        StringBuilder text = new StringBuilder(simulator.presentPeers() + " peers there;");
        for (int peer = 0; peer < simulator.peers(); peer++) {
            if (simulator.present(peer)) {
                text.append(" peer ")
                        .append(peer)
                        .append(" has ")
                        .append(simulator.population.peer(peer).status().announced())
                        .append(" at ")
                        .append(Long.toHexString(
                                simulator.population.peer(peer).status().digest()));
            }
        }
        return text.toString();
    }

    /**
     * Checks that a packet reaches every reachable target if all peers have the same view of the overlay and each
     * forwards the packet along its own shortest path.
     */
    private static void checkRoutes(Simulator simulator) {
        int peers = simulator.peers();
        int[][] nextHops = new int[peers][];
        for (int peer = 0; peer < peers; peer++) {
            nextHops[peer] =
                    simulator.present(peer) ? nextHops(view(simulator.population.peer(peer), peers), peer) : new int[0];
        }
        for (int source = 0; source < peers; source++) {
            for (int target = 0; target < peers && nextHops[source].length > 0; target++) {
                int at = source;
                for (int hops = 0; at != target && nextHops[source][target] >= 0; hops++) {
                    assertTrue(hops < peers, "a loop from " + source + " to " + target);
                    at = nextHops[at][target];
                    assertTrue(at >= 0, "a dead end from " + source + " to " + target);
                }
            }
        }
    }

    private static Overlay view(Peer peer, int peers) {
        Overlay overlay = new Overlay(peers, Simulations.DEGREE);
        for (int origin = 0; origin < peers; origin++) {
            Announcement announcement = peer.announcement(origin);
            for (int i = 0; announcement != null && i < announcement.degree(); i++) {
                overlay.add(origin, announcement.neighbour(i), announcement.cost(i));
            }
        }
        return overlay;
    }

    /**
     * Returns for each target the next hop from {@code self} on a shortest path, the smallest id on a tie; -1 if there
     * is no path.
     */
    private static int[] nextHops(Overlay view, int self) {
        PrimitiveDijkstra paths = new PrimitiveDijkstra();
        int[] hops = new int[view.peers()];
        long[] best = new long[view.peers()];
        Arrays.fill(hops, -1);
        Arrays.fill(best, Long.MAX_VALUE);
        for (int link = 0; link < view.degree(self); link++) {
            int neighbour = view.targets()[self * view.stride() + link];
            long[] onward = paths.from(view, PathAlgebra.ADDITIVE, neighbour);
            for (int target = 0; target < hops.length; target++) {
                boolean reached = onward[target] != PathAlgebra.ADDITIVE.unreachable();
                long through = reached ? onward[target] + view.cost(self, neighbour) : Long.MAX_VALUE;
                if (through < best[target]) {
                    best[target] = through;
                    hops[target] = neighbour;
                }
            }
        }
        return hops;
    }

    /**
     * Shrinks a list of disruptions that makes a run fail. Ever smaller parts of the list are removed, for as long as
     * the run still fails with the remaining disruptions.
     */
    private static <T> List<T> shrink(List<T> failing, Predicate<List<T>> fails) {
        List<T> shortest = failing;
        int part = Math.max(1, failing.size() / 2);
        while (!shortest.isEmpty()) {
            boolean shorter = false;
            for (int from = 0; from < shortest.size(); ) {
                List<T> rest = new ArrayList<>(shortest.subList(0, from));
                rest.addAll(shortest.subList(Math.min(shortest.size(), from + part), shortest.size()));
                if (fails.test(rest)) {
                    shortest = rest;
                    shorter = true;
                } else {
                    from += part;
                }
            }
            if (!shorter && part == 1) {
                break;
            }
            part = Math.max(1, part / 2);
        }
        return shortest;
    }
}
