package egoist.sim.policy;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.FixedLinks;
import egoist.sim.measure.CostTable;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sets up a simulation that begins with an existing overlay, read from the file that the scenario's key {@code start}
 * names. For each link in the file, this class decides which of the two peers opens it. The simulated neighbour
 * selection policy can then keep or replace the link as if it had chosen the link itself.
 */
public final class StartLinks {
    /** The two ends announce a new link at different times, so a few two-way links can lack their reverse. */
    private static final double MIN_MUTUAL_SHARE = 0.9;

    private final WiringPolicy file;
    private final WiringPolicy policy;
    private final CostTable costs;
    private final Wiring[] listed;

    /**
     * @param file the policy that keeps the file's links in this network
     * @param policy the policy that starts from them
     */
    public StartLinks(WiringPolicy file, WiringPolicy policy, CostTable costs) {
        this.file = file;
        this.policy = policy;
        this.costs = costs;
        this.listed = IntStream.range(0, costs.peers())
                .mapToObj(peer -> Objects.requireNonNull(FixedLinks.of(file, peer)))
                .toArray(Wiring[]::new);
    }

    private static boolean bothWays(WiringPolicy policy, int peer) {
        return PolicyHooks.forPeer(policy, peer).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /**
     * Returns the links that each peer opens so that the overlay has every link of the file. A two-way link needs one
     * opener if the policy uses links both ways, and otherwise two. A peer that is at neither end of any link has no
     * entry, and one with fixed links of its own keeps those.
     */
    public Map<Integer, Wiring> opened(IntPredicate online) {
        Openers openers = new Openers(online);
        for (int peer = 0; peer < listed.length; peer++) {
            for (int other : listed[peer].toArray()) {
                if (peer < other || !listed[other].contains(peer)) {
                    openers.add(peer, other);
                }
            }
        }
        openers.mutual.decide(openers::open);
        Map<Integer, Wiring> opened = new HashMap<>();
        IntStream.range(0, listed.length).filter(online).forEach(peer -> {
            Wiring fixed = FixedLinks.of(policy, peer);
            if (fixed != null) {
                IntStream usable = IntStream.of(fixed.toArray()).filter(other -> openers.may(peer, other));
                opened.put(peer, Wiring.of(usable.toArray()));
            } else if (openers.linked.get(peer)) {
                opened.put(peer, Wiring.of(openers.own[peer].build().toArray()));
            }
        });
        return opened;
    }

    /** Returns the overlay that the result of {@link #opened} forms at the start. */
    public Overlay overlay(Map<Integer, Wiring> opened) {
        Overlay overlay = Overlay.compact(listed.length, 1);
        opened.forEach((peer, links) -> IntStream.of(links.toArray()).forEach(other -> {
            add(overlay, peer, other);
            if (bothWays(policy, peer)) {
                add(overlay, other, peer);
            }
        }));
        return overlay.withStride();
    }

    private void add(Overlay overlay, int from, int to) {
        if (overlay.cost(from, to) < 0 && costs.isPossible(from, to, 0)) {
            overlay.add(from, to, costs.cost(from, to, 0));
        }
    }

    /** Returns whether the file has a link that carries traffic from one peer to another. */
    public boolean lists(int from, int to) {
        return listed[from].contains(to) || (listed[to].contains(from) && bothWays(file, to));
    }

    /** Returns the file's links without those that cannot exist, because an end is offline or cannot be reached. */
    public Overlay possibleLinks(int[] present) {
        BitSet online = new BitSet();
        IntStream.of(present).forEach(online::set);
        Overlay overlay = Overlay.compact(listed.length, 1);
        for (int peer : present) {
            for (int other : listed[peer].toArray()) {
                if (online.get(other) && PolicyHooks.acceptsLinks(policy, other) && costs.isPossible(peer, other, 0)) {
                    add(overlay, peer, other);
                    if (lists(other, peer) && !listed[other].contains(peer)) {
                        add(overlay, other, peer);
                    }
                }
            }
        }
        return overlay;
    }

    /** Returns whether links are taken for two-way ones if a share of them has a reverse. */
    public static boolean isMutual(double share) {
        return share >= MIN_MUTUAL_SHARE;
    }

    /** Decides which end opens each link. */
    private final class Openers {
        private final IntPredicate online;
        private final BitSet linked = new BitSet();
        private final IntStream.Builder[] own =
                Stream.generate(IntStream::builder).limit(listed.length).toArray(IntStream.Builder[]::new);

        /** The two-way links that the file lists at both ends, so that either may open them. */
        private final LinkOpeners mutual = new LinkOpeners(listed.length);

        Openers(IntPredicate online) {
            this.online = online;
        }

        boolean may(int from, int to) {
            return online.test(from)
                    && online.test(to)
                    && PolicyHooks.acceptsLinks(policy, to)
                    && costs.isPossible(from, to, 0);
        }

        void add(int peer, int other) {
            boolean listedBack = listed[other].contains(peer);
            boolean forth = may(peer, other);
            boolean back = (listedBack || bothWays(file, peer)) && may(other, peer);
            boolean forthSuffices = forth && bothWays(policy, peer);
            boolean backSuffices = back && bothWays(policy, other);
            if (listedBack && forthSuffices && backSuffices) {
                mutual.add(peer, other);
                return;
            }
            if (forthSuffices || (forth && !backSuffices)) {
                open(peer, other);
            }
            if (back && !forthSuffices) {
                open(other, peer);
            }
        }

        private void open(int peer, int other) {
            own[peer].add(other);
            linked.set(peer);
            linked.set(other);
        }
    }
}
