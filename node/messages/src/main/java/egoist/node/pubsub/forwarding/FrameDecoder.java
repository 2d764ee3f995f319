package egoist.node.pubsub.forwarding;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Signing;
import egoist.node.pubsub.message.MessageCounters;
import egoist.node.wire.BatchHeader;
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
import egoist.protocol.forwarding.Route;
import egoist.protocol.forwarding.dissemination.Batch;
import egoist.protocol.forwarding.dissemination.BatchTopics;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.Notice;
import egoist.protocol.forwarding.dissemination.Packet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the publish-subscribe frames that a node receives from its neighbours into {@link Packet} objects. The
 * decoder rejects a published message or its header unless a current member has signed it for this overlay. Forged data
 * therefore changes no state, and cannot displace the genuine data. Thread-safe.
 */
final class FrameDecoder {
    private static final int MAX_HEADER_BYTES = 256;
    private static final int CACHED_SEALS = 1024;

    private final String overlay;
    private final long retentionMillis;
    private final MessageCounters counters;

    /** The latest verified headers, so that the chunks and copies of a batch cost one signature check. */
    @GuardedBy("this")
    private final Map<ByteString, Seal> verified = new LinkedHashMap<>();

    /** What the decoder needs to know about the sources that one neighbour names. */
    interface Sources {
        /** Returns the id of the neighbour, as text. */
        String neighbour();

        /** Returns a member's public key, or null if it is no member. May wait briefly for the member's record. */
        byte @Nullable [] key(GlobalId source) throws InterruptedException;

        /** Returns the id by which the core knows a member, or -1 if there is none. */
        int local(GlobalId source);

        /** Returns a lower bound on the age of a batch with this signed time. */
        long minAgeMillis(long clockMillis);

        /** Called before each signature check, and may wait to limit their rate. */
        void beforeCheck() throws InterruptedException;

        /** Sees a chunk before any check. */
        default void preview(BatchHeader header, ChunkFrame frame) {}

        /** Called with each frame before it becomes a packet, so that the connection can note requests and deliver parcels. */
        default void read(MessageFrame frame) {}
    }

    FrameDecoder(String overlay, long retentionMillis, MessageCounters counters) {
        this.overlay = overlay;
        this.retentionMillis = retentionMillis;
        this.counters = counters;
    }

    /** Returns the packet in a frame, or null if it has none or is dropped through no fault of the neighbour. */
    @Nullable
    Packet decode(byte[] bytes, int length, Sources sources) throws BadFrame, InterruptedException {
        try {
            MessageFrame frame = MessageFrame.parser().parseFrom(bytes, 0, length);
            sources.read(frame);
            return switch (frame.getBodyCase()) {
                case CHUNK -> piece(frame.getChunk(), sources);
                case MARKER -> marker(frame.getMarker(), sources);
                case OFFER -> offer(frame.getOffer(), sources);
                case GRAFT -> graft(frame.getGraft(), sources);
                case MISS -> miss(frame.getMiss(), sources);
                case REQUEST -> request(frame.getRequest(), sources);
                case NOTICES -> notices(frame.getNotices(), sources);
                case PARCEL -> null;
                case BODY_NOT_SET -> frame.hasTiming() ? null : drop("unknown-frame");
            };
        } catch (InvalidProtocolBufferException e) {
            throw BadFrame.malformed("a frame that cannot be decoded");
        } catch (IllegalArgumentException e) {
            throw BadFrame.malformed("a frame with impossible values (" + e.getMessage() + ")");
        }
    }

    private @Nullable Packet drop(String reason) {
        counters.dropped(reason);
        return null;
    }

    private @Nullable Packet piece(ChunkFrame frame, Sources sources)
            throws BadFrame, InvalidProtocolBufferException, InterruptedException {
        BatchHeader header = header(frame.getHeader());
        sources.preview(header, frame);
        Batch batch = batch(header, frame.getHeader(), frame.getSignature(), sources);
        if (batch == null) {
            return null;
        }
        int index = frame.getIndex();
        if (index < 0
                || index >= batch.chunks()
                || frame.getData().size() != batch.chunkBytes(index)
                || !header.getRoot().equals(HashTree.root(frame.getData(), index, batch.chunks(), frame.getProof()))) {
            throw BadFrame.forged("a chunk that its publishing node did not sign");
        }
        if (sources.minAgeMillis(header.getClockMillis()) > retentionMillis) {
            counters.dropped("too-old");
            return new Packet.Marker(batch, age(frame.getAgeMicros(), header, sources), Packet.Marker.Kind.EXPIRED);
        }
        Chunk chunk = new Chunk(frame.getData(), frame.getProof(), sources.neighbour());
        long[] route = new long[frame.getRouteCount()];
        Arrays.setAll(route, frame::getRoute);
        return new Packet.Piece(
                batch,
                index,
                age(frame.getAgeMicros(), header, sources),
                frame.getRequested(),
                chunk,
                new Route(route));
    }

    private @Nullable Packet marker(MarkerFrame frame, Sources sources)
            throws BadFrame, InvalidProtocolBufferException, InterruptedException {
        BatchHeader header = header(frame.getHeader());
        Batch batch = batch(header, frame.getHeader(), frame.getSignature(), sources);
        Packet.Marker.Kind kind = switch (frame.getKind()) {
            case 0 -> Packet.Marker.Kind.REFUSAL;
            case 2 -> Packet.Marker.Kind.RELEASED;
            default -> Packet.Marker.Kind.PROOF;
        };
        return batch == null ? null : new Packet.Marker(batch, age(frame.getAgeMicros(), header, sources), kind);
    }

