package egoist.sim.group;

import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells whether the peers of a simulation can open all the links that they want, given that each peer accepts only a
 * limited number of incoming links. This record holds the number of wanted links, and how many of them cannot be
 * opened.
 *
 * @param opened the number of links that all peers would open without limits
 * @param withoutRoom how many of them cannot be opened, however the peers choose
 */
public record LinkRoom(long opened, long withoutRoom) {
    private static final Comparator<Kind> MOST_OPENED_FIRST =
            Comparator.comparingInt(Kind::opens).thenComparingInt(Kind::accepts).reversed();

    /** The number of links that a peer opens, and the number of in-links that it accepts. */
    private record Kind(int opens, int accepts) {}

    /**
     * Counts the links of a simulation. Attackers and full meshes take whatever room there is, so theirs do not count.
     */
    public static LinkRoom of(MixedPolicy policy, int peers) {
        int accepting = 0;
        for (int peer = 0; peer < peers; peer++) {
            accepting += PolicyHooks.acceptsLinks(policy, peer) ? 1 : 0;
        }
        Map<Kind, Integer> counts = new TreeMap<>(MOST_OPENED_FIRST);
        long beyondOwnLimit = 0;
        for (int peer = 0; peer < peers; peer++) {
            WiringPolicy own = PolicyHooks.forPeer(policy, peer);
            int degree = policy.degree(0, peers, peer);
            int limit = own.mostLinks(degree) == TwoWayLinks.ANY_LINKS ? Integer.MAX_VALUE : own.mostLinks(degree);
            boolean takesAll = Attacker.is(own) || own.degree(1, peers) == peers - 1;
            int opens = takesAll ? 0 : Math.min(degree, accepting - (PolicyHooks.acceptsLinks(policy, peer) ? 1 : 0));
            beyondOwnLimit += Math.max(0, opens - limit);
            // A peer that may have links with all others is never full.
            int accepts = limit >= peers - 1 ? peers - 1 : Math.max(0, limit - opens);
            counts.merge(
                    new Kind(Math.min(opens, limit), PolicyHooks.acceptsLinks(policy, peer) ? accepts : 0),
                    1,
                    Integer::sum);
        }
        long wanted = counts.entrySet().stream()
                .mapToLong(kind -> (long) kind.getKey().opens * kind.getValue())
                .sum();
        return new LinkRoom(wanted + beyondOwnLimit, shortage(counts) + beyondOwnLimit);
    }

    /**
     * Returns the number of links that a maximum flow leaves out. By the Fulkerson-Chen-Anstee theorem, it is the
     * largest excess of the links of the s peers that open most over the room that those s peers can use.
     */
    private static long shortage(Map<Kind, Integer> counts) {
        List<Kind> kinds = new ArrayList<>(counts.keySet());
        int[] sizes = counts.values().stream().mapToInt(Integer::intValue).toArray();
        long shortage = 0;
        long links = 0;
        for (int last = 0; last < sizes.length; last++) {
            int openers = Arrays.stream(sizes, 0, last + 1).sum();
            links += (long) kinds.get(last).opens * sizes[last];
            long room = 0;
            for (int kind = 0; kind < sizes.length; kind++) {
                room += (long) sizes[kind] * Math.min(kinds.get(kind).accepts, kind <= last ? openers - 1 : openers);
            }
            shortage = Math.max(shortage, links - room);
        }
        return shortage;
    }
}
