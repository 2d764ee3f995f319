package egoist.sim.game;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.ShortestPaths;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.KRandom;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.random.SplitMix64;
import egoist.sim.measure.OverlayCosts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RewiringCostsTest {
    private static final int PEERS = 9;

    @ParameterizedTest
    @EnumSource(PathAlgebra.class)
    void theLoggedCostsAreThoseOfTheOverlayBeforeAndAfter(PathAlgebra algebra) {
        SplitMix64 random = new SplitMix64(1);
        int[] all = IntStream.range(0, PEERS).toArray();
        Overlay overlay = new Overlay(all.length, 1);
        RewiringLog log = new RewiringLog(algebra, null, 1000, new KRandom());
        for (int change = 0; change < 500; change++) {
            int peer = random.nextInt(all.length);
            double before = OverlayCosts.of(overlay, algebra, all, null, 1000).perMember()[peer];
            RewiringLog.Links links = log.beforeChange(peer, Wiring.EMPTY, overlay);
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

    /** Periods of many changes are searched in batches, unless the overlay is tiny or its paths are too long. */
    @Test
    void theCostsOfManyChangesAreExactlyThoseOfOneSearchBeforeAndAfterEach() {
        for (int seed = 0; seed < 24; seed++) {
            SplitMix64 random = new SplitMix64(seed);
            int peers = seed % 6 == 1 ? random.nextInt(2, 60) : random.nextInt(300, 400);
            PathAlgebra algebra = seed % 12 == 11 ? PathAlgebra.BOTTLENECK : PathAlgebra.ADDITIVE;
            int maxCost = seed % 8 == 7 ? PathAlgebra.MAX_WIDTH : seed % 2 == 0 ? 4 : 100_000;
            long penalty = seed % 5 == 4 ? (1L << 52) + 1 : 10_000_000;
            int[][] weights = seed % 3 == 2
                    ? Stream.generate(() -> random.ints(peers, 0, 9).toArray())
                            .limit(peers)
                            .toArray(int[][]::new)
                    : null;
            RewiringLog log = new RewiringLog(algebra, weights, penalty, new KRandom());
            Overlay overlay = new Overlay(peers, 1);
            Wiring[] wirings = new Wiring[peers];
            Arrays.fill(wirings, Wiring.EMPTY);
            for (int changes : new int[] {200, 3, 1100}) {
                List<Object> expected = new ArrayList<>();
                for (int change = 0; change < changes; change++) {
                    // In the first period, peers join one by one.
                    int[] present = IntStream.range(0, changes == 200 ? Math.min(peers, 2 * change + 2) : peers)
                            .toArray();
                    int peer = random.nextInt(present.length);
                    expected.add(plainCost(overlay, algebra, peer, present, weights, penalty));
                    RewiringLog.Links before = log.beforeChange(peer, wirings[peer], overlay);
                    wirings[peer] = rewire(overlay, peer, wirings[peer], present.length, maxCost, random);
                    log.add(peer, Rewiring.Cause.CHOICE, before, wirings[peer], overlay, present);
                    expected.add(plainCost(overlay, algebra, peer, present, weights, penalty));
                }
                List<?> logged = log.drain().stream()
                        .flatMap(entry -> Stream.of(
                                List.of(entry.costBefore(), entry.unreachableBefore()),
                                List.of(entry.costAfter(), entry.unreachableAfter())))
                        .toList();
                assertIterableEquals(expected, logged, "seed " + seed);
                // Between periods, the overlay may change without the log.
                rewire(overlay, 0, wirings[0], peers, maxCost, random);
            }
        }
    }

    /** Draws a new wiring. Each direction between the peer and its old and new neighbours gets a new cost, or no link. */
    private static Wiring rewire(Overlay overlay, int peer, Wiring old, int peers, int maxCost, SplitMix64 random) {
        int[] drawn = random.ints(random.nextInt(5), 0, peers)
                .filter(other -> other != peer)
                .distinct()
                .toArray();
        for (int other : IntStream.concat(IntStream.of(old.toArray()), IntStream.of(drawn))
                .toArray()) {
            overlay.remove(peer, other);
            overlay.remove(other, peer);
        }
        for (int other : drawn) {
            if (random.nextInt(8) > 0) {
                overlay.add(peer, other, random.nextInt(maxCost));
            }
            if (random.nextBoolean()) {
                overlay.add(other, peer, random.nextInt(maxCost));
            }
        }
        return Wiring.of(drawn);
    }

    /** Returns a peer's cost and the number of targets that it cannot reach. */
    private static List<Number> plainCost(
            Overlay overlay, PathAlgebra algebra, int peer, int[] present, int @Nullable [][] weights, long penalty) {
        long[] paths = new long[overlay.peers()];
        new PrimitiveDijkstra().from(overlay, algebra, peer, ShortestPaths.NOBODY, paths);
        double sum = 0;
        double weightSum = 0;
        int unreachable = 0;
        for (int target : IntStream.of(present).filter(other -> other != peer).toArray()) {
            double weight = weights == null ? 1 : weights[peer][target];
            weightSum += weight;
            if (paths[target] != algebra.unreachable()) {
                sum += weight * paths[target];
            } else {
                sum += algebra == PathAlgebra.ADDITIVE ? weight * penalty : 0;
                unreachable++;
            }
        }
        return List.of(sum / weightSum, unreachable);
    }

    @ParameterizedTest
    @EnumSource(PathAlgebra.class)
    void bothCostsOfAnObservedChangeCoverTheSamePeers(PathAlgebra algebra) {
        SplitMix64 random = new SplitMix64(2);
        RewiringLog log = new RewiringLog(algebra, null, 1_000_000, new KRandom());
        for (int round = 0; round < 200; round++) {
            RewiringLog.Sample before = sample(algebra, random);
            RewiringLog.Sample after = sample(algebra, random);
            log.compare(before, after);
            for (Rewiring logged : log.drain()) {
                int peer = logged.peer();
                List<RewiringLog.Sample> online = Stream.of(before, after)
                        .filter(sample -> sample.online().get(peer))
                        .toList();
                int[] targets = IntStream.range(0, PEERS)
                        .filter(target -> target != peer
                                && online.stream()
                                        .allMatch(sample -> sample.online().get(target)))
                        .toArray();
                int[] reached = IntStream.of(targets)
                        .filter(target -> online.stream()
                                .allMatch(sample -> paths(sample, algebra, peer)[target] != algebra.unreachable()))
                        .toArray();
                for (RewiringLog.Sample sample : List.of(before, after)) {
                    long[] paths = paths(sample, algebra, peer);
                    boolean counts = sample.online().get(peer);
                    double mean = IntStream.of(reached)
                            .filter(target -> counts)
                            .mapToLong(target -> paths[target])
                            .average()
                            .orElse(Double.NaN);
                    long lost = IntStream.of(targets)
                            .filter(target -> counts && paths[target] == algebra.unreachable())
                            .count();
                    boolean first = sample.equals(before);
                    assertEquals(mean, first ? logged.costBefore() : logged.costAfter(), 1e-9, "round " + round);
                    assertEquals(lost, first ? logged.unreachableBefore() : logged.unreachableAfter());
                }
            }
        }
    }

    private static long[] paths(RewiringLog.Sample sample, PathAlgebra algebra, int peer) {
        long[] paths = new long[PEERS];
        new PrimitiveDijkstra().from(sample.overlay(), algebra, peer, ShortestPaths.NOBODY, paths);
        return paths;
    }

    /** Returns an overlay so sparse that some online peers have no path to others. Most have their paths kept. */
    private static RewiringLog.Sample sample(PathAlgebra algebra, SplitMix64 random) {
        BitSet online = new BitSet();
        IntStream.range(0, PEERS).forEach(peer -> online.set(peer, random.nextInt(4) > 0));
        Overlay overlay = new Overlay(PEERS, 1);
        Wiring[] wirings = new Wiring[PEERS];
        for (int peer = 0; peer < PEERS; peer++) {
            int from = peer;
            int[] neighbours = online.stream()
                    .filter(other -> online.get(from) && other != from && random.nextInt(3) == 0)
                    .toArray();
            IntStream.of(neighbours).forEach(other -> overlay.add(from, other, 1 + random.nextInt(50)));
            wirings[peer] = Wiring.of(neighbours);
        }
        KeptPaths kept = new KeptPaths(algebra, PEERS);
        int[] present = online.stream().toArray();
        OverlayCosts.of(overlay, algebra, present, null, 0, WiringPolicy.ANY_RELAYS, kept::put);
        return new RewiringLog.Sample(wirings, overlay, online, random.nextInt(4) > 0 ? kept : null);
    }
}
