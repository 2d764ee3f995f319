package egoist.sim.live.socket.internal;

import egoist.protocol.overlay.Wiring;
import egoist.sim.live.wire.internal.WireReader;
import egoist.sim.live.wire.internal.WireWriter;
import java.util.Arrays;

/**
 * Something that a peer reports for the measurements. It has only numbers and text, so that it can travel to the first host.
 *
 * @param values as its kind describes; an enum constant is its ordinal, and a flag is 0 or 1
 * @param name empty unless the kind is {@link Kind#RECORDED}
 */
record PeerEvent(long micros, Kind kind, int peer, long[] values, String name) {
    enum Kind {
        JOINED,
        /** The cause. */
        LEFT,
        /** The kind of change, the far end and the cause. */
        LINK_CHANGED,
        /** The opener, and whether its link was rejected. */
        LINK_JUDGED,
        /** The far ends of all the peer's own links; that of a donated link is complemented. */
        WIRING,
        /** The same for the links that carry its traffic. */
        CARRYING,
        /** The bits of the value. */
        RECORDED,
        /** The incarnation and the message's number. */
        PUBLISHED,
        THROTTLED,
        /** The source, its incarnation and the message's number. */
        DELIVERED,
        /** The source, its incarnation, and the range of numbers. */
        MISSED,
        /** The kind of traffic, and its bytes. */
        PACKET_SENT,
        /** The bytes, and whether they were new and requested. */
        PIECE_RECEIVED
    }

    static long[] valuesOf(Wiring links) {
        long[] values = new long[links.size()];
        Arrays.setAll(values, i -> links.donated(i) ? ~links.neighbour(i) : links.neighbour(i));
        return values;
    }

    Wiring links() {
        return Wiring.of(
                Arrays.stream(values)
                        .filter(value -> value >= 0)
                        .mapToInt(value -> (int) value)
                        .toArray(),
                Arrays.stream(values)
                        .filter(value -> value < 0)
                        .mapToInt(value -> (int) ~value)
                        .toArray());
    }

    int integer(int index) {
        return (int) values[index];
    }

    boolean flag(int index) {
        return values[index] != 0;
    }

    void write(WireWriter out) {
        out.number(micros).number(kind.ordinal()).number(peer).numbers(values).text(name);
    }

    static PeerEvent read(WireReader in) {
        return new PeerEvent(in.micros(), in.choice(Kind.values()), in.count(), in.numbers(), in.text());
    }
}
