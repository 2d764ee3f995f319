package egoist.sim.live.wire;

import egoist.protocol.forwarding.dissemination.Packet;
import egoist.protocol.message.IdMap;
import egoist.protocol.message.MalformedMessageException;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.Signatures;
import egoist.protocol.message.ViewCodec;
import egoist.protocol.message.ViewMessage;
import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Set;

/**
 * Encodes and decodes the payload of a datagram between two peers in an experiment that uses real sockets (mode
 * {@code live}). The payload is either a {@link Message} of the overlay protocol, or a {@link Packet} of the protocol
 * that spreads published messages. Not thread-safe.
 */
public final class BodyCodec {
    /** The messages that these peers share with nodes, and that keep the nodes' encoding. */
    private static final Set<Message.Kind> SHARED = EnumSet.of(
            Message.Kind.PING,
            Message.Kind.PONG,
            Message.Kind.LINK_OPEN,
            Message.Kind.LINK_ACCEPT,
            Message.Kind.LINK_CLOSE,
            Message.Kind.KEEP_ALIVE,
            Message.Kind.NACK,
            Message.Kind.LEAVE,
            Message.Kind.LETTER);

    private enum Tag {
        VIEW,
        SHARED,
        PACKET
    }

    /** A peer's global id is its number in the scenario. */
    private record ScenarioIds(int peers) implements IdMap {
        @Override
        public byte[] globalId(int localId) {
            return ByteBuffer.allocate(GLOBAL_BYTES).putInt(localId).array();
        }

        @Override
        public int localId(byte[] globalId) {
            int id = ByteBuffer.wrap(globalId).getInt();
            WireReader.require(id >= 0 && id < peers, "peer");
            return id;
        }
    }

    private final ViewCodec views;
    private final PacketCodec packets;
    private final MessageCodec shared;

    /** Creates a codec that accepts only the ids from 0 to {@code peers - 1}. */
    public BodyCodec(int peers) {
        this.views = new ViewCodec(peers);
        this.packets = new PacketCodec(peers);
        this.shared = new MessageCodec(new ScenarioIds(peers), Signatures.NONE);
    }

    public byte[] encode(Message message) {
        WireWriter out = new WireWriter();
        if (message instanceof ViewMessage partial) {
            views.write(partial, out.number(Tag.VIEW.ordinal()));
        } else {
            out.number(Tag.SHARED.ordinal()).bytes(shared.encode(message));
        }
        return out.toArray();
    }

    public byte[] encode(Packet packet) {
        WireWriter out = new WireWriter();
        PacketCodec.write(packet, out.number(Tag.PACKET.ordinal()));
        return out.toArray();
    }

    /** Returns a {@link Message} or a {@link Packet}, whose lengths and ids are all valid. */
    public Object decode(byte[] body) throws MalformedMessageException {
        try {
            WireReader in = new WireReader(body);
            Object content = switch (in.choice(Tag.values())) {
                case VIEW -> views.read(in);
                case SHARED -> decodeShared(in.bytes());
                case PACKET -> packets.read(in);
            };
            return in.whole(content);
        } catch (IllegalArgumentException e) {
            throw new MalformedMessageException(String.valueOf(e.getMessage()), e);
        }
    }

    private Message decodeShared(byte[] bytes) throws MalformedMessageException {
        Message message = shared.decode(bytes);
        if (message == null || !SHARED.contains(message.kind())) {
            throw new MalformedMessageException("not a message of a peer with a partial view");
        }
        return message;
    }
}
