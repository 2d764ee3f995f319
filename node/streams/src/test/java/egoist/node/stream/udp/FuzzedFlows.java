package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.tcp.StreamRefusal;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;

/** The fuzz targets for the input of UDP flows: the bytes of a carrier at either end, and datagrams. */
public final class FuzzedFlows {
    /** Nodes with a running flow, at which datagrams are aimed. Only valid datagrams could change their state. */
    private static final ModelWorld RUNNING = running();

    private FuzzedFlows() {}

    private static ModelWorld running() {
        ModelFlows flows = new ModelFlows() {};
        flows.relay("r1", 10, 10);
        flows.settle();
        return flows.world;
    }

    /** Returns messages as a carrier sends them. */
    static byte[] framed(Message... messages) {
        ByteBuffer out = ByteBuffer.allocate(messages.length * (Short.BYTES + Message.MAX_BYTES));
        for (Message message : messages) {
            int start = out.position();
            message.write(out.position(start + Short.BYTES));
            out.putShort(start, (short) (out.position() - start - Short.BYTES));
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Returns valid input for {@link #carrier}, with every kind of message. */
    public static byte[] goodCarrier() {
        GlobalId relay = new GlobalId(1, 2);
        return framed(
                new Message.Hello(7),
                new Message.Ping(1, 0, Route.via(relay), false),
                new Message.Pong(1, 5, false, null),
                new Message.Pong(1, 5, false, new Message.Receipt(3, 4, true)),
                new Message.Load(false),
                new Message.Data(53, 0, ByteBuffer.wrap(ModelFlows.TEXT)),
                new Message.Relays(Map.of(relay, 900)),
                new Message.Punch(ModelWorld.address(198, 9, 61223)),
                new Message.Refused(53, new StreamRefusal(StreamRefusal.Reason.SERVICE_DOWN, "down")),
                new Message.End(0),
                clientHello());
    }

    private static Message clientHello() {
        try {
            DtlsHandshake handshake = new DtlsHandshake(
                    ModelWorld.credentials("laptop"), ModelWorld.OVERLAY, new GlobalId(1, 2), 1, true);
            return handshake.advance(ByteBuffer.allocate(0)).get(0);
        } catch (GeneralSecurityException | SSLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns input for {@link #datagram} that has the right form. */
    public static byte[] goodDatagram() {
        return Arrays.copyOfRange(sample(true), 28, sample(true).length);
    }

    private static byte[] sample(boolean toExit) {
        return RUNNING.wire.stream()
                .filter(datagram -> datagram.toExit() == toExit)
                .findFirst()
                .orElseThrow()
                .bytes();
    }

    /** Gives the bytes to an exit and to an entry, each of which has just got a carrier, and runs their timers. */
    public static void carrier(byte[] bytes) {
        ModelFlows flows = new ModelFlows() {};
        flows.nas.flows.accept(flows.laptop.id).receive(bytes, 0, bytes.length);
        flows.forward.send(ModelFlows.CLIENT, ModelFlows.TEXT);
        flows.laptop.carriers.get(0).receive(bytes, 0, bytes.length);
        flows.nas.flows.maintain();
        flows.laptop.flows.maintain();
    }

    /** Gives the bytes to nodes in all roles, as a whole datagram and as the record of a running session. */
    public static void datagram(byte[] bytes) {
        for (boolean toExit : List.of(true, false)) {
            byte[] record = ByteBuffer.allocate(28 + bytes.length)
                    .put(sample(toExit), 0, 28)
                    .put(bytes)
                    .array();
            for (ModelNode node : RUNNING.nodes) {
                node.flows.receive(RUNNING.nodes.get(toExit ? 0 : 1).outer, toExit, bytes.clone(), bytes.length);
            }
            ModelNode end = RUNNING.nodes.get(toExit ? 1 : 0);
            if (end.flows.receive(end.outer, toExit, record, record.length) == null) {
                throw new AssertionError("a forged or repeated record is accepted");
            }
        }
    }
}