    /** Returns the age that the neighbour states, unless the signed time shows that the batch is older. */
    private static long age(long statedMicros, BatchHeader header, Sources sources) {
        return Math.max(statedMicros, TimeUnit.MILLISECONDS.toMicros(sources.minAgeMillis(header.getClockMillis())));
    }

    private static BatchHeader header(ByteString encoded) throws BadFrame, InvalidProtocolBufferException {
        if (encoded.size() > MAX_HEADER_BYTES) {
            throw BadFrame.malformed("a header of " + encoded.size() + " bytes");
        }
        return BatchHeader.parseFrom(encoded);
    }

    private @Nullable Batch batch(BatchHeader header, ByteString encoded, ByteString signature, Sources sources)
            throws BadFrame, InterruptedException {
        GlobalId source = id(header.getSource());
        byte[] key = sources.key(source);
        int local = key == null ? -1 : sources.local(source);
        if (key == null || local < 0) {
            counters.dropped("unknown-source");
            return null;
        }
        Seal seal = cached(encoded);
        if (seal == null) {
            sources.beforeCheck();
            if (!Signing.verify(key, Signer.PURPOSE, overlay, encoded.toByteArray(), signature.toByteArray())) {
                throw BadFrame.forged("a batch with a wrong signature");
            }
            seal = remember(new Seal(source, encoded, signature));
        }
        return new Batch(
                local,
                header.getIncarnation(),
                header.getFirst(),
                header.getCount(),
                header.getBytes(),
                header.getPublishedMicros(),
                header.getPreviousMicros(),
                header.hasTopics() ? topics(header.getTopics()) : BatchTopics.UNKNOWN,
                seal);
    }

    private static BatchTopics topics(TopicSummary summary) {
        int[] classes = new int[summary.getClassesCount()];
        int[] earlier = new int[summary.getEarlierCount()];
        long[] distances = new long[summary.getStepsCount()];
        Arrays.setAll(classes, summary::getClasses);
        Arrays.setAll(earlier, summary::getEarlier);
        Arrays.setAll(distances, i -> summary.getSteps(i) + (i == 0 ? 0 : distances[i - 1]));
        // The source has signed this field, so a neighbour must not be blamed for an invalid one.
        return BatchTopics.isValid(classes, earlier, distances)
                ? new BatchTopics(classes, earlier, distances)
                : BatchTopics.UNKNOWN;
    }

    private synchronized @Nullable Seal cached(ByteString header) {
        return verified.get(header);
    }

    private synchronized Seal remember(Seal seal) {
        verified.put(seal.header(), seal);
        if (verified.size() > CACHED_SEALS) {
            verified.remove(verified.keySet().iterator().next());
        }
        return seal;
    }

    private static GlobalId id(ByteString bytes) {
        return GlobalId.of(bytes.toByteArray());
    }

    private int local(ByteString source, Sources sources) throws InterruptedException {
        GlobalId id = id(source);
        int local = sources.key(id) == null ? -1 : sources.local(id);
        if (local < 0) {
            counters.dropped("unknown-source");
        }
        return local;
    }

    private @Nullable Packet offer(OfferFrame frame, Sources sources) throws InterruptedException {
        int source = local(frame.getSource(), sources);
        return source < 0 ? null : new Packet.Offer(source, frame.getIncarnation(), frame.getFirst(), frame.getEnd());
    }

    private @Nullable Packet graft(GraftFrame frame, Sources sources) throws InterruptedException {
        int source = local(frame.getSource(), sources);
        return source < 0 ? null : new Packet.Graft(source, frame.getIncarnation(), frame.getPush());
    }

    private @Nullable Packet miss(MissFrame frame, Sources sources) throws InterruptedException {
        int source = local(frame.getSource(), sources);
        return source < 0
                ? null
                : new Packet.Miss(
                        source, frame.getIncarnation(), frame.getFirst(), frame.getReporter(), frame.getHops());
    }

    private @Nullable Packet request(RequestFrame frame, Sources sources) throws InterruptedException {
        int source = local(frame.getSource(), sources);
        return source < 0
                ? null
                : new Packet.Request(
                        source,
                        frame.getIncarnation(),
                        frame.getFirst(),
                        frame.getEnd(),
                        frame.getMaxAgeMicros(),
                        longs(frame.getHaveList()),
                        frame.getSelective() ? new Interest(frame.getInterestList()) : Interest.ALL,
                        frame.getSearch(),
                        frame.getFlooded());
    }

    private Packet notices(NoticesFrame frame, Sources sources) throws BadFrame, InterruptedException {
        if (frame.getNoticesCount() > Packet.Notices.MAX_NOTICES) {
            throw BadFrame.malformed(frame.getNoticesCount() + " notices in one frame");
        }
        List<Notice> notices = new ArrayList<>();
        for (SourceNotice notice : frame.getNoticesList()) {
            int source = local(notice.getSource(), sources);
            if (source >= 0) {
                notices.add(new Notice(
                        source,
                        notice.getIncarnation(),
                        notice.getStart(),
                        notice.getNext(),
                        longs(notice.getHeldList()),
                        notice.getSkipped()));
            }
        }
        return new Packet.Notices(
                frame.getSession(),
                frame.getAfter(),
                frame.getUpTo(),
                frame.getAckSession(),
                frame.getAck(),
                frame.getMesh(),
                notices);
    }

    private static long[] longs(List<Long> values) {
        return values.stream().mapToLong(Long::longValue).toArray();
    }
}
