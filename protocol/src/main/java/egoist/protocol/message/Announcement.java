package egoist.protocol.message;

import egoist.protocol.metric.Coordinate;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A peer's own links and their costs, flooded to all members: the link-state announcement of EGOIST (CoNEXT 2008, section 3.1).
 * Only the origin announces its links, and its announcement with the greatest (epoch, sequence) is valid. The announcement also
 * lists the origin's objections to links that other peers announce to it, so that both ends of a link are heard.
 *
 * <p>All peers of a process share one object, so a repeated copy is usually the same reference.
 */
public final class Announcement implements Message {
    private static final int[] NONE = {};

    private final int origin;
    private final long epoch;
    private final long sequence;
    private final boolean departed;
    private final Leaving leaving;
    private final int[] neighbours;
    private final int[] costs;
    private final boolean[] donated;
    private final int[] objectedOwners;
    private final int[] objectedCosts;
    private final @Nullable Coordinate coordinate;
    private final @Nullable Signed signed;
    private final int wireBytes;
    private final long digest;
    /**
     * One bit for each neighbour, at its id modulo 64. A cleared bit proves that there is no link, without a look at the
     * neighbours.
     */
    private final long neighbourBits;

    private final long objectedBits;

    /**
     * The former name of {@link Leaving}.
     *
     * @deprecated use {@link Leaving}
     */
    @Deprecated
    public enum Stay {
        /** {@link Leaving#NO}. */
        STAYS,
        /** {@link Leaving#DRAINS}. */
        DRAINS,
        /** {@link Leaving#RESTARTS}. */
        RESTARTS
    }

    /**
     * The encoded announcement as it was received. It is forwarded unchanged, so unknown fields survive and the signature remains
     * valid.
     *
     * @param payload the encoded announcement
     * @param signature its origin's signature over the payload; empty if announcements are not signed
     */
    public record Signed(byte[] payload, byte[] signature) {}

    /**
     * An announcement that is not encoded yet.
     *
     * @param origin the peer whose links these are
     * @param epoch grows with each start of the origin
     * @param sequence grows with each announcement of an epoch
     * @param departed whether the origin has left; then it has no links
     * @param neighbours ids of its out-neighbours, ascending
     * @param costs announced cost of the link to each
     * @param donated whether each is a donated link
     * @throws IllegalArgumentException if the values contradict each other
     */
    public Announcement(
            int origin, long epoch, long sequence, boolean departed, int[] neighbours, int[] costs, boolean[] donated) {
        this(origin, epoch, sequence, departed, neighbours, costs, donated, NONE, NONE);
    }

    /**
     * The same with objections.
     *
     * @param objectedOwners ids of peers that announce a link to the origin which is not there or not as good, ascending
     * @param objectedCosts what the origin itself measured each of these links to cost; 0 for one that is not there
     * @throws IllegalArgumentException if the values contradict each other
     */
    public Announcement(
            int origin,
            long epoch,
            long sequence,
            boolean departed,
            int[] neighbours,
            int[] costs,
            boolean[] donated,
            int[] objectedOwners,
            int[] objectedCosts) {
        this(
                origin,
                epoch,
                sequence,
                departed,
                Leaving.NO,
                neighbours,
                costs,
                donated,
                objectedOwners,
                objectedCosts,
                null,
                null);
    }

    /** The last announcement of an origin that leaves: newer than the ones before, and without links. */
    public static Announcement departure(int origin, long epoch, long sequence) {
        return new Announcement(origin, epoch, sequence, true, new int[0], new int[0], new boolean[0]);
    }

    private Announcement(
            int origin,
            long epoch,
            long sequence,
            boolean departed,
            Leaving leaving,
            int[] neighbours,
            int[] costs,
            boolean[] donated,
            int[] objectedOwners,
            int[] objectedCosts,
            @Nullable Coordinate coordinate,
            @Nullable Signed signed) {
        check(origin, epoch, sequence, neighbours, costs, donated);
        checkLinks(origin, objectedOwners, objectedCosts, " objecting to ");
        this.origin = origin;
        this.epoch = epoch;
        this.sequence = sequence;
        this.departed = departed;
        this.leaving = leaving;
        this.neighbours = neighbours;
        this.costs = costs;
        this.donated = donated;
        this.objectedOwners = objectedOwners;
        this.objectedCosts = objectedCosts;
        this.coordinate = coordinate;
        this.signed = signed;
        this.digest = digest(epoch, sequence);
        this.neighbourBits = bits(neighbours);
        this.objectedBits = bits(objectedOwners);
        // Last, because it reads the other fields.
        this.wireBytes = WireSize.announcement(this);
    }

