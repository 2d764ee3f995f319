package egoist.protocol.policy;

import egoist.protocol.policy.Reads.Input;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of what a peer knows locally about its own links: who its neighbours are, which of them opened a link to
 * it, and each link's cost and age. The snapshot also has the current time. A neighbour selection policy reads these
 * values through {@link Observed}. To save time, the simulator or node takes the snapshot only for policies that need
 * it.
 *
 * @param room the number of further incoming links that the peer accepts
 * @param members ascending by id; null if the ids are global, and all members have been running and known since time 0
 */
public record LinkFacts(long nowMicros, int room, Partner[] partners, Member @Nullable [] members) {
    /** The uptime of a member that has not reported it. */
    public static final long UNREPORTED = -1;

    /** Built-in policies read their in-links from the overlay; see {@code DeclaredPolicy.reads}. */
    private static final Input[] INPUTS = InputTraits.from(InputTraits.Source.OWN)
            .filter(input -> input != Input.IN_LINKS)
            .toArray(Input[]::new);

    private static final Comparator<Member> BY_ID = Comparator.comparingInt(Member::peer);

    /**
     * A member of the problem.
     *
     * @param key its global number
     * @param sinceMicros when the peer learned of it
     * @param uptimeMicros how long it has been running according to its last report, or {@link #UNREPORTED}
     */
    public record Member(int peer, long key, long sinceMicros, long uptimeMicros) {}

    /**
     * The links with one peer.
     *
     * @param incoming whether that peer has opened one
     */
    public record Partner(int peer, boolean incoming, int cost, long sinceMicros) {}

    /** Returns whether a policy needs a snapshot for its decisions. */
    public static boolean areReadBy(WiringPolicy policy, int degree) {
        return policy.reads(degree).hasAny(INPUTS) || policy.inLinkRule() != null;
    }

    /** Returns the partners, ascending. */
    int[] peers() {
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
    Partner partner(int peer) {
        return Arrays.stream(partners)
                .filter(partner -> partner.peer == peer)
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(peer + " is not a partner"));
    }

    long knownForMicros(int member) {
        return nowMicros - member(member).sinceMicros;
    }

    long uptimeMicros(int member) {
        return member(member).uptimeMicros;
    }

    long key(int member) {
        return member(member).key;
    }

    private Member member(int peer) {
        Member global = new Member(peer, peer, 0, nowMicros);
        if (members == null) {
            return global;
        }
        int at = Arrays.binarySearch(members, global, BY_ID);
        if (at < 0) {
            throw new IllegalArgumentException(peer + " is not a member of this problem");
        }
        return members[at];
    }

    /** Returns a copy with other ids. */
    public LinkFacts renumbered(IntUnaryOperator ids) {
        Partner[] moved = Arrays.stream(partners)
                .map(each -> new Partner(ids.applyAsInt(each.peer), each.incoming, each.cost, each.sinceMicros))
                .toArray(Partner[]::new);
        Member[] known = members == null
                ? null
                : Arrays.stream(members)
                        .map(each ->
                                new Member(ids.applyAsInt(each.peer), each.key, each.sinceMicros, each.uptimeMicros))
                        .sorted(BY_ID)
                        .toArray(Member[]::new);
        return new LinkFacts(nowMicros, room, moved, known);
    }
}
