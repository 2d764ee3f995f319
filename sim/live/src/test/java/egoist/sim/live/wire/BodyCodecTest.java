package egoist.sim.live.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.CodedInputStream;
import egoist.protocol.forwarding.dissemination.Batch;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.Notice;
import egoist.protocol.forwarding.dissemination.Packet;
import egoist.protocol.message.KeepAlive;
import egoist.protocol.message.Leave;
import egoist.protocol.message.Letter;
import egoist.protocol.message.LinkAccept;
import egoist.protocol.message.LinkClose;
import egoist.protocol.message.LinkOpen;
import egoist.protocol.message.ListMessage;
import egoist.protocol.message.MalformedMessageException;
import egoist.protocol.message.Message;
import egoist.protocol.message.Nack;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import egoist.protocol.message.ViewMessage;
import egoist.protocol.message.ViewMessage.BriefReply;
import egoist.protocol.message.ViewMessage.BriefSurvey;
import egoist.protocol.message.ViewMessage.Distances;
import egoist.protocol.message.ViewMessage.PackedVector;
import egoist.protocol.message.ViewMessage.Shuffle;
import egoist.protocol.message.ViewMessage.Survey;
import egoist.protocol.message.ViewMessage.SurveyReply;
import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import egoist.protocol.metric.PathAlgebra;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BodyCodecTest {
    private static final int PEERS = 100_000;
    private static final int DISTANCE_BITS = 27;

    private final SplittableRandom random = new SplittableRandom(1);
    private final BodyCodec codec = new BodyCodec(PEERS);

    /** Draws a number of at most so many bits, with every length equally likely. */
    private long bits(int most) {
        return random.nextLong(1L << random.nextInt(most + 1));
    }

    private int[] ids() {
        return random.ints(random.nextInt(20), 0, PEERS).toArray();
    }

    private long[] list(LongSupplier element) {
        return LongStream.generate(element).limit(random.nextInt(70)).toArray();
    }

    private long rounded(int most) {
        return bits(Distances.PRECISION) << random.nextInt(most - Distances.PRECISION + 1);
    }

    /** Draws one message or packet of every kind. */
    private List<Object> contents() {
        int[] neighbours = ids();
        int[] costs =
                random.ints(neighbours.length, -1, PathAlgebra.MAX_LINK_COST).toArray();
        byte[] steps = new byte[random.nextInt(70)];
        random.nextBytes(steps);
        PackedVector packed = new PackedVector(
                (int) bits(20),
                random.nextInt(),
                list(() -> bits(34) << DISTANCE_BITS),
                (int) bits(27),
                (int) bits(19),
                steps);
        int source = random.nextInt(PEERS);
        long first = bits(40);
        Batch batch = new Batch(source, bits(20), first, 1, (int) bits(14), bits(45), bits(45), null);
        Notice notice = new Notice(source, bits(20), first, first + bits(9), new long[] {first, first + 3}, bits(30));
        return List.of(
                new Shuffle(
                        (int) bits(10),
                        random.nextBoolean(),
                        list(() -> random.nextLong((long) PEERS << 8)),
                        random.nextLong()),
                new Survey(bits(45), (int) bits(4), ids()),
                new SurveyReply(
                        bits(45),
                        (int) bits(4),
                        (int) bits(12),
                        random.nextBoolean(),
                        random.nextBoolean(),
                        neighbours,
                        costs,
                        ids(),
                        null,
                        0),
                new Survey(bits(45), Survey.VECTOR | Survey.UPTIME, ids(), random.nextInt()),
                new SurveyReply(
                        bits(45),
                        Survey.VECTOR | Survey.UPTIME,
                        (int) bits(12),
                        true,
                        true,
                        neighbours,
                        costs,
                        ids(),
                        random.nextBoolean() ? packed : null,
                        bits(42)),
                new BriefSurvey(bits(45), (int) bits(7), random.nextInt()),
                new BriefReply(
                        bits(45),
                        (int) bits(7),
                        (int) bits(12),
                        random.nextBoolean(),
                        random.nextBoolean(),
                        ids(),
                        random.nextBoolean() ? packed : null),
                new Distances(bits(45), list(() -> rounded(34) << DISTANCE_BITS | rounded(DISTANCE_BITS))),
                new Ping(bits(45)),
                new Pong(bits(45), 0),
                new KeepAlive(random.nextBoolean(), random.nextLong()),
                new LinkOpen(random.nextBoolean(), random.nextLong()),
                new LinkAccept(random.nextLong()),
                new LinkClose(random.nextBoolean()),
                new Nack(Nack.Reason.FULL, "full"),
                new Leave(),
                Letter.of(List.of("text", random.nextLong(), random.nextDouble()), ids()),
                new Packet.Piece(batch, 0, bits(30), random.nextBoolean(), null),
                new Packet.Marker(batch, bits(30), Packet.Marker.Kind.RELEASED),
                new Packet.Offer(source, bits(20), first, first + 1),
                new Packet.Request(
                        source,
                        bits(20),
                        first,
                        first + 2,
                        bits(60),
                        new long[] {random.nextLong()},
                        Interest.ALL,
                        random.nextLong(),
                        random.nextBoolean()),
                new Packet.Notices(
                        random.nextLong(),
                        first,
                        first + 1,
                        random.nextLong(),
                        bits(30),
                        random.nextBoolean(),
                        List.of(notice, notice)));
    }

    private byte[] encode(Object content) {
        return content instanceof Message message ? codec.encode(message) : codec.encode((Packet) content);
    }

    /** Returns a form that can be compared, because records compare their arrays by identity. */
    private static Object fields(Object value) throws ReflectiveOperationException {
        List<Object> fields = new ArrayList<>();
        if (value instanceof Record) {
            fields.add(value.getClass());
            for (var component : value.getClass().getRecordComponents()) {
                fields.add(fields(component.getAccessor().invoke(value)));
            }
        } else if (value instanceof List<?> list) {
            for (Object item : list) {
                fields.add(fields(item));
            }
        } else {
            fields.add(Arrays.deepToString(new Object[] {value}));
        }
        return fields;
    }

    @Test
    void everyKindArrivesUnchangedInAtMostItsSimulatedSize() throws Exception {
        Set<Class<?>> kinds = new HashSet<>();
        for (int round = 0; round < 100; round++) {
            for (Object content : contents()) {
                byte[] bytes = encode(content);
                assertEquals(fields(content), fields(codec.decode(bytes)));
                if (content instanceof ViewMessage message) {
                    kinds.add(message.getClass());
                    assertTrue(bytes.length <= message.wireBytes(), message::toString);
                }
            }
        }
        kinds.add(ListMessage.class); // only real nodes send these
        assertEquals(Set.of(ViewMessage.class.getPermittedSubclasses()), kinds);
    }

    @Test
    void damagedBytesAreRefusedOrMeanSomethingValid() throws Exception {
        int accepted = 0;
        for (int round = 0; round < 300; round++) {
            for (Object content : contents()) {
                byte[] bytes = encode(content);
                byte[] shorter = Arrays.copyOf(bytes, random.nextInt(bytes.length));
                assertThrows(MalformedMessageException.class, () -> codec.decode(shorter));
                random.ints(1 + random.nextInt(3), 0, Math.min(60, bytes.length))
                        .forEach(at -> bytes[at] = (byte) random.nextInt());
                Object decoded;
                try {
                    decoded = codec.decode(bytes);
                } catch (MalformedMessageException e) {
                    continue;
                }
                assertEquals(fields(decoded), fields(codec.decode(encode(decoded))));
                accepted++;
            }
        }
        assertTrue(accepted > 500, "too few damaged messages were valid: " + accepted);
    }

    @Test
    void noKindCanNameAPeerOutsideTheSimulation() {
        for (int id : new int[] {-1, PEERS}) {
            int[] bad = {id};
            int[] none = {};
            for (Object content : List.of(
                    new Shuffle(0, true, new long[] {(long) id << 8}, 0),
                    new Survey(0, 0, bad),
                    new SurveyReply(0, 0, 0, true, true, bad, none, none, null, 0),
                    new SurveyReply(0, 0, 0, true, true, none, none, bad, null, 0),
                    new BriefReply(0, 0, 0, true, true, bad, null),
                    Letter.of(1, id),
                    new Packet.Offer(PEERS, 0, 0, 1))) {
                assertThrows(MalformedMessageException.class, () -> codec.decode(encode(content)), content::toString);
            }
        }
    }

    @Test
    void numbersAreThoseOfProtobuf() throws IOException {
        for (int i = 0; i < 1000; i++) {
            long number = random.nextLong() >> random.nextInt(Long.SIZE);
            byte[] bytes = new WireWriter().number(number).toArray();
            assertEquals(number, CodedInputStream.newInstance(bytes).readSInt64());
            assertEquals(number, new WireReader(bytes).number());
        }
    }
}