    private static long bits(int[] ids) {
        long bits = 0;
        for (int id : ids) {
            bits |= 1L << id;
        }
        return bits;
    }

    private static void check(int origin, long epoch, long sequence, int[] neighbours, int[] costs, boolean[] donated) {
        if (origin < 0 || epoch < 0 || sequence < 0) {
            throw new IllegalArgumentException("announcement " + sequence + " of epoch " + epoch + " by " + origin);
        }
        if (neighbours.length != donated.length) {
            throw new IllegalArgumentException(neighbours.length + " neighbours, " + donated.length + " marks");
        }
        checkLinks(origin, neighbours, costs, " -> ");
    }

    private static void checkLinks(int origin, int[] neighbours, int[] costs, String way) {
        if (neighbours.length != costs.length) {
            throw new IllegalArgumentException(neighbours.length + " neighbours, " + costs.length + " costs");
        }
        for (int i = 0; i < neighbours.length; i++) {
            int previous = i == 0 ? -1 : neighbours[i - 1];
            boolean sane = neighbours[i] > previous && neighbours[i] != origin;
            if (!sane || costs[i] < 0 || costs[i] > PathAlgebra.MAX_WIDTH) {
                throw new IllegalArgumentException(
                        "link " + origin + way + neighbours[i] + " of cost " + costs[i] + " after " + previous);
            }
        }
    }

    /** The same announcement together with the bytes it travels in. */
    public Announcement as(Signed bytes) {
        return with(leaving, coordinate, bytes);
    }

    /** The same with the coordinate of its origin, or null for none. */
    public Announcement at(@Nullable Coordinate place) {
        return place == null && coordinate == null ? this : with(leaving, place, null);
    }

    /** The same, saying whether its origin leaves. */
    public Announcement with(Leaving intent) {
        return intent == leaving ? this : with(intent, coordinate, null);
    }

    /**
     * The former name of {@link #with(Leaving)}.
     *
     * @deprecated use {@link #with(Leaving)}
     */
    @Deprecated
    public Announcement of(Stay intent) {
        return with(Leaving.values()[intent.ordinal()]);
    }

    private Announcement with(Leaving intent, @Nullable Coordinate place, @Nullable Signed bytes) {
        return new Announcement(
                origin,
                epoch,
                sequence,
                departed,
                intent,
                neighbours,
                costs,
                donated,
                objectedOwners,
                objectedCosts,
                place,
                bytes);
    }

    public int origin() {
        return origin;
    }

    public long epoch() {
        return epoch;
    }

    public long sequence() {
        return sequence;
    }

    public boolean departed() {
        return departed;
    }

    /** Whether the origin leaves soon, and how. */
    public Leaving leaving() {
        return leaving;
    }

    /**
     * The former name of {@link #leaving}.
     *
     * @deprecated use {@link #leaving}
     */
    @Deprecated
    public Stay stay() {
        return Stay.values()[leaving.ordinal()];
    }

    /** Whether the origin leaves soon, for good or to restart. */
    public boolean draining() {
        return leaving != Leaving.NO;
    }

    /** Number of links announced. */
    public int degree() {
        return neighbours.length;
    }

    public int neighbour(int index) {
        return neighbours[index];
    }

    /** Announced cost of the link to the {@code index}-th neighbour. */
    public int cost(int index) {
        return costs[index];
    }

    /** Whether the {@code index}-th link is donated. */
    public boolean donated(int index) {
        return donated[index];
    }

    /** Announced cost of the link to that peer, or {@link PathAlgebra#NO_LINK} if there is none. */
    public int costTo(int neighbour) {
        if (surelyNotTo(neighbour)) {
            return PathAlgebra.NO_LINK;
        }
        int at = Arrays.binarySearch(neighbours, neighbour);
        return at < 0 ? PathAlgebra.NO_LINK : costs[at];
    }

