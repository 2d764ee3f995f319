package egoist.node.pubsub.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.pubsub.message.Content;
import egoist.node.pubsub.message.MessageCounters;
import egoist.node.wire.BatchHeader;
import egoist.node.wire.ChunkFrame;
import egoist.node.wire.MessageFrame;
import egoist.protocol.forwarding.Route;
import egoist.protocol.forwarding.dissemination.Batch;
import egoist.protocol.forwarding.dissemination.BatchTopics;
import egoist.protocol.forwarding.dissemination.Notice;
import egoist.protocol.forwarding.dissemination.Packet;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FrameDecoderTest {
    private static final String OVERLAY = "lab";
    private static final long RETENTION_MILLIS = 60_000;

    private final Author author = new Author(OVERLAY);
    private final MessageCounters counters = new MessageCounters();
    private final FrameDecoder decoder = new FrameDecoder(OVERLAY, RETENTION_MILLIS, counters);
    private final List<MessageFrame> frames =
            author.frames(0, "news", ByteString.copyFromUtf8("seventy".repeat(10_000)));

    private @Nullable Packet decode(MessageFrame frame) throws BadFrame, InterruptedException {
        return decoder.decode(frame.toByteArray(), frame.getSerializedSize(), author);
    }

    private void assertForged(ChunkFrame.Builder chunk) {
        BadFrame refusal = assertThrows(
                BadFrame.class,
                () -> decode(MessageFrame.newBuilder().setChunk(chunk).build()));
        assertEquals("message-forged", refusal.reason());
    }

    /** The leaves and the root are the test vectors of Certificate Transparency's reference implementation. */
    @Test
    void theHashTreeIsThatOfRfc6962() {
        List<ByteString> leaves = Stream.of(
                        "",
                        "00",
                        "10",
                        "2021",
                        "3031",
                        "40414243",
                        "5051525354555657",
                        "606162636465666768696a6b6c6d6e6f")
                .map(hex -> ByteString.copyFrom(HexFormat.of().parseHex(hex)))
                .toList();
        Map<Integer, String> roots = Map.of(
                1, "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
                5, "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
                7, "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
                8, "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328");
        roots.forEach((count, root) -> {
            HashTree tree = new HashTree(leaves.subList(0, count));
            assertEquals(root, HexFormat.of().formatHex(tree.root().toByteArray()));
            for (int index = 0; index < count; index++) {
                assertEquals(tree.root(), HashTree.root(leaves.get(index), index, count, tree.proof(index)));
            }
        });
    }

    @Test
    void chunksVerifyInAnyOrderWithOneSignatureCheck() throws Exception {
        assertEquals(5, frames.size());
        for (int index : new int[] {4, 0, 2, 1, 3, 0}) {
            assertEquals(
                    frames.get(index), author.encode(assertInstanceOf(Packet.Piece.class, decode(frames.get(index)))));
        }
        assertEquals(1, author.checks);
    }

    @Test
    void routesGraftsAndReportsSurviveTheWire() throws Exception {
        ChunkFrame.Builder chunk =
                frames.get(0).getChunk().toBuilder().addAllRoute(Collections.nCopies(Route.MAX_ENTRIES, -7L));
        MessageFrame routed = MessageFrame.newBuilder().setChunk(chunk).build();
        Packet.Piece piece = assertInstanceOf(Packet.Piece.class, decode(routed));
        assertEquals(routed, author.encode(piece));
        assertEquals(0, routed.getSerializedSize() >> Short.SIZE, "the length of a frame has 16 bits");
        assertThrows(
                BadFrame.class,
                () -> decode(
                        MessageFrame.newBuilder().setChunk(chunk.addRoute(1)).build()));
        int source = piece.batch().source();
        for (Packet packet : List.of(new Packet.Graft(source, 7, true), new Packet.Miss(source, 7, 5, -3, 2))) {
            assertEquals(packet, decode(author.encode(packet)));
        }
    }

    @Test
    void noPartOfAChunkCanBeChangedBeforeOrAfterTheRealOne() throws Exception {
        ChunkFrame real = frames.get(0).getChunk();
        BatchHeader header = BatchHeader.parseFrom(real.getHeader());
        ChunkFrame onAnotherTopic = author.frames(0, "else", ByteString.copyFromUtf8("seventy".repeat(10_000)))
                .get(0)
                .getChunk();
        assertForged(real.toBuilder().setSignature(onAnotherTopic.getSignature()));
        for (int round = 0; round < 2; round++) {
            assertForged(real.toBuilder().setData(onAnotherTopic.getData()));
            assertForged(real.toBuilder().setIndex(1));
            assertForged(real.toBuilder().setIndex(-1));
            assertForged(real.toBuilder().setProof(real.getProof().concat(real.getProof())));
            assertForged(real.toBuilder()
                    .setHeader(header.toBuilder().setFirst(1).build().toByteString()));
            assertForged(real.toBuilder()
                    .setHeader(header.toBuilder().setIncarnation(8).build().toByteString()));
            assertInstanceOf(Packet.Piece.class, decode(frames.get(0)));
        }
        // Once the header is verified, its signature is not checked again, so a wrong one must not be forwarded.
        MessageFrame unsigned = MessageFrame.newBuilder()
                .setChunk(real.toBuilder().clearSignature())
                .build();
        assertEquals(frames.get(0), author.encode(assertInstanceOf(Packet.Piece.class, decode(unsigned))));
    }

    @Test
    void aBatchFromAnotherOverlayIsForged() {
        assertForged(new Author(author.identity, "another")
                .frames(0, "news", ByteString.EMPTY).get(0).getChunk().toBuilder());
    }

    @Test
    void oldBatchesAndUnknownSourcesAreDroppedWithoutPenalty() throws Exception {
        assertNull(
                decode(new Author(OVERLAY).frames(0, "news", ByteString.EMPTY).get(0)));
        author.minAgeMillis = RETENTION_MILLIS;
        assertEquals(
                1000 * RETENTION_MILLIS,
                assertInstanceOf(Packet.Piece.class, decode(frames.get(0))).ageMicros());
        author.minAgeMillis++;
        Packet.Marker expired = assertInstanceOf(Packet.Marker.class, decode(frames.get(0)));
        assertEquals(Packet.Marker.Kind.EXPIRED, expired.kind());
        Packet.Marker claimed = assertInstanceOf(Packet.Marker.class, decode(author.encode(expired)));
        assertEquals(Packet.Marker.Kind.PROOF, claimed.kind(), "a partner cannot declare a batch expired");
        assertEquals(Map.of("too-old", 1L, "unknown-source", 1L), counters.dropped());
    }

    @Test
    void everyPacketSurvivesEncodingAndFitsItsLengthField() throws Exception {
        long large = 1L << 59;
        Notice notice = new Notice(
                Author.LOCAL,
                -1,
                large - 1,
                large,
                LongStream.range(large, large + 2 * Notice.MAX_RANGES).toArray(),
                0);
        for (Packet packet : List.of(
                new Packet.Marker(
                        assertInstanceOf(Packet.Piece.class, decode(frames.get(0)))
                                .batch(),
                        9,
                        Packet.Marker.Kind.REFUSAL),
                new Packet.Offer(Author.LOCAL, 2, 3, 4),
                new Packet.Request(Author.LOCAL, 2, 3, 4, 5, new long[] {-1, 6}),
                new Packet.Notices(-1, 2, 3, -4, 5, true, Collections.nCopies(Packet.Notices.MAX_NOTICES, notice)))) {
            MessageFrame frame = author.encode(packet);
            assertEquals(frame, author.encode(assertInstanceOf(packet.getClass(), decode(frame))));
            assertTrue(frame.getSerializedSize() <= 0xFFFF);
        }
    }

    /** All members have the decoder's limit on the size of a header. */
    @Test
    void theLargestSummaryOfTopicsFitsInAHeader() throws Exception {
        long[] distances = LongStream.range(0, 12).map(i -> i << 41).toArray();
        BatchTopics topics = new BatchTopics(new int[] {1, 3, 5, 7}, new int[distances.length], distances);
        Batch header =
                new Batch(Author.LOCAL, 1L << 55, 1L << 48, 1 << 15, Batch.MAX_BYTES, 1L << 55, 1L << 55, topics, null);
        Signer signer = new Signer(author.identity, OVERLAY);
        Signer.Cut cut = Signer.cut(1, ByteString.copyFromUtf8("a request"), Content.CONTROL);
        Batch longest = new Batch(Author.LOCAL, 1, 0, Integer.MAX_VALUE, 1, 0, 0, null);
        assertEquals(Content.CONTROL, signer.sign(longest, cut, 0).contentSince(0));
        Seal seal = signer.sign(header, cut, 1L << 44);
        Packet marker = new Packet.Marker(header.withSeal(seal), 7, Packet.Marker.Kind.PROOF);
        assertEquals(marker, decode(author.encode(marker)));
    }

    @Test
    void aHeaderShowsWhatItsStreamHoldsSinceAnyEarlierBatch() {
        SplittableRandom random = new SplittableRandom(1);
        Signer signer = new Signer(author.identity, OVERLAY);
        TreeMap<Long, Content> contents = new TreeMap<>();
        for (long first = 0; first < 200; ) {
            Content content = Content.values()[random.nextInt(7) / 3];
            Signer.Cut cut = Signer.cut(random.nextInt(1, 5), ByteString.copyFromUtf8("entries"), content);
            Seal seal = signer.sign(new Batch(Author.LOCAL, 1, first, cut.count(), cut.bytes(), 0, 0, null), cut, 0);
            contents.put(first, content);
            for (long since : contents.keySet()) {
                assertEquals(Collections.max(contents.tailMap(since).values()), seal.contentSince(since));
            }
            first += cut.count();
        }
    }

    @Test
    void aHeaderOfAnEarlierVersionRulesOutNothing() {
        assertEquals(
                Content.PLAIN,
                Content.since(
                        4, BatchHeader.newBuilder().setFirst(4).setCount(1).build()));
    }
}
