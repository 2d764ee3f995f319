package egoist.protocol.partialview;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.Renumbering;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.Objects;

/**
 * Renumbers the peers in the input of a neighbour selection policy, from the small temporary ids of {@link LocalIds} to
 * the ids that are valid throughout the simulation. A policy that sends messages to the policies of other peers needs
 * these permanent ids, because it may remember a peer for any length of time.
 *
 * <p>The arrays in the renumbered input are indexed by permanent id, and so can be very long. To save time and memory,
 * all inputs share the same arrays, and a conversion writes only the entries of the few peers in its input. A
 * renumbered input is therefore valid only until the next conversion.
 */
final class GlobalIds {
    private int[] costs = {};
    private int[] weights = {};
    private int[] linkCounts = {};
    private Overlay overlay = new Overlay(0, 1);

    /** The ids whose entries are in use. */
    private int[] used = {};

    /**
     * @param ids the global id for each local one
     * @param withLinks whether the policy needs the overlay, which stays empty otherwise
     */
    WiringProblem convert(WiringProblem local, int[] ids, boolean withLinks) {
        reserve(ids);
        int[] localWeights = Objects.requireNonNull(local.weights());
        int[] localCounts = local.observations().linkCounts();
        for (int id : local.members()) {
            costs[ids[id]] = local.linkCosts()[id];
            weights[ids[id]] = localWeights[id];
            linkCounts[ids[id]] = localCounts == null ? 0 : localCounts[id];
        }
        Renumbering to = new Renumbering(id -> ids[id], costs.length);
        if (withLinks) {
            to.addLinks(local.overlay(), overlay);
        }
        Observations observed = local.observations()
                .withLinkCounts(null)
                .renumbered(to)
                .withLinkCounts(localCounts == null ? null : linkCounts);
        return new WiringProblem(
                        new Chooser(ids[local.self()], local.degree(), local.algebra(), weights),
                        new Surroundings.Given(
                                overlay,
                                costs,
                                to.set(local.members()),
                                to.list(local.ring()),
                                to.set(Objects.requireNonNull(local.candidates()))),
                        Renumbering.wiring(local.current(), to.ids()),
                        local.seed(),
                        local.memory())
                .with(observed);
    }

    private void reserve(int[] ids) {
        for (int id : used) {
            costs[id] = PathAlgebra.NO_LINK;
            weights[id] = 0;
            linkCounts[id] = 0;
            overlay.clear(id);
        }
        used = ids;
        int needed = Arrays.stream(ids).max().orElseThrow() + 1;
        if (needed > costs.length) {
            int size = needed + needed / 4;
            costs = new int[size];
            Arrays.fill(costs, PathAlgebra.NO_LINK);
            weights = new int[size];
            linkCounts = new int[size];
            overlay = new Overlay(size, overlay.stride());
        }
    }
}
