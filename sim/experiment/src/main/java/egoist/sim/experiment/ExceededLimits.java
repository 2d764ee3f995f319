package egoist.sim.experiment;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.SoftLimit;
import egoist.sim.group.Group;
import egoist.sim.group.Membership;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.scenario.Scenario;
import java.util.List;

/**
 * Creates a warning for the user if a peer ends a simulation with more links than its neighbour selection policy
 * allows. It applies to mode {@code game} ({@link egoist.sim.game.WiringGame}), in which peers choose their links in
 * turn.
 *
 * <p>If all peers have the same settings, the simulator sometimes leaves this limit to the policy, which must then
 * choose only neighbours that have room for another link. A peer can still exceed its limit in ways such as these:
 *
 * <ul>
 *   <li>The simulator repairs a disconnected overlay by linking all peers in a ring, regardless of their limits.
 *   <li>Peers A and B have each opened a link to the other, and this pair counts as one link. A then replaces its link
 *       to B with a link to C. B's link to A remains, so A's count rises from one link to two.
 * </ul>
 */
final class ExceededLimits {
    private ExceededLimits() {}

    /** Returns a note if any peer is over its limit. Mode protocol warns before the run instead. */
    static List<Note> notes(Scenario scenario, Membership groups, SimulationResult run) {
        if (scenario.simulated()) {
            return List.of();
        }
        Wiring[] wirings = run.wirings();
        WiringPolicy common = scenario.policies().get(run.simulation().policy()).made();
        Group others = Group.others();
        for (int peer = 0; peer < wirings.length; peer++) {
            Group group = groups.isEmpty() ? others : groups.groups().get(groups.of(peer));
            WiringPolicy policy =
                    group.policy() == null ? common : group.policy().made();
            // Among groups, a soft limit is either enforced or dropped on purpose.
            WiringPolicy limited = groups.isEmpty() ? policy : SoftLimit.without(policy);
            int limit = limited.mostLinks(
                    policy.degree(group.degree(run.simulation().degree()), wirings.length, peer));
            if (limit != TwoWayLinks.ANY_LINKS && run.overlay().degree(peer) > limit) {
                return List.of(NoteKind.EXCEEDED_LIMIT
                        .note("some peers of " + Note.POLICY
                                + " ended with more links than their limit; among equal"
                                + " peers, the ring, a link that both ends opened and a greater k can exceed it"
                                + (scenario.start() == null ? "" : ", and so can the links of 'start'"))
                        .onPolicies(List.of(run.simulation().label())));
            }
        }
        return List.of();
    }
}
