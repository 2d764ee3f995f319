package egoist.protocol.members;

import static egoist.protocol.members.MemberWorld.recipe;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.message.IdMap;
import egoist.protocol.message.Limits;
import egoist.protocol.message.ListMessage;
import egoist.protocol.message.ViewCodec;
import egoist.protocol.message.ViewMessage;
import egoist.protocol.message.ViewMessage.Shuffle;
import egoist.protocol.message.ViewMessage.Survey;
import egoist.protocol.message.ViewMessage.SurveyReply;
import egoist.protocol.random.SplitMix64;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The nodes' encoding of the view's messages, with those that running peers send. */
class ViewCodecTest {
    private static final int MEMBERS = 16;
    private static final int[] NONE = {};

    /** Knows the members from 0 to {@code known - 1}. */
    private record Ids(int known) implements IdMap {
        @Override
        public byte[] globalId(int localId) {
            return ByteBuffer.allocate(GLOBAL_BYTES)
                    .putInt(localId)
                    .putLong(8, SplitMix64.mix(localId))
                    .array();
        }

        @Override
        public int localId(byte[] globalId) {
            int id = ByteBuffer.wrap(globalId).getInt();
            return id >= 0 && id < known && Arrays.equals(globalId, globalId(id)) ? id : -1;
        }
    }

    private final ViewCodec codec = new ViewCodec(new Ids(MEMBERS));

    /** Returns the content of a message in a form that {@code equals} compares, which it does not for arrays. */
    private static Object fields(@Nullable Object value) {
        if (value instanceof Record) {
            List<Object> all = new ArrayList<>();
            try {
                for (RecordComponent component : value.getClass().getRecordComponents()) {
                    all.add(fields(component.getAccessor().invoke(value)));
                }
            } catch (ReflectiveOperationException e) {
                throw new LinkageError(e.getMessage(), e);
            }
            return all;
        }
        return Arrays.deepToString(new @Nullable Object[] {value});
    }

    @Test
    void everyKindArrivesUnchangedInAtMostItsSimulatedSize() {
        Set<Class<?>> kinds = new HashSet<>();
        for (String policy : List.of("bounded-best-response", "close-random")) {
            MemberWorld world = new MemberWorld(MEMBERS, 1, recipe(policy));
            world.listener = (from, to, message) -> {
                if (message instanceof ViewMessage sent) {
                    byte[] bytes = codec.encode(sent);
                    ViewMessage received = codec.decode(bytes);
                    assertEquals(fields(sent), fields(received));
                    assertTrue(bytes.length <= sent.wireBytes(), sent::toString);
                    kinds.add(sent.getClass());
                }
            };
            world.joinWithin(MEMBERS, 10).run(70).crash(0);
            world.run(60);
        }
        Set<Class<?>> all = Stream.of(ViewMessage.class, ListMessage.class)
                .flatMap(type -> Stream.of(type.getPermittedSubclasses()))
                .filter(Class::isRecord)
                .collect(Collectors.toSet());
        assertEquals(all, kinds);
    }

    @Test
    void theMembersThatTheReceiverDoesNotKnowAreLeftOutWithTheirCosts() {
        ViewCodec receiver = new ViewCodec(new Ids(5));
        SurveyReply sent = new SurveyReply(
                1, 3, 3, true, true, new int[] {2, 9, 4}, new int[] {20, 90, 40}, new int[] {7, 1}, null, 0);
        SurveyReply reply = (SurveyReply) receiver.decode(codec.encode(sent));
        assertArrayEquals(new int[] {2, 4}, reply.partners());
        assertArrayEquals(new int[] {20, 40}, reply.costs());
        assertArrayEquals(new int[] {1}, reply.nearest());
        long[] entries = {Shuffle.entry(8) + 255, Shuffle.entry(3) + 200};
        Shuffle shuffle = (Shuffle) receiver.decode(codec.encode(new Shuffle(8, true, entries, 0)));
        assertArrayEquals(new long[] {entries[1]}, shuffle.entries());
    }

    @Test
    void listsBeyondTheirLimitsAreRefused() {
        ListMessage.Version version = new ListMessage.Version(1, 1, 1);
        for (ViewMessage message : List.of(
                new ListMessage.Request(new long[Limits.SYNC_PART + 1]),
                new ListMessage.Offer(Collections.nCopies(Limits.SUMMARY + 1, version)),
                new ListMessage.Comparison(new int[3], false),
                new ListMessage.Comparison(new int[512], false),
                new SurveyReply(1, Survey.COSTS, 1, true, true, NONE, new int[] {5}, NONE, null, 0),
                new SurveyReply(1, 0, 100_000, true, true, NONE, NONE, NONE, null, 0))) {
            assertThrows(IllegalArgumentException.class, () -> codec.decode(codec.encode(message)));
        }
    }

    /** Damaged messages reach the peers while they search and build vectors, so replies meet their requests. */
    @ParameterizedTest
    @ValueSource(strings = {"bounded-best-response", "close-random", "t-man", "widest-of-random"})
    void randomBytesAreRefusedOrHarmless(String policy) {
        SplitMix64 random = new SplitMix64(policy.length());
        MemberWorld world = new MemberWorld(MEMBERS, 2, recipe(policy));
        int[] accepted = {0};
        world.listener = (from, to, message) -> {
            if (message instanceof ViewMessage sent && random.nextInt(3) == 0) {
                byte[] bytes = codec.encode(sent);
                byte[] shorter = Arrays.copyOf(bytes, random.nextInt(bytes.length));
                assertThrows(IllegalArgumentException.class, () -> codec.decode(shorter));
                random.ints(1 + random.nextInt(3), 0, bytes.length).forEach(at -> bytes[at] = (byte) random.nextInt());
                ViewMessage damaged;
                try {
                    damaged = codec.decode(bytes);
                } catch (IllegalArgumentException refused) {
                    return;
                }
                accepted[0]++;
                world.after(0, () -> world.peer(to).receive(from, damaged));
            }
        };
        world.joinWithin(MEMBERS, 10).run(400);
        assertTrue(accepted[0] > 200, "too few damaged messages were valid: " + accepted[0]);
        assertEquals(0, world.deaths());
    }
}
