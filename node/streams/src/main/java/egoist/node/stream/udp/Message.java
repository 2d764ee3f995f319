package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.tcp.StreamRefusal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message that two nodes exchange in order to forward UDP datagrams, such as an application's datagram or a ping. It
 * is encoded as one byte for its kind, followed by its fields. The encoding is the same over TCP and in a DTLS record.
 * Parsing does not copy a message's payload, which stays in the input buffer.
 */
sealed interface Message {
    /** The longest datagram of an application that is carried. */
    int MAX_DATA = 16_000;

    /** The longest datagram of an application that travels as a datagram. Longer ones travel in the carrier. */
    int MAX_DATAGRAM_DATA = 1350;

    int DATA_HEADER = 7;
    int MAX_BYTES = DATA_HEADER + MAX_DATA;
    int MAX_DATAGRAM_BYTES = DATA_HEADER + MAX_DATAGRAM_DATA;
    int MAX_RELAYS = 64;

    /** The length of a ping without padding. A pong is shorter. */
    int PING_BYTES = 1 + 4 * Long.BYTES;

    byte DATA = 0;
    byte END = 1;
    byte REFUSED = 2;
    byte HELLO = 3;
    byte KEYS = 4;
    byte PING = 5;
    byte PONG = 6;
    byte RELAYS = 7;
    byte PUNCH = 8;
    byte LOAD = 9;

    /** Appends the message to a buffer, without consuming the message's own buffer. */
    void write(ByteBuffer out);

    /** A datagram of a client or of a service. */
    record Data(int service, int flow, ByteBuffer payload) implements Message {
        @Override
        public void write(ByteBuffer out) {
            append(out.put(DATA).putShort((short) service).putInt(flow), payload);
        }
    }

    /** The entry has ended a flow, so the exit can close the flow's socket. */
    record End(int flow) implements Message {
        @Override
        public void write(ByteBuffer out) {
            out.put(END).putInt(flow);
        }
    }

    /** The exit could not deliver a datagram to a service. */
    record Refused(int service, StreamRefusal refusal) implements Message {
        @Override
        public void write(ByteBuffer out) {
            out.put(REFUSED).putShort((short) service).put(refusal.encode());
        }
    }

    /** The entry's first message in a carrier. It names the association that the carrier belongs to. */
    record Hello(long association) implements Message {
        @Override
        public void write(ByteBuffer out) {
            out.put(HELLO).putLong(association);
        }
    }

    /** Records of the DTLS handshake that creates the session with that number. */
    record Keys(int session, ByteBuffer records) implements Message {
        @Override
        public void write(ByteBuffer out) {
            append(out.put(KEYS).putInt(session), records);
        }
    }

    /**
     * The entry's test of a route.
     *
     * @param number increases with each ping of an association
     * @param selected the token of the route on which the exit must send data, or 0 for the carrier
     * @param route the route of this ping
     * @param padded whether the ping is as long as the longest message in a datagram
     */
    record Ping(long number, long selected, Route route, boolean padded) implements Message {
        private static final GlobalId NO_RELAY = new GlobalId(0, 0);

        @Override
        public void write(ByteBuffer out) {
            int start = out.position();
            GlobalId relay = route.relay() == null ? NO_RELAY : route.relay();
            out.put(PING)
                    .putLong(number)
                    .putLong(selected)
                    .putLong(relay.high())
                    .putLong(relay.low());
            pad(out, start, padded);
        }
    }

    /**
     * The exit's answer to a ping.
     *
     * @param token a random number for the address that the ping came from, or 0 for the carrier
     * @param receipt null in a carrier
     */
    record Pong(
            long number,
            long token,
            boolean padded,
            @Nullable Receipt receipt) implements Message {
        @Override
        public void write(ByteBuffer out) {
            int start = out.position();
            out.put(PONG).putLong(number).putLong(token);
            if (receipt != null) {
                out.put((byte) (Receipt.PRESENT | (receipt.longData ? Receipt.LONG_DATA : 0)));
                out.putInt(receipt.received).putInt(receipt.sent);
            }
            pad(out, start, padded);
        }
    }

    /**
     * The exit's count of the datagrams on the route of a pong, modulo 2^32.
     *
     * @param received the datagrams that have arrived, including the ping
     * @param sent the datagrams that the exit has sent, including the pong
     * @param longData whether the exit has sent a long datagram of a service recently
     */
    record Receipt(int received, int sent, boolean longData) {
        private static final int PRESENT = 1;
        private static final int LONG_DATA = 2;
    }

