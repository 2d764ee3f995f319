package egoist.sim.game;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.LinkFacts;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.InLinkLimit;
import egoist.sim.group.MixedPolicy;
import egoist.sim.measure.CostTable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the incoming links of each peer in mode {@code game} ({@link WiringGame}), in which peers choose their links
 * in turn. It records which peer opened each link, and when. Some neighbour selection policies read this information,
 * or use it to decide which incoming links to accept. If no policy in the simulation needs it, no instance is created,
 * because the information takes more memory than the overlay itself.
 */
final class GameInLinks {

    private final WiringPolicy policy;
    private final int[] degrees;
    private final Wiring[] wirings;
    private final CostTable costs;

    /** For each peer, when each of its in-links was opened, by opener. */
    private final List<TreeMap<Integer, Long>> opened;

    private GameInLinks(WiringPolicy policy, int[] degrees, Wiring[] wirings, CostTable costs) {
        this.policy = policy;
        this.degrees = degrees;
        this.wirings = wirings;
        this.costs = costs;
        this.opened = Stream.generate(TreeMap<Integer, Long>::new)
                .limit(degrees.length)
                .toList();
    }

    /**
     * Returns the tracker of a game that has no links yet, or null if no policy needs one.
     *
     * @param wirings the live wirings of the game
     */
    static @Nullable GameInLinks of(WiringPolicy policy, int[] degrees, Wiring[] wirings, CostTable costs) {
        int most = Arrays.stream(degrees).max().orElse(1);
        return MixedPolicy.parts(policy).stream().anyMatch(part -> LinkFacts.areReadBy(part, most))
                ? new GameInLinks(policy, degrees, wirings, costs)
                : null;
    }

    /** Must be called after a peer's wiring has changed. */
    void rewired(int peer, Wiring before, long nowMicros) {
        Arrays.stream(before.toArray())
                .filter(other -> !wirings[peer].contains(other))
                .forEach(other -> opened.get(other).remove(peer));
        Arrays.stream(wirings[peer].toArray())
                .forEach(other -> opened.get(other).putIfAbsent(peer, nowMicros));
    }

    /** Returns whether a peer's policy reads {@link #facts}. */
    boolean isReadBy(int peer) {
        return LinkFacts.areReadBy(PolicyHooks.forPeer(policy, peer), degrees[peer]);
    }

    /** Returns a snapshot of a peer's links, with a requester as a further partner unless that is {@link InLinkRule#NO_REQUEST}. */
    LinkFacts facts(int peer, int requester, long nowMicros) {
        Map<Integer, Long> since = new TreeMap<>(opened.get(peer));
        for (int neighbour : wirings[peer].toArray()) {
            since.merge(neighbour, opened.get(neighbour).getOrDefault(peer, nowMicros), Math::min);
        }
        if (requester != InLinkRule.NO_REQUEST) {
            since.putIfAbsent(requester, nowMicros);
        }
        LinkFacts.Partner[] partners = since.entrySet().stream()
                .map(each -> new LinkFacts.Partner(
                        each.getKey(),
                        opened.get(peer).containsKey(each.getKey()),
                        costs.cost(peer, each.getKey(), nowMicros),
                        each.getValue()))
                .toArray(LinkFacts.Partner[]::new);
        return new LinkFacts(nowMicros, room(peer), partners, null);
    }

    /** Returns the number of further in-links that a peer's limit allows. */
    int room(int peer) {
        int limit = InLinkLimit.inGame(PolicyHooks.forPeer(policy, peer), degrees[peer]);
        return (limit == InLinkLimit.NONE ? degrees.length : limit)
                - opened.get(peer).size();
    }
}
