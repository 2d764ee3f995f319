package egoist.sim.game;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.KRandom;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.FixedLinks;
import egoist.protocol.policy.runtime.InLinkLimit;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.random.SplitMix64;
import egoist.sim.group.Attacker;
import egoist.sim.measure.CostTable;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Builds the links that each peer has before the first round of mode {@code game} ({@link WiringGame}), in which peers
 * then take turns to improve their links. The initial links are random, or are taken from a file or from the final
 * overlay of another neighbour selection policy. If an initial link would exceed its target's limit on incoming links,
 * this class gives the link another target.
 */
final class FirstWirings {
    private FirstWirings() {}

    /**
     * Derives initial wirings from the result of another policy's game. If that game used links in both directions, a
     * peer may have more neighbours than it may open links. Such a peer keeps the links that it chose itself, and then
     * the cheapest of the others.
     *
     * @param degrees the number of links that each peer may open
     */
    static Wiring[] of(GameResult before, int[] degrees) {
        return IntStream.range(0, before.wirings().length)
                .mapToObj(peer -> of(before.wirings()[peer], before.overlay(), peer, degrees[peer]))
                .toArray(Wiring[]::new);
    }

    /** Draws random links for each peer, regardless of limits on in-links. */
    static Wiring[] random(GameProblems problems, SeedStreams seeds) {
        KRandom random = new KRandom();
        return Arrays.stream(problems.members())
                .mapToObj(peer -> random.choose(problems.atStart(peer, seeds.seed("start", peer))))
                .toArray(Wiring[]::new);
    }

    /** Returns the links that a file gives, and the usual first links for the peers that it lacks. Takes linear time. */
    static Wiring[] around(
            Map<Integer, Wiring> given,
            int[] degrees,
            WiringPolicy policy,
            GameLinks links,
            CostTable costs,
            SeedStreams seeds) {
        Wiring[] first = new Wiring[degrees.length];
        Arrays.fill(first, Wiring.EMPTY);
        int[] opened = withoutOwnChoices(first, degrees, policy, true);
        int[] room = inLinkLimits(policy, degrees);
        given.forEach((peer, wiring) -> {
            opened[peer] = 0;
            Arrays.stream(wiring.toArray()).forEach(neighbour -> room[neighbour]--);
        });
        Wiring[] all =
                FirstLinks.completed(first, opened, room, costs, links::opensBothWays, seeds.random("start-limits", 0));
        given.forEach((peer, wiring) -> all[peer] = wiring);
        return all;
    }

    /** Returns the wirings with the fixed links of those peers that have any, whatever the game's start. */
    static Wiring[] withFixedLinks(Wiring[] first, WiringPolicy policy, GameProblems problems) {
        return IntStream.range(0, first.length)
                .mapToObj(peer -> FixedLinks.of(policy, peer) == null
                        ? first[peer]
                        : PolicyHooks.forPeer(policy, peer).choose(problems.atStart(peer, 0)))
                .toArray(Wiring[]::new);
    }

    /** Returns the number of in-links that each peer accepts. */
    static int[] inLinkLimits(WiringPolicy policy, int[] degrees) {
        int[] room = new int[degrees.length];
        for (int peer = 0; peer < room.length; peer++) {

            if (PolicyHooks.acceptsLinks(policy, peer)) {
                room[peer] = InLinkLimit.inGame(PolicyHooks.forPeer(policy, peer), degrees[peer]);
            }
        }
        return room;
    }

    /**
     * Removes the first links of the peers that choose their own, and of attackers, which come to an overlay that exists and
     * open their links in their first turn.
     *
     * @param first modified by this method
     * @param ownChoices false if the links come from another policy's game, which the scenario has asked for
     * @return the number of first links that each peer is to have
     */
    static int[] withoutOwnChoices(Wiring[] first, int[] degrees, WiringPolicy policy, boolean ownChoices) {
        int[] opened = degrees.clone();
        for (int peer = 0; peer < first.length; peer++) {
            if (Attacker.is(PolicyHooks.forPeer(policy, peer))
                    || (ownChoices && PolicyInputs.choosesFirstLinks(PolicyHooks.forPeer(policy, peer)))) {
                first[peer] = Wiring.EMPTY;
                opened[peer] = 0;
            }
        }
        return opened;
    }

    /**
     * Redirects the links that exceed their target's in-link limit to random peers with spare capacity. If there is
     * none, the link goes to the peer that is least over its limit, because every peer must open all its links.
     *
     * @param room the number of in-links that each peer accepts; modified by this method
     * @param linkable returns the peers that a given peer can link to
     */
    static Wiring[] limited(Wiring[] first, int[] room, IntFunction<int[]> linkable, SplitMix64 random) {
        Wiring[] kept = first.clone();
        for (int peer = 0; peer < first.length; peer++) {
            for (int neighbour : first[peer].toArray()) {
                if (room[neighbour] > 0) {
                    room[neighbour]--;
                } else {
                    kept[peer] = kept[peer].without(neighbour);
                }
            }
        }
        for (int peer = 0; peer < first.length; peer++) {
            int self = peer;
            while (kept[peer].size() < first[peer].size()) {
                int[] others = Arrays.stream(linkable.apply(peer))
                        .filter(other -> !kept[self].contains(other))
                        .toArray();
                if (others.length == 0) {
                    break;
                }
                int most = Arrays.stream(others).map(other -> room[other]).max().orElse(0);
                int[] free = Arrays.stream(others)
                        .filter(other -> room[other] >= Math.min(1, most))
                        .toArray();
                int drawn = free[random.nextInt(free.length)];
                room[drawn]--;
                kept[peer] = kept[peer].with(drawn);
            }
        }
        return kept;
    }

    private static Wiring of(Wiring chosen, Overlay overlay, int peer, int degree) {
        int first = overlay.first(peer);
        Comparator<Integer> mine = Comparator.comparing(at -> !chosen.contains(overlay.targets()[at]));
        int[] links = IntStream.range(first, first + overlay.degree(peer))
                .boxed()
                .sorted(mine.thenComparing(at -> overlay.costs()[at]).thenComparing(at -> overlay.targets()[at]))
                .limit(degree)
                .mapToInt(at -> overlay.targets()[at])
                .toArray();
        Arrays.sort(links);
        return Wiring.of(links);
    }
}
