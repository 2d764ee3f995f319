package egoist.sim.game;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.ShortestPaths;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BlockScoring;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.published.CardanoChurn;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.PolicyInputs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the broadcasts that some neighbour selection policies need in order to rank their neighbours
 * ({@link BlockScoring}). Such a policy, for example that of the Cardano blockchain, counts how often each neighbour
 * was the first to deliver a new block.
 *
 * <p>This class is used for large overlays in the simulator's mode {@code game} ({@link WiringGame}). That mode runs in
 * rounds, in which each peer has one turn to choose its links. At the start of a round, this class simulates the
 * broadcast of each block once. From the arrival times it computes, for every peer, how often each neighbour was first.
 * Small overlays do not use this class: there the broadcasts are simulated again in every peer's turn, which takes
 * quadratic time per round.
 *
 * @param weights for each peer, the weight that it gives to each destination; null if all weights are equal
 */
record FloodedBlocks(WiringPolicy policy, PathAlgebra algebra, int @Nullable [] @Nullable [] weights) {
    /** A peer's own links with their costs in both directions, and the blocks that came first over each. */
    private record Tally(int peer, int[] hot, int[] inbound, int[] outbound, int[] firsts) {}

    /**
     * Stores the scores of each peer with that policy in {@code scores}.
     *
     * @return false if stopped
     */
    boolean score(
            Overlay overlay,
            Wiring[] chosen,
            Observations.@Nullable Firsts[] scores,
            int[] degrees,
            long seed,
            BooleanSupplier stopped) {
        if (!PolicyInputs.observesDeliveries(policy)) {
            return true;
        }
        Map<BlockScoring, List<Integer>> users = new LinkedHashMap<>();
        for (int peer = 0; peer < chosen.length; peer++) {
            BlockScoring rule = rule(PolicyHooks.forPeer(policy, peer), degrees[peer]);
            if (rule != null) {
                users.computeIfAbsent(rule, key -> new ArrayList<>()).add(peer);
            }
        }
        for (Map.Entry<BlockScoring, List<Integer>> entry : users.entrySet()) {
            BlockScoring rule = entry.getKey();
            Overlay hops = overlay.copy(rule::hopCost, new Overlay(0, 1));
            List<Tally> tallies = entry.getValue().stream()
                    .map(peer -> tally(hops, peer, chosen[peer].toArray()))
                    .toList();
            ShortestPaths search = ShortestPaths.over(WiringPolicy.ANY_RELAYS);
            long[] arrivals = new long[chosen.length];
            for (int source : rule.sources(IntStream.range(0, chosen.length).toArray(), stakes(), seed)) {
                if (stopped.getAsBoolean()) {
                    return false;
                }
                search.from(hops, algebra, source, ShortestPaths.NOBODY, arrivals);
                tallies.stream().filter(tally -> tally.peer != source).forEach(tally -> count(tally, arrivals));
            }
            tallies.forEach(tally -> scores[tally.peer] = new Observations.Firsts(tally.hot, tally.firsts));
        }
        return true;
    }

    /** A user's policy that reads the firsts gets the same floods as Cardano's. */
    private static @Nullable BlockScoring rule(WiringPolicy own, int degree) {
        if (PolicyDecorator.unwrap(own) instanceof BlockScoring builtIn) {
            return builtIn;
        }
        Reads reads = own.reads(degree);
        return reads.has(Input.FIRSTS)
                ? new CardanoChurn(0, reads.count(Input.FIRSTS), 0, DeclaredPolicy.isWeighted(own))
                : null;
    }

    /** Returns a row that has the weights of all peers. The row of the heaviest peer lacks that peer's own. */
    private int @Nullable [] stakes() {
        if (weights == null) {
            return null;
        }
        int[] first = weights[0];
        return first != null && first[0] > 0 ? first : weights[1];
    }

    private static Tally tally(Overlay hops, int peer, int[] hot) {
        return new Tally(
                peer,
                hot,
                Arrays.stream(hot).map(other -> hops.cost(other, peer)).toArray(),
                Arrays.stream(hot).map(other -> hops.cost(peer, other)).toArray(),
                new int[hot.length]);
    }

    private void count(Tally tally, long[] arrivals) {
        int first = -1;
        long earliest = algebra.unreachable();
        for (int link = 0; link < tally.hot.length; link++) {
            long there = arrivals[tally.hot[link]];
            // A neighbour that got the block from this peer does not send it back.
            boolean echo = algebra == PathAlgebra.ADDITIVE && there == arrivals[tally.peer] + tally.outbound[link];
            if (there != algebra.unreachable() && tally.inbound[link] != PathAlgebra.NO_LINK && !echo) {
                long here = algebra.extend(there, tally.inbound[link]);
                if (algebra.better(here, earliest)) {
                    earliest = here;
                    first = link;
                }
            }
        }
        if (first >= 0) {
            tally.firsts[first]++;
        }
    }
}
