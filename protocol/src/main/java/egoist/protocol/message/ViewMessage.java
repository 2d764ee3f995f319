package egoist.protocol.message;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The control messages of peers that know only a sample of the other peers ({@code view: partial}). With these
 * messages, peers exchange entries of their samples, query possible neighbours, and report their distances to a few
 * reference peers, called <em>landmarks</em>.
 *
 * <p>A peer that knows all links ignores these messages. Each states how many bytes it would take on a network
 * ({@link #wireBytes}), and {@link ViewCodec} encodes it in at most that many.
 */
public sealed interface ViewMessage extends Message
        permits ListMessage,
                ViewMessage.Shuffle,
                ViewMessage.Survey,
                ViewMessage.SurveyReply,
                ViewMessage.BriefSurvey,
                ViewMessage.BriefReply,
                ViewMessage.Distances {
    /** The size of a peer in a message: its id, an IPv4 address and port, an age or a cost, and framing. */
    int PEER_BYTES = 28;

    /**
     * Returns the size on the wire in bytes, in constant time.
     *
     * <p>Some messages may go to a peer that is not a neighbour. Such a message counts as a ping's datagram to which
     * the message's fields are added. A ping's datagram holds the sender, a time and an authentication code.
     */
    int wireBytes();

    /** Returns the number of peers that this message names, each of which counts {@link #PEER_BYTES}. */
    default int namedPeers() {
        return 0;
    }

    /** Returns whether a node sends this message as a datagram, because it may go to a stranger. */
    default boolean isDatagram() {
        return kind() == Kind.SHUFFLE || kind() == Kind.SURVEY || kind() == Kind.SURVEY_REPLY;
    }

    /** Returns this message without the peers that fail a test. */
    default ViewMessage naming(IntPredicate kept) {
        if (this instanceof Shuffle m) {
            long[] entries = Arrays.stream(m.entries)
                    .filter(entry -> kept.test(Shuffle.peer(entry)))
                    .toArray();
            return new Shuffle(m.wanted, m.listed, entries, m.roots);
        } else if (this instanceof Survey m) {
            return new Survey(m.sentMicros, m.wanted, only(m.nearest, kept), m.digest);
        } else if (this instanceof SurveyReply m) {
            int[] costs = IntStream.range(0, m.costs.length)
                    .filter(i -> kept.test(m.partners[i]))
                    .map(i -> m.costs[i])
                    .toArray();
            return new SurveyReply(
                    m.sentMicros,
                    m.wanted,
                    m.links,
                    m.room,
                    m.descends,
                    only(m.partners, kept),
                    costs,
                    only(m.nearest, kept),
                    m.vector,
                    m.uptimeMillis);
        } else if (this instanceof BriefReply m) {
            return new BriefReply(
                    m.sentMicros, m.wanted, m.links, m.room, m.descends, only(m.partners, kept), m.vector);
        }
        return this;
    }

    /** Returns this message as a peer that accepts no links sends it. */
    default ViewMessage withoutRoom() {
        if (this instanceof Shuffle m) {
            return new Shuffle(m.wanted, false, m.entries, m.roots);
        } else if (this instanceof SurveyReply m) {
            return new SurveyReply(
                    m.sentMicros,
                    m.wanted,
                    m.links,
                    false,
                    m.descends,
                    m.partners,
                    m.costs,
                    m.nearest,
                    m.vector,
                    m.uptimeMillis);
        } else if (this instanceof BriefReply m) {
            return new BriefReply(m.sentMicros, m.wanted, m.links, false, m.descends, m.partners, m.vector);
        }
        return this;
    }

    private static int[] only(int[] peers, IntPredicate kept) {
        return Arrays.stream(peers).filter(kept).toArray();
    }

    /** Returns a survey or its reply with another time of sending, and any other message as it is. */
    default ViewMessage retimed(LongUnaryOperator time) {
        if (this instanceof Survey m) {
            return new Survey(time.applyAsLong(m.sentMicros), m.wanted, m.nearest, m.digest);
        } else if (this instanceof BriefSurvey m) {
            return new BriefSurvey(time.applyAsLong(m.sentMicros), m.wanted, m.digest);
        } else if (this instanceof SurveyReply m) {
            return new SurveyReply(
                    time.applyAsLong(m.sentMicros),
                    m.wanted,
                    m.links,
                    m.room,
                    m.descends,
                    m.partners,
                    m.costs,
                    m.nearest,
                    m.vector,
                    m.uptimeMillis);
        } else if (this instanceof BriefReply m) {
            return new BriefReply(
                    time.applyAsLong(m.sentMicros), m.wanted, m.links, m.room, m.descends, m.partners, m.vector);
        }
        return this;
    }

    @Override
    default void deliver(int from, MessageHandler handler) {}

    /**
     * Offers entries of the sender's view to a peer or to the bootstrap server.
     *
     * @param wanted the number of entries requested in return; 0 in a reply
     * @param listed whether the sender accepts links, and so may be entered into views
     * @param entries each has a peer's id in the upper bits, and the entry's age in the lowest eight
     * @param roots the parts of the overlay that the sender belongs to; 0 while it is not sure
     */
    record Shuffle(int wanted, boolean listed, long[] entries, long roots) implements ViewMessage {
        /** Returns an entry of age 0. */
        public static long entry(int peer) {
            return (long) peer << Byte.SIZE;
        }

        public static int peer(long entry) {
            return (int) (entry >> Byte.SIZE);
        }

        @Override
        public int wireBytes() {
            return WireSize.PROBE_DATAGRAM + 2 + Long.BYTES + PEER_BYTES * entries.length;
        }

        @Override
        public int namedPeers() {
            return entries.length;
        }

        @Override
        public Kind kind() {
            return Kind.SHUFFLE;
        }
    }

    /**
     * Measures the round trip to a candidate for a link, and asks about it.
     *
     * @param wanted the optional parts of the reply, as a sum of the constants of this class
     * @param nearest the nearest peers that the sender has found, if it offers them in exchange for the receiver's
     * @param digest as in a {@link BriefSurvey}
     */
    record Survey(long sentMicros, int wanted, int[] nearest, int digest) implements ViewMessage {
        /** Requests the receiver's neighbours. */
        public static final int PARTNERS = 1;
        /** Requests the costs of the links to those neighbours. */
        public static final int COSTS = 2;
        /** Requests the receiver's distances to the landmarks. */
        public static final int VECTOR = 4;
        /** Requests the nearest peers that the receiver has found. */
        public static final int NEAREST = 8;
        /** Requests the time since the receiver's last start. */
        public static final int UPTIME = 16;

        /** Creates a survey that does not request the vector. */
        public Survey(long sentMicros, int wanted, int[] nearest) {
            this(sentMicros, wanted, nearest, 0);
        }

        @Override
        public int wireBytes() {
            return WireSize.PROBE_DATAGRAM
                    + 1
                    + PEER_BYTES * nearest.length
                    + ((wanted & VECTOR) == 0 ? 0 : Integer.BYTES);
        }

        @Override
        public int namedPeers() {
            return nearest.length;
        }

        @Override
        public Kind kind() {
            return Kind.SURVEY;
        }
    }

    /**
     * Answers a {@link Survey}. The parts that it did not request are empty.
     *
     * @param sentMicros copied from the survey
     * @param wanted copied from the survey
     * @param links the number of peers that the sender can send to
     * @param room whether the sender would accept a link
     * @param descends whether the sender has a link to a lower peer other than the receiver
     * @param vector null if it was not requested, or the sender keeps none
     * @param uptimeMillis the time since the sender's last start; 0 if it was not requested
     */
    record SurveyReply(
            long sentMicros,
            int wanted,
            int links,
            boolean room,
            boolean descends,
            int[] partners,
            int[] costs,
            int[] nearest,
            @Nullable PackedVector vector,
            long uptimeMillis)
            implements ViewMessage {
        /** The request, the flags, the number of links, and the tags and lengths of the lists. */
        private static final int FIXED_BYTES = 1 + 1 + 2 + 3 * 3;

        /** An uptime has at most 42 bits, which are 139 years, and takes a byte for each seven. */
        public static final long MAX_UPTIME_MILLIS = (1L << 42) - 1;

        private static final int UPTIME_BYTES = 6;

        @Override
        public int wireBytes() {
            int reports =
                    (vector == null ? 0 : vector.wireBytes()) + ((wanted & Survey.UPTIME) == 0 ? 0 : UPTIME_BYTES);
            return WireSize.PROBE_DATAGRAM + FIXED_BYTES + PEER_BYTES * namedPeers() + reports;
        }

        @Override
        public int namedPeers() {
            return partners.length + nearest.length;
        }

        @Override
        public Kind kind() {
            return Kind.SURVEY_REPLY;
        }
    }

    /**
     * The {@link Survey} of a peer with a budget. It gets a shorter reply, which can carry the receiver's vector.
     *
     * @param wanted {@link #VECTOR} or 0, plus {@link #PARTNER} for each of the receiver's neighbours to name
     * @param digest a digest of the landmarks that the sender knows; sent only with a request for the vector
     */
    record BriefSurvey(long sentMicros, int wanted, int digest) implements ViewMessage {
        /** Requests the receiver's distances to the landmarks. */
        public static final int VECTOR = 4;

        /** Requests one neighbour. Its multiples request up to seven. */
        public static final int PARTNER = 16;

        public boolean wantsVector() {
            return (wanted & VECTOR) != 0;
        }

        public int wantedPartners() {
            return wanted / PARTNER % 8;
        }

        @Override
        public int wireBytes() {
            return WireSize.PROBE_DATAGRAM + 1 + (wantsVector() ? Integer.BYTES : 0);
        }

        @Override
        public Kind kind() {
            return Kind.SURVEY;
        }
    }

    /**
     * Answers a {@link BriefSurvey}. The components are those of a {@link SurveyReply}.
     *
     * @param vector null if it was not requested, or the sender keeps none
     */
    record BriefReply(
            long sentMicros,
            int wanted,
            int links,
            boolean room,
            boolean descends,
            int[] partners,
            @Nullable PackedVector vector)
            implements ViewMessage {
        /** The request, the flags with the length of the list, and the number of links. */
        private static final int FIXED_BYTES = 1 + 1 + 2;

        @Override
        public int wireBytes() {
            int rest = PEER_BYTES * partners.length + (vector == null ? 0 : vector.wireBytes());
            return WireSize.PROBE_DATAGRAM + FIXED_BYTES + rest;
        }

        @Override
        public int namedPeers() {
            return partners.length;
        }

        @Override
        public Kind kind() {
            return Kind.SURVEY_REPLY;
        }
    }

    /**
     * A vector with one byte for each distance.
     *
     * @param digest a digest of its landmarks
     * @param landmarks their hashes, as entries with the distance 0; empty if the survey had the same digest
     * @param toRoot the exact distance to the first landmark, which orders the peers by height
     * @param step the unit of {@code steps}
     * @param steps the distances, unsigned
     */
    record PackedVector(int generation, int digest, long[] landmarks, int toRoot, int step, byte[] steps) {
        /** The generation, the digest, the distance to the root, the unit, and the length with a flag for hashes. */
        private static final int FIXED_BYTES = 4 + 4 + 4 + 3 + 2;

        private static final int HASH_BYTES = 5;

        int wireBytes() {
            return FIXED_BYTES + HASH_BYTES * landmarks.length + steps.length;
        }
    }

    /**
     * Reports to a neighbour the distances to landmarks that have fallen. It is a frame on their link.
     *
     * @param clockMicros the sender's clock for generations, which identifies the generation
     * @param entries each has a landmark's hash in the upper bits and its distance in the lower; ascending. Both travel
     *     as floating-point numbers of two bytes
     */
    record Distances(long clockMicros, long[] entries) implements ViewMessage {
        /**
         * The number of significant bits in a hash or distance. The leading bit is not stored, which leaves five bits
         * for the exponent.
         */
        public static final int PRECISION = 12;

        /** The tags and lengths of the message and its list, and the clock. */
        private static final int FIXED_BYTES = 4 + 3 + 9;

        @Override
        public int wireBytes() {
            return WireSize.FRAME_HEADER + FIXED_BYTES + 2 * Short.BYTES * entries.length;
        }

        @Override
        public Kind kind() {
            return Kind.DISTANCES;
        }
    }
}
