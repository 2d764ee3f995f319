package egoist.sim.group;

import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringPolicy.LinkUse;
import egoist.protocol.policy.runtime.PolicyDecorator;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A neighbour selection policy for peers that attack a simulated overlay together. An attacker opens a link to a peer
 * only if that peer has room for another link.
 *
 * <p>In the simulator's turn-based mode, {@code game}, peers can be given initial links before their first turn.
 * Attackers get no initial links, because they are meant to join an overlay that already exists.
 */
public interface Attacker {
    /** Returns this policy for a coalition of the given peers, whose links carry traffic in the given directions. */
    WiringPolicy alliedWith(BitSet accomplices, LinkUse linkUse);

    /** Returns whether a policy is that of attackers. */
    static boolean is(WiringPolicy policy) {
        return PolicyDecorator.unwrap(policy) instanceof Attacker;
    }

    /**
     * Returns the policies of the groups, with all attackers joined in one coalition. Attackers must speak their victims'
     * protocol, so their links carry traffic both ways only if those of some honest peers do.
     */
    static List<WiringPolicy> allied(Membership membership, List<WiringPolicy> policies) {
        BitSet accomplices = new BitSet();
        boolean bothWays = false;
        for (int group = 0; group < policies.size(); group++) {
            int[] peers = membership.ids(group);
            if (is(policies.get(group))) {
                IntStream.of(peers).forEach(accomplices::set);
            } else {
                bothWays |= peers.length > 0 && policies.get(group).linkUse() == LinkUse.BOTH_WAYS;
            }
        }
        LinkUse linkUse = bothWays ? LinkUse.BOTH_WAYS : LinkUse.ONE_WAY;
        return policies.stream()
                .map(policy -> PolicyDecorator.mapInner(
                        policy,
                        inner ->
                                inner instanceof Attacker attacker ? attacker.alliedWith(accomplices, linkUse) : inner))
                .toList();
    }
}
