package egoist.protocol.policy.runtime;

import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;

/**
 * Derives what the simulator or node must prepare for a neighbour selection policy from the inputs that the policy
 * lists in {@link WiringPolicy#reads}.
 */
public final class PolicyInputs {
    /** The value of {@link #nearestNeeded} for a policy that needs all members and the costs of links to them. */
    public static final int ALL_PEERS = -1;

    private PolicyInputs() {}

    /** Returns whether a peer starts without links, instead of with random ones. */
    public static boolean choosesFirstLinks(WiringPolicy policy) {
        return DeclaredPolicy.wraps(policy);
    }

    /**
     * Returns whether the policy, or that of any group of peers, scores neighbours by when their messages arrive. A
     * simulator then puts the true link costs into the problem instead of the announced ones, because a false
     * announcement changes no arrival time. A real node has only announced costs.
     */
    public static boolean observesDeliveries(WiringPolicy policy) {
        return PolicyHooks.anyPart(
                policy, part -> part.reads(DeclaredPolicy.ANY_DEGREE).scoresDeliveries());
    }

    /** Returns the number of imaginary messages that a policy scores in a decision. */
    public static int blocks(WiringPolicy policy, int degree) {
        Reads reads = policy.reads(degree);
        return Math.max(
                reads.has(Input.DELIVERIES) ? reads.count(Input.DELIVERIES) : 0,
                reads.has(Input.FIRSTS) ? reads.count(Input.FIRSTS) : 0);
    }

    /**
     * Returns how many of the nearest peers a policy needs to see, or {@link #ALL_PEERS}. Any other value lets a
     * simulation in the mode {@code game} prepare the policy's input in constant time. The input then lists only the
     * choosing peer, its linked peers, a few random peers, and that many of the nearest peers that have room for a link
     * and are not yet connected to it. The policy must then read the overlay with {@code Overlay.first}, not with
     * {@code stride}.
     *
     * @param degree the number of links that the peer opens
     */
    public static int nearestNeeded(WiringPolicy policy, int degree) {
        Reads reads = policy.reads(degree);
        if (!reads.isDeclared()) {
            return PolicyHints.of(policy).looksUpCandidates() ? 0 : ALL_PEERS;
        }
        // Without a wrapper that draws the sample, a policy draws its own from all members.
        boolean samples = reads.has(Input.SAMPLE) && !DeclaredPolicy.wraps(policy);
        // A user's policy may look for the best member by such an input, unless it asks for a sample or finds peers
        // itself.
        boolean ranks = DeclaredPolicy.wraps(policy)
                && reads.hasAny(Input.WEIGHTS, Input.LINK_COUNTS, Input.KEYS, Input.GROUPS)
                && !reads.has(Input.SAMPLE)
                && !PolicyMessaging.isUsedBy(policy);
        // Counting hops copies the whole overlay for each decision, so a short list would save no time.
        boolean copies = CountedHops.microsOf(policy) > 0 && !CountedHops.affectsOnlyFloods(policy);
        boolean needsAll = samples || ranks || copies || reads.hasAny(Input.COSTS, Input.VIEW, Input.LINKS);
        return needsAll ? ALL_PEERS : reads.count(Input.NEAREST);
    }
}
