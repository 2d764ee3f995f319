package egoist.sim.harness;

import egoist.protocol.message.Letter;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.ViewMessage;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Counts the protocol messages that the peers of a simulation send, and their size in bits, to measure the overlay's
 * control overhead. There are separate counters for each type of message ({@link Message.Kind}), and for messages that
 * a peer created itself and those that it forwarded for another peer. Lost and duplicated messages are counted as well.
 */
public final class Traffic {
    private static final int KINDS = Message.Kind.values().length;

    /** Index {@code 2 * kind} counts originated messages, and {@code 2 * kind + 1} forwarded ones. */
    private final long[] bits = new long[2 * KINDS];

    private final long[] messages = new long[2 * KINDS];
    /** For each kind, the number of messages that the network lost and the number that it duplicated. */
    private final long[] lost = new long[KINDS];

    private final long[] repeated = new long[KINDS];

    private long namedPeers;

    /** Creates counters that are all zero. */
    public Traffic() {}

    /** Returns a copy of the current counts. */
    public Traffic copy() {
        return new Traffic().plus(this, 1);
    }

    /** Returns the traffic since {@code earlier}, which must be an earlier {@link #copy} of these counters. */
    public Traffic since(Traffic earlier) {
        return copy().plus(earlier, -1);
    }

    /** Adds the counts of another object to these. */
    public void addAll(Traffic other) {
        plus(other, 1);
    }

    /** Counts a message that a peer sends. */
    public void sent(Message message, boolean forwarded) {
        add(message.kind().ordinal(), forwarded, MessageCodec.wireBytes(message) * Byte.SIZE);
        if (message instanceof ViewMessage partial) {
            namedPeers += partial.namedPeers();
        } else if (message instanceof Letter letter) {
            namedPeers += letter.peers().length;
        }
    }

    /** Counts a message that the network lost. */
    public void lost(Message.Kind kind) {
        addLost(kind.ordinal());
    }

    /** Returns all counts, in an order that only {@link #addCounts} of the same build understands. */
    public long[] toArray() {
        return Stream.of(bits, messages, lost, repeated, new long[] {namedPeers})
                .flatMapToLong(Arrays::stream)
                .toArray();
    }

    /** Adds the counts of {@link #toArray} to these. */
    public void addCounts(long[] counts) {
        int next = 0;
        for (long[] own : List.of(bits, messages, lost, repeated)) {
            for (int i = 0; i < own.length; i++) {
                own[i] += counts[next++];
            }
        }
        namedPeers += counts[next];
    }

    private Traffic plus(Traffic other, int sign) {
        long[][] own = {bits, messages, lost, repeated};
        long[][] others = {other.bits, other.messages, other.lost, other.repeated};
        for (int i = 0; i < own.length; i++) {
            for (int j = 0; j < own[i].length; j++) {
                own[i][j] += sign * others[i][j];
            }
        }
        namedPeers += sign * other.namedPeers;
        return this;
    }

    /** Returns the number of peers that the messages of partial views have named. */
    public long namedPeers() {
        return namedPeers;
    }

    /** Counts one message; {@code kind} is the ordinal of its kind. */
    public void add(int kind, boolean forwarded, int wireBits) {
        int index = 2 * kind + (forwarded ? 1 : 0);
        bits[index] += wireBits;
        messages[index]++;
    }

    /** Counts {@code count} forwarded messages; {@code kind} is the ordinal of their kind. */
    public void addForwarded(int kind, int wireBits, int count) {
        bits[2 * kind + 1] += (long) wireBits * count;
        messages[2 * kind + 1] += count;
    }

    /** Counts {@code count} originated messages. */
    public void add(Message.Kind kind, int wireBits, long count) {
        bits[2 * kind.ordinal()] += wireBits * count;
        messages[2 * kind.ordinal()] += count;
    }

    /** Counts one lost message; {@code kind} is the ordinal of its kind. */
    public void addLost(int kind) {
        lost[kind]++;
    }

    /** Counts one duplicated message; {@code kind} is the ordinal of its kind. */
    public void addRepeated(int kind) {
        repeated[kind]++;
    }

    /** Returns the number of messages of this kind that the network lost. */
    public long lostMessages(Message.Kind kind) {
        return lost[kind.ordinal()];
    }

    /** Returns the number of messages of this kind that the network duplicated. */
    public long repeatedMessages(Message.Kind kind) {
        return repeated[kind.ordinal()];
    }

    /** Returns the bits sent in messages of this kind, excluding forwarded ones. */
    public long originatedBits(Message.Kind kind) {
        return bits[2 * kind.ordinal()];
    }

    /** Returns the bits sent in forwarding other peers' announcements; 0 for every other kind. */
    public long forwardedBits(Message.Kind kind) {
        return bits[2 * kind.ordinal() + 1];
    }

    public long originatedMessages(Message.Kind kind) {
        return messages[2 * kind.ordinal()];
    }

    public long forwardedMessages(Message.Kind kind) {
        return messages[2 * kind.ordinal() + 1];
    }

    /** Returns the total number of bits sent. */
    public long bits() {
        long sum = 0;
        for (long each : bits) {
            sum += each;
        }
        return sum;
    }

    /** Returns the total number of messages sent. */
    public long messages() {
        long sum = 0;
        for (long each : messages) {
            sum += each;
        }
        return sum;
    }
}
