package egoist.node.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.MemberProfile;
import egoist.protocol.forwarding.dissemination.Profiles;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AudienceCutsTest {
    /** Returns the sizes of the batches of messages that are published at one instant. */
    private static List<Integer> batches(int messages, IntFunction<String> topics) throws InterruptedException {
        TestPublisher source = new TestPublisher(1, 1, 1 << 20);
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
    void alternatingAudiencesStillShareSignatures() throws Exception {
        assertTrue(batches(2000, i -> i % 2 == 0 ? "alarm" : "sensors/" + i).size() < 30);
    }
}
