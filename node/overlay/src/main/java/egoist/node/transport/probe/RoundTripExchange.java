package egoist.node.transport.probe;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.identity.LinkSettings;
import egoist.node.transport.frame.Outbound;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.RoundTripReply;
import egoist.node.wire.RoundTripRequest;
import egoist.protocol.message.IdMap;
import egoist.protocol.message.Limits;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks another member for the round-trip times that it has measured to other nodes, and answers such requests. This is
 * needed when a member's announced link costs are bandwidths or loads, and so reveal no delays. Thread-safe.
 */
public final class RoundTripExchange {
    private final LinkContext context;
    private final Outbound outbound;
    private final Pinger pinger;
    private volatile ObjIntConsumer<Map<Integer, Long>> listener = (micros, from) -> {};

    public RoundTripExchange(LinkContext context, Outbound outbound, Pinger pinger) {
        this.context = context;
        this.outbound = outbound;
        this.pinger = pinger;
    }

    /** Sets the receiver of replies. It gets the microseconds by local id, and the sender. */
    public void onReply(ObjIntConsumer<Map<Integer, Long>> receiver) {
        listener = receiver;
    }

    /** Returns whether a member's metric is delay. One that states none is assumed to have this node's. */
    public boolean costsAreDelays(int member) {
        LinkSettings stated = settingsOf(member);
        return (stated == null ? context.settings().peer().metric() : stated.metric()).equals("delay");
    }

    /** Asks a member for its round-trip times to the targets. */
    public void ask(int member, int[] targets) {

        RoundTripRequest.Builder request = RoundTripRequest.newBuilder();
        for (int target : targets) {
            request.addIds(
                    ByteString.copyFrom(context.directory().global(target).bytes()));
        }
        send(member, LinkEnvelope.newBuilder().setRoundTripRequest(request), "round_trip_request");
    }

    public void requested(int from, RoundTripRequest request) {
        RoundTripReply.Builder reply = RoundTripReply.newBuilder();
        request.getIdsList().stream().limit(Limits.VECTOR).forEach(id -> {
            long micros = pinger.steadyRoundTripMicros(local(id));
            if (micros > 0) {
                reply.addEntriesBuilder().setId(id).setMicros((int) Math.min(micros, Integer.MAX_VALUE));
            }
        });
        send(from, LinkEnvelope.newBuilder().setRoundTripReply(reply), "round_trip_reply");
    }

    public void replied(int from, RoundTripReply reply) {
        Map<Integer, Long> micros = new HashMap<>();
        for (RoundTripReply.Entry entry : reply.getEntriesList()) {
            micros.put(local(entry.getId()), Integer.toUnsignedLong(entry.getMicros()));
        }
        listener.accept(micros, from);
    }

    private @Nullable LinkSettings settingsOf(int member) {
        KnownNode node = context.directory().record(member);
        return node == null ? null : node.links();
    }

    /** Returns the local id of a node, or a negative number if its id is unknown or malformed. */
    private int local(ByteString id) {
        return id.size() == IdMap.GLOBAL_BYTES ? context.directory().local(GlobalId.of(id.toByteArray())) : -1;
    }

    private void send(int to, LinkEnvelope.Builder envelope, String kind) {
        outbound.sendFrame(to, OutgoingFrame.of(envelope.build().toByteArray(), kind));
    }
}
