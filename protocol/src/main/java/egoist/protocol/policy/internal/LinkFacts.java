package egoist.protocol.policy.internal;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a peer's own links and clock, which a driver takes only for a policy that reads them.
 *
 * @param room the number of further in-links that the peer accepts
 * @param knownSince by id, when the peer learned of each member; null if it has known all since time 0
 * @param keys by id, each member's global number; null if the ids are global
 */
public record LinkFacts(
        long nowMicros, int room, Partner[] partners, long @Nullable [] knownSince, long @Nullable [] keys) {
    /**
     * The links with one peer.
     *
     * @param incoming whether that peer has opened one
     */
    public record Partner(int peer, boolean incoming, int cost, long sinceMicros) {}

    /** Returns whether a policy needs a snapshot for its decisions. */
    public static boolean areReadBy(WiringPolicy policy, int degree) {
        return policy.reads(degree)
                        .hasAny(
                                Input.PARTNER_COSTS,
                                Input.TIME,
                                Input.LINK_AGES,
                                Input.KNOWN_FOR,
                                Input.KEYS,
                                Input.GROUPS)
                || policy.inLinkRule() != null;
    }

    /** Returns the partners, ascending. */
    public int[] peers() {
        return Arrays.stream(partners).mapToInt(Partner::peer).sorted().toArray();
    }

    /** Returns the partners that have opened a link, ascending. */
    public int[] inLinks() {
        return Arrays.stream(partners)
                .filter(Partner::incoming)
                .mapToInt(Partner::peer)
                .sorted()
                .toArray();
    }

    public boolean linksHere(int peer) {
        return Arrays.stream(partners).anyMatch(partner -> partner.incoming && partner.peer == peer);
    }

    /** @throws IllegalArgumentException if the peer is no partner */
    public Partner partner(int peer) {
        return Arrays.stream(partners)
                .filter(partner -> partner.peer == peer)
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(peer + " is not a partner"));
    }

    public long knownForMicros(int member) {
        return nowMicros - (knownSince == null ? 0 : knownSince[member]);
    }

    public long key(int member) {
        return keys == null ? member : keys[member];
    }

    /**
     * Returns the problem that an {@link egoist.protocol.policy.InLinkRule} gets. The requester must be a partner.
     *
     * @param current the peer's own links
     */
    public WiringProblem request(int self, int degree, PathAlgebra algebra, Wiring current, Memory memory, long seed) {
        int[] members = IntStream.concat(IntStream.of(self), IntStream.of(peers()))
                .sorted()
                .toArray();
        int[] none = {};
        return new WiringProblem(
                self,
                degree,
                algebra,
                new Overlay(0, 1),
                none,
                members,
                null,
                none,
                current,
                seed,
                Observations.of(memory).withFacts(this));
    }

    /** Returns a copy with other ids, of which there are {@code size}. */
    LinkFacts renumbered(IntUnaryOperator ids, int size) {
        Partner[] moved = Arrays.stream(partners)
                .map(each -> new Partner(ids.applyAsInt(each.peer), each.incoming, each.cost, each.sinceMicros))
                .toArray(Partner[]::new);
        return new LinkFacts(nowMicros, room, moved, renumbered(knownSince, ids, size), renumbered(keys, ids, size));
    }

    private static long @Nullable [] renumbered(long @Nullable [] values, IntUnaryOperator ids, int size) {
        if (values == null) {
            return null;
        }
        long[] moved = new long[Math.max(size, values.length)];
        for (int id = 0; id < values.length; id++) {
            moved[ids.applyAsInt(id)] = values[id];
        }
        return moved;
    }
}