    /**
     * The load of a throughput test, which travels only in a carrier. The exit answers a full message with an empty
     * one and an empty message with a full one, so the entry controls both directions.
     *
     * @param full whether the message is as long as a message can be
     */
    record Load(boolean full) implements Message {
        private static final byte[] FILLER = new byte[MAX_BYTES - 1];

        @Override
        public void write(ByteBuffer out) {
            out.put(LOAD).put(FILLER, 0, full ? FILLER.length : 0);
        }
    }

    /** The sender's round-trip times to relays in microseconds, or -1. The exit answers with its own. */
    record Relays(Map<GlobalId, Integer> micros) implements Message {
        @Override
        public void write(ByteBuffer out) {
            out.put(RELAYS);
            micros.forEach((relay, time) ->
                    out.putLong(relay.high()).putLong(relay.low()).putInt(time));
        }
    }

    /**
     * In a carrier, asks the receiver to send datagrams to the sender, and gives the address at which other members see
     * the sender, if it is known. In a datagram, opens the exit's NAT and shows the entry the exit's address.
     */
    record Punch(@Nullable InetSocketAddress address) implements Message {
        @Override
        public void write(ByteBuffer out) {
            out.put(PUNCH);
            if (address != null) {
                out.putShort((short) address.getPort()).put(address.getAddress().getAddress());
            }
        }
    }

    /** A message of a later version, which is ignored. */
    record Unknown(byte kind) implements Message {
        @Override
        public void write(ByteBuffer out) {
            out.put(kind);
        }
    }

    /** Parses the remaining bytes of a buffer as one message. */
    static Message parse(ByteBuffer in) throws ProtocolException {
        if (in.remaining() > MAX_BYTES) {
            throw new ProtocolException("a message is too long");
        }
        boolean padded = in.remaining() >= MAX_DATAGRAM_BYTES;
        try {
            byte kind = in.get();
            return switch (kind) {
                case DATA -> new Data(Short.toUnsignedInt(in.getShort()), in.getInt(), in);
                case END -> new End(in.getInt());
                case REFUSED -> new Refused(Short.toUnsignedInt(in.getShort()), StreamRefusal.decode(rest(in)));
                case HELLO -> new Hello(in.getLong());
                case KEYS -> new Keys(in.getInt(), in);
                case PING -> new Ping(in.getLong(), in.getLong(), route(in), padded);
                case PONG -> new Pong(in.getLong(), in.getLong(), padded, receipt(in));
                case LOAD -> new Load(in.hasRemaining());
                case RELAYS -> relays(in);
                case PUNCH -> new Punch(in.hasRemaining() ? address(in) : null);
                default -> new Unknown(kind);
            };
        } catch (BufferUnderflowException | UnknownHostException e) {
            throw new ProtocolException("a message has the wrong length");
        }
    }

    /** A pong in a carrier ends here. */
    private static @Nullable Receipt receipt(ByteBuffer in) {
        int flags = in.hasRemaining() ? in.get() : 0;
        return (flags & Receipt.PRESENT) == 0
                ? null
                : new Receipt(in.getInt(), in.getInt(), (flags & Receipt.LONG_DATA) != 0);
    }

    private static Route route(ByteBuffer in) {
        GlobalId relay = new GlobalId(in.getLong(), in.getLong());
        return relay.equals(Ping.NO_RELAY) ? Route.DIRECT : Route.via(relay);
    }

    private static Relays relays(ByteBuffer in) {
        Map<GlobalId, Integer> micros = new LinkedHashMap<>();
        while (in.hasRemaining() && micros.size() < MAX_RELAYS) {
            micros.put(new GlobalId(in.getLong(), in.getLong()), in.getInt());
        }
        return new Relays(micros);
    }

    private static InetSocketAddress address(ByteBuffer in) throws UnknownHostException {
        int port = Short.toUnsignedInt(in.getShort());
        return new InetSocketAddress(InetAddress.getByAddress(rest(in)), port);
    }

    private static byte[] rest(ByteBuffer in) {
        byte[] bytes = new byte[in.remaining()];
        in.get(bytes);
        return bytes;
    }

    private static void append(ByteBuffer out, ByteBuffer bytes) {
        int start = bytes.position();
        out.put(bytes);
        bytes.position(start);
    }

    private static void pad(ByteBuffer out, int start, boolean padded) {
        if (padded) {
            out.put(new byte[start + MAX_DATAGRAM_BYTES - out.position()]);
        }
    }
}
