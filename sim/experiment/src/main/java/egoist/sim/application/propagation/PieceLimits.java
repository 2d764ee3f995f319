package egoist.sim.application.propagation;

import egoist.protocol.forwarding.Pieces;
import egoist.protocol.parameter.RefusalException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a broadcast simulation from using more than roughly two gigabytes of memory. It estimates the memory by
 * counting what the messages that are still spreading need, such as their queued copies and their copies in transit. If
 * the count exceeds a limit, this class stops the simulation with advice for the user. The limits are constants, so a
 * scenario passes or fails in the same way on every machine.
 */
final class PieceLimits {
    /** The greatest product of peers and pieces. */
    static final long MAX_SLOTS = 4_000_000;

    /** The memory cost of a copy in transit, where a queued copy costs 1. */
    static final int UNDER_WAY = 2;

    /**
     * The memory cost of a copy in transit through the {@code SendingModel}, where it may have a connection of its own.
     */
    static final int IN_MODEL = 10;

    /** The memory cost of a connection outside the overlay. */
    static final int CONNECTION = 2;

    /** The memory cost of one of many concurrent messages, besides its state for each peer. */
    static final int MESSAGE = 40;

    private static final long MAX_WAITING = 20_000_000;

    private final String advice;
    /** The limits of all messages together, to which this message's count is added; null in that object itself. */
    private final @Nullable PieceLimits whole;

    private long waiting;
    private boolean released;

    private PieceLimits(String advice, @Nullable PieceLimits whole) {
        this.advice = advice;
        this.whole = whole;
    }

    static PieceLimits ofOneMessage() {
        return new PieceLimits(
                "the waiting copies and notices of one message would not fit in memory: use"
                        + " fewer pieces or peers, or a rule that names fewer receivers for each piece",
                null);
    }

    static PieceLimits ofLoad() {
        return new PieceLimits(
                "the messages in flight would not fit in memory, which mostly means that the uplinks cannot keep up:"
                        + " lower 'messages.rate' or 'kbytes', shorten 'deadline' and 'retention', or use fewer"
                        + " pieces or peers",
                null);
    }

    /** Returns the limits of one of several messages. */
    PieceLimits part() {
        return new PieceLimits(advice, this);
    }

    /** Subtracts this message's whole count from the total of all messages. */
    void release() {
        count((int) -waiting);
        released = true;
    }

    /** Returns why a message is too large to simulate, or an empty string. */
    static String whyTooLarge(Pieces pieces, int bytes, int peers) {
        int total = pieces.total(bytes);
        return (long) total * peers <= MAX_SLOTS
                ? ""
                : total + " pieces among " + peers + " peers would not fit in memory: their product may be at most "
                        + MAX_SLOTS + ", which allows 'pieces: "
                        + (int) (Math.floorDiv(MAX_SLOTS, peers) / pieces.redundancy()) + "'";
    }

    /**
     * Adds to the count of memory in use, or subtracts a negative number. Throws an exception if the limit is exceeded.
     */
    void count(int more) {
        if (whole != null && !released) {
            whole.count(more);
        }
        waiting += released ? 0 : more;
        if (waiting > MAX_WAITING) {
            throw new RefusalException(advice);
        }
    }
}
