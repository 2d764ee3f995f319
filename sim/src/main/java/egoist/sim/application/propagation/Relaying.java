package egoist.sim.application.propagation;

import java.util.BitSet;

/**
 * How peers pass a message on.
 *
 * @param validationMicros from the arrival at a peer until it passes the message on; the source does so at once
 * @param copyMicros time that one copy takes the whole uplink of its sender
 * @param copyMicrosOf the same for each peer id, where uplinks differ; empty where they do not
 * @param shared whether all copies are sent at once, each at its share of the uplink, instead of one after another
 * @param announced whether a peer announces the message first and sends it to those who ask for it
 * @param silent peers that send their own messages but pass on no others; not modified
 */
public record Relaying(
        long validationMicros, long copyMicros, long[] copyMicrosOf, boolean shared, boolean announced, BitSet silent) {
    private static final long[] ALIKE = {};

    /** Peers that all relay. */
    public Relaying(long validationMicros, long copyMicros, long[] copyMicrosOf, boolean shared, boolean announced) {
        this(validationMicros, copyMicros, copyMicrosOf, shared, announced, new BitSet());
    }

    /** Peers with equal uplinks. */
    public Relaying(long validationMicros, long copyMicros, boolean shared, boolean announced) {
        this(validationMicros, copyMicros, ALIKE, shared, announced);
    }

    /** The same where each peer has an uplink of its own. */
    Relaying at(long[] copyMicrosOfEach) {
        return new Relaying(validationMicros, copyMicros, copyMicrosOfEach, shared, announced, silent);
    }

    /** Returns the same rules with these silent peers. */
    Relaying withSilent(BitSet peers) {
        return new Relaying(validationMicros, copyMicros, copyMicrosOf, shared, announced, peers);
    }

    /** Returns whether a peer sends on a message that started at {@code source}. */
    boolean sends(int peer, int source) {
        return peer == source || !silent.get(peer);
    }

    long copyMicros(int sender) {
        return copyMicrosOf.length == 0 ? copyMicros : copyMicrosOf[sender];
    }

    /** The same for a message that takes no time to send. */
    Relaying withoutSize() {
        return new Relaying(validationMicros, 0, ALIKE, shared, announced, silent);
    }

    /** Whether it matters to whom a peer sends first. */
    boolean inOrder(int sender) {
        return copyMicros(sender) > 0 && !shared;
    }
}
