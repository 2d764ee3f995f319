package egoist.node.pubsub.forwarding;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.wire.ChunkFrame;
import egoist.node.wire.GraftFrame;
import egoist.node.wire.MarkerFrame;
import egoist.node.wire.MessageFrame;
import egoist.node.wire.MissFrame;
import egoist.node.wire.NoticesFrame;
import egoist.node.wire.OfferFrame;
import egoist.node.wire.RequestFrame;
import egoist.node.wire.SourceNotice;
import egoist.node.wire.TopicSummary;
import egoist.protocol.forwarding.dissemination.Batch;
import egoist.protocol.forwarding.dissemination.BatchTopics;
import egoist.protocol.forwarding.dissemination.Notice;
import egoist.protocol.forwarding.dissemination.Packet;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntFunction;

/**
 * Converts the packets of the protocol that forwards published messages into protobuf frames for sending to a
 * neighbour. Message data is not copied: a frame refers to the bytes that the node already stores.
 */
final class FrameEncoder {
    private final IntFunction<GlobalId> ids;

    FrameEncoder(IntFunction<GlobalId> ids) {
        this.ids = ids;
    }

    static Seal seal(Batch batch) {
        return (Seal) Objects.requireNonNull(batch.seal());
    }

    static TopicSummary.Builder summary(BatchTopics topics) {
        TopicSummary.Builder summary = TopicSummary.newBuilder();
        for (int own : topics.classes()) {
            summary.addClasses(own);
        }
        long[] distances = topics.distances();
        for (int i = 0; i < distances.length; i++) {
            summary.addEarlier(topics.earlier()[i]).addSteps(distances[i] - (i == 0 ? 0 : distances[i - 1]));
        }
        return summary;
    }

    MessageFrame encode(Packet packet) {
        MessageFrame.Builder frame = MessageFrame.newBuilder();
        if (packet instanceof Packet.Piece piece) {
            Chunk chunk = (Chunk) Objects.requireNonNull(piece.content());
            ChunkFrame.Builder routed = ChunkFrame.newBuilder();
            for (int i = 0; i < piece.route().size(); i++) {
                routed.addRoute(piece.route().entryAt(i));
            }
            frame.setChunk(routed.setHeader(seal(piece.batch()).header())
                    .setSignature(seal(piece.batch()).signature())
                    .setIndex(piece.index())
                    .setData(chunk.data())
                    .setProof(chunk.proof())
                    .setAgeMicros(piece.ageMicros())
                    .setRequested(piece.requested()));
        } else if (packet instanceof Packet.Marker marker) {
            frame.setMarker(MarkerFrame.newBuilder()
                    .setHeader(seal(marker.batch()).header())
                    .setSignature(seal(marker.batch()).signature())
                    .setAgeMicros(marker.ageMicros())
                    .setKind(marker.kind().ordinal()));
        } else if (packet instanceof Packet.Offer offer) {
            frame.setOffer(OfferFrame.newBuilder()
                    .setSource(id(offer.source()))
                    .setIncarnation(offer.incarnation())
                    .setFirst(offer.first())
                    .setEnd(offer.end()));
        } else if (packet instanceof Packet.Graft graft) {
            frame.setGraft(GraftFrame.newBuilder()
                    .setSource(id(graft.source()))
                    .setIncarnation(graft.incarnation())
                    .setPush(graft.push()));
        } else if (packet instanceof Packet.Miss miss) {
            frame.setMiss(MissFrame.newBuilder()
                    .setSource(id(miss.source()))
                    .setIncarnation(miss.incarnation())
                    .setFirst(miss.first())
                    .setReporter(miss.reporter())
                    .setHops(miss.hops()));
        } else if (packet instanceof Packet.Request request) {
            frame.setRequest(RequestFrame.newBuilder()
                    .setSource(id(request.source()))
                    .setIncarnation(request.incarnation())
                    .setFirst(request.first())
                    .setEnd(request.end())
                    .setMaxAgeMicros(request.maxAgeMicros())
                    .setSelective(true)
                    .addAllInterest(request.interest().patterns())
                    .setSearch(request.search())
                    .setFlooded(request.flooded())
                    .addAllHave(Arrays.stream(request.have()).boxed().toList()));
        } else {
            frame.setNotices(notices((Packet.Notices) packet));
        }
        return frame.build();
    }

    private NoticesFrame.Builder notices(Packet.Notices packet) {
        NoticesFrame.Builder frame = NoticesFrame.newBuilder()
                .setSession(packet.session())
                .setAfter(packet.after())
                .setUpTo(packet.upTo())
                .setAckSession(packet.ackSession())
                .setAck(packet.ack())
                .setMesh(packet.mesh());
        for (Notice notice : packet.notices()) {
            SourceNotice.Builder one = SourceNotice.newBuilder()
                    .setSource(id(notice.source()))
                    .setIncarnation(notice.incarnation())
                    .setStart(notice.start())
                    .setNext(notice.next())
                    .setSkipped(notice.skipped());
            for (long bound : notice.held()) {
                one.addHeld(bound);
            }
            frame.addNotices(one);
        }
        return frame;
    }

    private ByteString id(int local) {
        return ByteString.copyFrom(ids.apply(local).bytes());
    }
}