    /** Number of links to the origin that it objects to. */
    public int objections() {
        return objectedBits == 0 ? 0 : objectedOwners.length;
    }

    /** The peer that announces the {@code index}-th of these links. */
    public int objectedOwner(int index) {
        return objectedOwners[index];
    }

    /** The cost of the {@code index}-th of these links as the origin measured it; 0 if the origin denies the link. */
    public int objectedCost(int index) {
        return objectedCosts[index];
    }

    /**
     * The origin's objection to a link from that peer to it: the cost it measured, 0 if it denies the link, or
     * {@link PathAlgebra#NO_LINK} if it does not object.
     */
    public int objectionTo(int owner) {
        int at = (objectedBits >>> owner & 1) == 0 ? -1 : Arrays.binarySearch(objectedOwners, owner);
        return at < 0 ? PathAlgebra.NO_LINK : objectedCosts[at];
    }

    /** Whether a link to that peer is announced. */
    public boolean linksTo(int peer) {
        if (surelyNotTo(peer)) {
            return false;
        }
        for (int neighbour : neighbours) {
            if (neighbour == peer) {
                return true;
            }
        }
        return false;
    }

    private boolean surelyNotTo(int peer) {
        return (neighbourBits >>> peer & 1) == 0;
    }

    /** Whether both announce the same links, at whatever costs. */
    public boolean hasLinksOf(Announcement other) {
        return Arrays.equals(neighbours, other.neighbours);
    }

    /** The origin's coordinate, or null if it announces none. */
    public @Nullable Coordinate coordinate() {
        return coordinate;
    }

    /** The received or encoded bytes, or null if it is not encoded yet. */
    public @Nullable Signed signed() {
        return signed;
    }

    /** Length of the frame that carries this announcement, in bytes; see {@link MessageCodec#wireBytes}. */
    int wireBytes() {
        return wireBytes;
    }

    /** Whether this supersedes {@code other} of the same origin. */
    public boolean isNewerThan(Announcement other) {
        return isNewerThan(other.epoch, other.sequence);
    }

    /** Whether this supersedes one of that epoch and sequence number. */
    public boolean isNewerThan(long otherEpoch, long otherSequence) {
        return epoch != otherEpoch ? epoch > otherEpoch : sequence > otherSequence;
    }

    /**
     * A hash of the epoch and the sequence number. The sum over all origins tells whether two databases are equal. Ids take no
     * part in it, because they differ between processes; the epoch differs from peer to peer.
     */
    public long digest() {
        return digest;
    }

    private static long digest(long epoch, long sequence) {
        return SplitMix64.mix(epoch * 0x9E3779B97F4A7C15L + sequence);
    }

    @Override
    public void deliver(int from, MessageHandler handler) {
        handler.onAnnouncement(from, this);
    }

    @Override
    public Kind kind() {
        return Kind.ANNOUNCEMENT;
    }

    /**
     * For example {@code 7@1:12 -> 3 (250) 9* (1200) no 4 (300)}: donated links have a star, objections follow {@code no}. The
     * coordinate comes last, and {@code drains} or {@code restarts} stands before the links.
     */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder()
                .append(origin)
                .append('@')
                .append(epoch)
                .append(':')
                .append(sequence);
        if (departed) {
            return text.append(" departed").toString();
        }
        text.append(draining() ? " " + leaving.name().toLowerCase(Locale.ROOT) : "")
                .append(" ->");
        for (int i = 0; i < neighbours.length; i++) {
            text.append(' ').append(neighbours[i]).append(donated[i] ? "*" : "");
            text.append(" (").append(costs[i]).append(')');
        }
        text.append(objectedOwners.length > 0 ? " no" : "");
        for (int i = 0; i < objectedOwners.length; i++) {
            text.append(' ').append(objectedOwners[i]);
            text.append(" (").append(objectedCosts[i]).append(')');
        }
        if (coordinate != null) {
            text.append(" at ").append(coordinate.xMicros()).append(',').append(coordinate.yMicros());
            text.append('^').append(coordinate.heightMicros()).append('~').append(coordinate.errorThousandths());
        }
        return text.toString();
    }
}
