package egoist.sim.experiment;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.internal.SoftLimit;
import egoist.sim.group.internal.Group;
import egoist.sim.group.internal.Membership;
import egoist.sim.result.internal.Note;
import egoist.sim.result.internal.NoteKind;
import egoist.sim.scenario.Scenario;
import java.util.List;

/**
 * Creates a warning for the user if a peer ends a simulation with more links than its policy allows. It applies to mode
 * {@code game} ({@link egoist.sim.game.WiringGame}), in which peers choose their links in turn. When all peers have the
 * same settings, the simulator may leave it to the policy to respect that limit, and the policy can miss two cases.
 *
 * <p>First, links may be added to form a ring that keeps the overlay connected. Second, two peers that have opened
 * links to each other count as having one link, which becomes two links when one of the peers moves its link elsewhere.
 */
final class ExceededLimits {
    private ExceededLimits() {}

    /** Returns a note if any peer is over its limit. Mode protocol warns before the run instead. */
    static List<Note> notes(Scenario scenario, Membership groups, Replication run) {
        if (scenario.simulated()) {
            return List.of();
        }
        Wiring[] wirings = run.wirings();
        WiringPolicy common = scenario.policies().get(run.cell().policy()).made();
        Group others = Group.others();
        for (int peer = 0; peer < wirings.length; peer++) {
            Group group = groups.isEmpty() ? others : groups.groups().get(groups.of(peer));
            WiringPolicy policy =
                    group.policy() == null ? common : group.policy().made();
            // Among groups, a soft limit is either enforced or dropped on purpose.
            WiringPolicy limited = groups.isEmpty() ? policy : SoftLimit.without(policy);
            int limit = limited.mostLinks(policy.degree(group.degree(run.cell().degree()), wirings.length, peer));
            if (limit != TwoWayLinks.ANY_LINKS && run.overlay().degree(peer) > limit) {
                return List.of(NoteKind.EXCEEDED_LIMIT
                        .note("some peers of " + Note.POLICY
                                + " ended with more links than their limit; among equal"
                                + " peers, the ring, a link that both ends opened and a greater k can exceed it")
                        .onPolicies(List.of(run.cell().label())));
            }
        }
        return List.of();
    }
}
