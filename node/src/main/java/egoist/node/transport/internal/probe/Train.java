package egoist.node.transport.internal.probe;

import egoist.node.identity.GlobalId;
import egoist.node.transport.internal.frame.ProbeRecord;
import java.util.OptionalInt;

/**
 * A sequence of datagrams whose receiver reports the rate at which they arrive. The <em>head</em> is sent at once, to
 * empty a shaper's token bucket. The <em>body</em> follows at a fixed rate, and is timed. An <em>end</em> packet asks for
 * the report.
 *
 * <p>Versions up to 0.11 know only chirps of 24 packets. So the last 24 packets of the body, the <em>marks</em>,
 * form a chirp, with send times that make those versions report its arrival rate.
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
    private static final int MARKS = Chirps.PACKETS;
    private static final int HEAD = 36;
    /** Long enough that a thread which is a few milliseconds late does not spoil the result. */
    private static final long BODY_NANOS = 40_000_000;
    /** Distinguishes a label from the time that a chirp has in the same field. */
    private static final long LABEL = 1L << 62;

    private static final long PAUSE_MICROS = 60_000_000;

    /** The ordinal is sent in a packet's <em>label</em>, its field t1, which a report repeats. */
    enum Part {
        HEAD,
        BODY,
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
        long chirp = number << 9;
        long otherChirp = chirp | 1 << 8;
        int mark = index - (packets() - MARKS);
        if (mark >= MARKS) {
            // If the last mark was lost, this ends the chirp after a pause, which yields the lowest estimate.
            return packet(from, Part.END, chirp | (MARKS - 1), 2 * PAUSE_MICROS);
        }
        if (mark < 0) {
            return packet(from, index < HEAD ? Part.HEAD : Part.BODY, otherChirp, 0);
        }
        // The claimed pause before the last marks hides the growing delays that a chirp's receiver looks for.
        return packet(from, Part.MARK, chirp | mark, mark < MARKS - Chirps.TREND ? 0 : PAUSE_MICROS);
    }

    private ProbeRecord packet(GlobalId from, Part part, long nonce, long sentMicros) {
        return new ProbeRecord(ProbeRecord.CHIRP, from, nonce, LABEL | number << 2 | part.ordinal(), sentMicros);
    }

    /**
     * Reads a report. Returns the body's arrival rate, 0 if too little of it arrived, or nothing if the report is about
     * other packets.
     */
    OptionalInt arrivalKbps(long label, int reportedKbps) {
        Part part = Part.of(label);
        if (numberOf(label) != number || part == Part.HEAD || part == Part.BODY) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(reportedKbps <= 1 ? 0 : Math.min(reportedKbps, kbps));
    }
}
