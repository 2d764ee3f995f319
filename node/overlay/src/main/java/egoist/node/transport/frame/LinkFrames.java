package egoist.node.transport.frame;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import egoist.node.identity.Deployment;
import egoist.node.identity.GlobalId;
import egoist.node.identity.RevocationList;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.wire.CallMe;
import egoist.node.wire.Farewell;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.RecordRequest;
import egoist.node.wire.Records;
import egoist.node.wire.StreamPing;
import egoist.node.wire.StreamPong;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the control frames that the network layers of two nodes exchange, such as pings, lists of addresses and the
 * notice that a connection is closing. It also tells these frames apart from the overlay protocol's messages, which
 * share the same connections.
 */
public final class LinkFrames {
    /** The maximum number of records in a request or a frame. */
    public static final int MAX_RECORDS = 256;

    private static final int FIRST_LINK_FIELD = 32;
    private static final int MAX_RECORDS_BYTES = 60_000;

    private LinkFrames() {}

    /** Returns whether a frame belongs to the link layer, judging by the number of its first protobuf field. */
    public static boolean isLinkFrame(byte[] body) throws IOException {
        int tag = CodedInputStream.newInstance(body).readTag();
        return WireFormat.getTagFieldNumber(tag) >= FIRST_LINK_FIELD;
    }

    public static OutgoingFrame ping(long nonce, long sentMicros) {
        StreamPing ping = StreamPing.newBuilder()
                .setNonce(nonce)
                .setSentMicros(sentMicros)
                .build();
        return OutgoingFrame.urgent(
                LinkEnvelope.newBuilder().setStreamPing(ping).build().toByteArray(), "stream_ping");
    }

    public static OutgoingFrame pong(long nonce, long sentMicros, int loadThousandths, int heldMicros) {
        StreamPong pong = StreamPong.newBuilder()
                .setNonce(nonce)
                .setSentMicros(sentMicros)
                .setLoadThousandths(loadThousandths)
                .setHeldMicros(heldMicros)
                .build();
        return OutgoingFrame.urgent(
                LinkEnvelope.newBuilder().setStreamPong(pong).build().toByteArray(), "stream_pong");
    }

    /**
     * Returns the reply to a ping that only checks the connection.
     *
     * @param seen the address from which the receiver's datagrams arrive, or null to report none
     */
    public static OutgoingFrame keepAliveReply(@Nullable InetSocketAddress seen) {
        StreamPong.Builder pong = StreamPong.newBuilder();
        if (seen != null) {
            pong.setSeenAddress(ByteString.copyFrom(seen.getAddress().getAddress()))
                    .setSeenPort(seen.getPort());
        }
        return OutgoingFrame.urgent(
                LinkEnvelope.newBuilder().setStreamPong(pong).build().toByteArray(), "stream_pong");
    }

    /** Returns the frame that carries a call-back record to a node, directly or through a rendezvous peer. */
    public static OutgoingFrame callMe(GlobalId to, byte[] record) {
        CallMe.Builder call =
                CallMe.newBuilder().setTo(ByteString.copyFrom(to.bytes())).setRecord(ByteString.copyFrom(record));
        return OutgoingFrame.urgent(
                LinkEnvelope.newBuilder().setCallMe(call).build().toByteArray(), "call_me");
    }

    /** Returns the frame that announces a graceful close of the connection. */
    public static OutgoingFrame farewell() {
        return OutgoingFrame.urgent(
                LinkEnvelope.newBuilder()
                        .setFarewell(Farewell.getDefaultInstance())
                        .build()
                        .toByteArray(),
                "farewell");
    }

    public static OutgoingFrame request(Collection<GlobalId> ids) {
        RecordRequest.Builder request = RecordRequest.newBuilder();
        ids.stream().limit(MAX_RECORDS).forEach(id -> request.addIds(ByteString.copyFrom(id.bytes())));
        return OutgoingFrame.of(
                LinkEnvelope.newBuilder().setRecordRequest(request).build().toByteArray(), "record_request");
    }

    /** Returns a request for newer versions of the given records. */
    public static OutgoingFrame requestLater(Collection<KnownNode> held) {
        RecordRequest.Builder request = RecordRequest.newBuilder();
        held.forEach(
                node -> request.addIds(ByteString.copyFrom(node.id().bytes())).addHeldMicros(node.issuedMicros()));
        return OutgoingFrame.of(
                LinkEnvelope.newBuilder().setRecordRequest(request).build().toByteArray(), "record_request");
    }

    /**
     * Returns the frames that send revocation lists and a deployment to a node, and then ask for its record as the
     * confirmation.
     */
    public static List<OutgoingFrame> documents(
            List<RevocationList> lists, @Nullable Deployment deployment, GlobalId to) {
        List<OutgoingFrame> frames = new ArrayList<>();
        for (RevocationList list : lists) {
            LinkEnvelope.Builder envelope =
                    LinkEnvelope.newBuilder().setRevocationList(ByteString.copyFrom(list.der()));
            frames.add(OutgoingFrame.of(envelope.build().toByteArray(), "revocation_list"));
        }
        if (deployment != null) {
            LinkEnvelope.Builder envelope = LinkEnvelope.newBuilder().setDeployment(deployment.signed());
            frames.add(OutgoingFrame.of(envelope.build().toByteArray(), "deployment"));
        }
        frames.add(request(List.of(to)));
        return frames;
    }

    /** Packs records into as many frames as necessary. */
    public static List<OutgoingFrame> records(Collection<KnownNode> nodes) {
        List<OutgoingFrame> frames = new ArrayList<>();
        Records.Builder some = Records.newBuilder();
        int bytes = 0;
        for (KnownNode node : nodes) {
            if (bytes + NodeRecords.MAX_RECORD > MAX_RECORDS_BYTES) {
                frames.add(recordsFrame(some));
                some = Records.newBuilder();
                bytes = 0;
            }
            some.addRecords(node.signed());
            bytes += node.signed().getSerializedSize();
        }
        if (some.getRecordsCount() > 0) {
            frames.add(recordsFrame(some));
        }
        return frames;
    }

    private static OutgoingFrame recordsFrame(Records.Builder records) {
        return OutgoingFrame.of(
                LinkEnvelope.newBuilder().setRecords(records).build().toByteArray(), "records");
    }
}
