package egoist.node.transport;

import egoist.node.transport.admission.RevocationExchange;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.probe.BandwidthMeter;
import egoist.node.transport.probe.ProbeSocket;
import egoist.node.transport.probe.TrainReceiver;
import egoist.protocol.message.PathEcho;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * Passes each authenticated UDP datagram from another node to the class that handles its type. Examples are pings,
 * their replies, packets that measure bandwidth, and requests from a node that cannot reach this node and therefore
 * asks it to open the connection. The datagrams of UDP forwards go to {@link DatagramPort}, and are checked later.
 */
record ProbeDispatch(
        TransportBase base,
        RevocationExchange revocations,
        BandwidthMeter meter,
        TrainReceiver trains,
        CallReceiver callReceiver,
        DatagramPort datagrams)
        implements ProbeSocket.Receiver {
    @Override
    public void probe(KnownNode from, InetSocketAddress at, ProbeRecord probe, long atNanos) {
        int local = base.context.directory().local(from.id());
        if (local < 0 || from.view() != base.context.view()) {
            return;
        }
        base.outbound.alive(local);
        revocations.heardFrom(local);
        switch (probe.type()) {
            case ProbeRecord.PING -> {
                base.pinger.heardFrom(local, from, at);
                base.pinger.pinged(local, at, probe, atNanos);
            }
            case ProbeRecord.KEEP_MAPPING -> base.pinger.heardFrom(local, from, at);
            case ProbeRecord.PONG -> {
                if (base.pinger.ponged(local, from, probe, atNanos)) {
                    base.views.ponged(local);
                }
                meter.answered(local);
            }
            case ProbeRecord.PATH_ECHO -> base.delivery.message(local, new PathEcho(probe.nonce()));
            case ProbeRecord.CALL_FOR_LINK, ProbeRecord.CALL_FOR_HOP -> {
                String refusal = callReceiver.takeAuthentic(from, probe);
                if (refusal != null) {
                    base.context.refuse(from.id().toString(), refusal, "a call-back request was dropped");
                }
            }
            default -> trains.arrived(local, probe, atNanos);
        }
    }

    @Override
    public @Nullable String view(InetSocketAddress from, byte[] bytes, int length, long atNanos) {
        return base.views.receive(from, bytes, length, atNanos);
    }

    @Override
    public void introduced(KnownNode node) {
        base.learned(node);
    }

    @Override
    public @Nullable String flow(InetSocketAddress from, byte type, byte[] bytes, int length) {
        return datagrams.receive(from, type, bytes, length);
    }
}
