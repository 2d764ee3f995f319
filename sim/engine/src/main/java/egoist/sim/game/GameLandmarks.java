package egoist.sim.game;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.policy.LandmarkDistances;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.group.MixedPolicy;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.PoolWorkers;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Provides the input {@link Input#LANDMARKS} in mode {@code game} ({@link WiringGame}). Like {@link BoundedEpochs}, it
 * computes all peers' distances to the landmarks once, at the start of an epoch, and elects the same landmarks.
 */
final class GameLandmarks {
    private final WiringPolicy policy;
    private final int[] degrees;
    private final int[] members;
    private final GameLinks links;
    private final CostTable costs;
    private final SeedStreams seeds;

    /** The numbers of landmarks that the peers read. Groups may differ in it. */
    private final int[] counts;

    /** The distances of this epoch for each of those numbers. */
    private final Map<Integer, LandmarkDistances> byCount = new HashMap<>();

    GameLandmarks(
            WiringPolicy policy, int[] degrees, int[] members, GameLinks links, CostTable costs, SeedStreams seeds) {
        this.policy = policy;
        this.degrees = degrees;
        this.members = members;
        this.links = links;
        this.costs = costs;
        this.seeds = seeds;
        boolean read = MixedPolicy.parts(policy).stream()
                .anyMatch(part -> part.reads(degrees[0]).has(Input.LANDMARKS));
        this.counts = read
                ? Arrays.stream(members)
                        .map(this::count)
                        .filter(count -> count > 0)
                        .distinct()
                        .toArray()
                : new int[0];
    }

    /** Returns the number of landmarks that a peer reads, or 0. */
    private int count(int peer) {
        Reads reads = PolicyHooks.forPeer(policy, peer).reads(degrees[peer]);
        return reads.has(Input.LANDMARKS) ? reads.count(Input.LANDMARKS) : 0;
    }

    /** Computes the distances over the links as they are announced now. */
    void spread(int epoch, long nowMicros, int threads) {
        for (int count : counts) {
            byCount.put(
                    count,
                    LandmarkDistances.of(
                            links.believed(nowMicros),
                            costs.algebra(),
                            members,
                            count,
                            seeds.seed("landmarks", epoch / LandmarkVectors.PERIOD),
                            GameSearchContext.meanLength(costs, members.length, nowMicros, seeds.random("vector-unit")),
                            new PoolWorkers(threads)));
        }
    }

    /** Returns the distances for a peer's decision. There are no landmarks while the peers choose their first links. */
    LandmarkDistances of(int peer) {
        return byCount.isEmpty() ? LandmarkDistances.NONE : byCount.getOrDefault(count(peer), LandmarkDistances.NONE);
    }
}
