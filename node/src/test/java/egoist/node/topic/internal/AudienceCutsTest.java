package egoist.node.topic.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.protocol.forwarding.internal.Interest;
import egoist.protocol.forwarding.internal.MemberProfile;
import egoist.protocol.forwarding.internal.Profiles;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AudienceCutsTest {
    /** Returns the sizes of the batches of messages that are published at one instant. */
    private static List<Integer> batches(int messages, IntFunction<String> topics) throws InterruptedException {
        Sender source = new Sender(1, 1, 1 << 20);
        source.queue.audiences.follow(new Profiles(Stream.of("alarm", "sensors/#")
                .map(filter -> MemberProfile.of(0, true, Interest.of(List.of(filter))))
                .toList()));
        for (int i = 0; i < messages; i++) {
            source.publish(topics.apply(i), "x");
        }
        List<Integer> sizes = new ArrayList<>();
        while (!source.queue.isEmpty()) {
            sizes.add(source.queue.poll(16_384).count());
        }
        return sizes;
    }

    @Test
    void topicsShareABatchIfTheSameMembersWantThem() throws Exception {
        assertEquals(List.of(60, 1, 39), batches(100, i -> i == 60 ? "alarm" : "sensors/" + i));
    }

    @Test
    void onlyDurableMessagesThatNobodyAwaitsWaitForALargeBatch() {
        PublishQueue queue = new Sender(1, 1, 1 << 20).queue;
        queue.audiences.follow(new Profiles(Stream.of("#", "alarm")
                .map(filter -> MemberProfile.of(0, true, Interest.of(List.of(filter))))
                .toList()));
        AtomicInteger wakes = new AtomicInteger();
        queue.onReady(wakes::incrementAndGet);
        Body.Entry plain = new Body.Entry("local", 1, ByteString.EMPTY);
        Body.Entry durable =
                plain.with(DurableWire.Mark.newBuilder().setSequence(1).build());
        List<Runnable> hurries = List.of(
                () -> queue.add(durable.on("alarm"), true),
                () -> queue.add(plain, true),
                queue::addReset,
                queue::hurry);
        for (Runnable hurry : hurries) {
            IntStream.range(0, 200).forEach(i -> queue.add(durable, true));
            assertTrue(queue.isUnhurried() && !queue.fillsBatch());
            assertEquals(200, queue.poll(16_384).entries().size());
            queue.add(durable, true);
            wakes.set(0);
            hurry.run();
            queue.add(durable, true);
            assertFalse(queue.isUnhurried());
            assertEquals(1, wakes.get());
            while (queue.poll(16_384) != null) {}
        }
    }

    @Test
    void alternatingAudiencesStillShareSignatures() throws Exception {
        assertTrue(batches(2000, i -> i % 2 == 0 ? "alarm" : "sensors/" + i).size() < 30);
    }
}
