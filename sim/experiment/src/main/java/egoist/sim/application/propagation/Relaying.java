package egoist.sim.application.propagation;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The settings for how simulated peers forward a broadcast message: how long they take to validate and transmit it, and
 * which peers refuse to forward. The settings also say whether a peer sends the message to its neighbours at once, or
 * first announces it and waits for their requests.
 *
 * @param validationMicros time between receiving the message and forwarding it; the source does not wait
 * @param copyMicros time to transmit one copy using the sender's whole uplink
 * @param copyMicrosOf that time for each peer id if uplinks differ; otherwise empty
 * @param shared whether a peer sends all copies at once, sharing its uplink, instead of one after another
 * @param announced whether a peer first announces the message and sends it only on request
 * @param silent peers that send their own messages but forward no others; not modified
 */
public record Relaying(
        long validationMicros, long copyMicros, long[] copyMicrosOf, boolean shared, boolean announced, BitSet silent) {
    private static final long[] EQUAL_UPLINKS = {};

    /** Creates settings under which every peer forwards the messages of others. */
    Relaying(long validationMicros, long copyMicros, long[] copyMicrosOf, boolean shared, boolean announced) {
        this(validationMicros, copyMicros, copyMicrosOf, shared, announced, new BitSet());
    }

    /** Creates settings under which every peer forwards and all uplinks are equal. */
    public Relaying(long validationMicros, long copyMicros, boolean shared, boolean announced) {
        this(validationMicros, copyMicros, EQUAL_UPLINKS, shared, announced);
    }

    /** Returns a copy with a separate transmission time for each peer. */
    Relaying at(long[] copyMicrosOfEach) {
        return new Relaying(validationMicros, copyMicros, copyMicrosOfEach, shared, announced, silent);
    }

    /** Returns a copy in which the given peers forward nothing. */
    Relaying withSilent(BitSet peers) {
        return new Relaying(validationMicros, copyMicros, copyMicrosOf, shared, announced, peers);
    }

    boolean takesTime() {
        return copyMicros > 0 || Arrays.stream(copyMicrosOf).anyMatch(micros -> micros > 0);
    }

    long copyMicros(int sender) {
        return copyMicrosOf.length == 0 ? copyMicros : copyMicrosOf[sender];
    }

    /** Returns a copy in which transmitting the message takes no time. */
    Relaying withoutSize() {
        return new Relaying(validationMicros, 0, EQUAL_UPLINKS, shared, announced, silent);
    }

    /** Returns whether the order in which a peer sends its copies affects their arrival times. */
    boolean inOrder(int sender) {
        return copyMicros(sender) > 0 && !shared;
    }
}
