package egoist.node.transport.probe;

import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.ProbeRecord;
import java.util.OptionalInt;

/**
 * A packet train: a burst of UDP datagrams that measures bandwidth, because its receiver reports the rate at which they
 * arrive. The first packets (the head, 36 kB) are sent at once, to empty the token bucket of any traffic shaper. The
 * next packets (the body) follow at a fixed rate, and only they are timed. A final packet asks the receiver for its
 * report.
 *
 * @param number identifies the train among those of its sender; positive and below 2<sup>54</sup>
 * @param kbps the rate of the body
 */
record Train(long number, int kbps) {
    static final int PACKET_BYTES = 1000;
    /** The rate in kbit/s times the nanoseconds between two packets. */
    static final long KBPS_NANOS = PACKET_BYTES * 8_000_000L;

    static final int MAX_BODY = 480;

    private static final int MIN_BODY = 48;

    private static final int HEAD = 36;
    /** Long enough that a thread which is a few milliseconds late does not spoil the result. */
    private static final long BODY_NANOS = 40_000_000;
    /** The bit that is set in every label. */
    private static final long LABEL = 1L << 62;

    /** The ordinal is sent in a packet's <em>label</em>, its field t1, which a report repeats. */
    enum Part {
        HEAD,
        BODY,
        /** Never sent. It keeps the ordinal of {@link #END} at 3, which other nodes expect. */
        MARK,
        END;

        static Part of(long label) {
            return values()[(int) (label & 3)];
        }
    }

    static boolean isLabel(long t1) {
        return t1 >= LABEL;
    }

    static long numberOf(long label) {
        return (label - LABEL) >> 2;
    }

    /** Returns the number of packets in the head and the body. */
    int packets() {
        return HEAD + (int) Math.max(MIN_BODY, Math.min(kbps * BODY_NANOS / KBPS_NANOS, MAX_BODY));
    }

    /** Returns when a packet is due, counted from the start of the train. */
    long dueNanos(int index) {
        return Math.max(0, index - HEAD) * KBPS_NANOS / kbps;
    }

    /** Returns a packet. From the index {@link #packets} on, it is an end packet. */
    ProbeRecord packet(GlobalId from, int index) {
        Part part = index < HEAD ? Part.HEAD : index < packets() ? Part.BODY : Part.END;
        return new ProbeRecord(ProbeRecord.CHIRP, from, 0, LABEL | number << 2 | part.ordinal(), 0);
    }

    /**
     * Reads a report. Returns the body's arrival rate, 0 if too little of it arrived, or nothing if the report is about
     * other packets.
     */
    OptionalInt arrivalKbps(long label, int reportedKbps) {
        if (numberOf(label) != number || Part.of(label) != Part.END) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(reportedKbps <= 1 ? 0 : Math.min(reportedKbps, kbps));
    }
}
