package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.forwarding.BatchPace;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.Boot;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.message.MessageCounters;
import java.io.IOException;

/** The publishing half of a node, without threads or a network. */
final class TestPublisher {
    final GlobalId id;
    final PublishQueue queue;
    long millis = 1_800_000_000_000L;
    private final long incarnation;
    private long next;

    TestPublisher(int number, long incarnation, long memory) {
        this.id = new GlobalId(0, number);
        this.incarnation = incarnation;
        MessageClock clock = new MessageClock(0, () -> 0, () -> 0, Boot.UNKNOWN);
        this.queue = new PublishQueue(new OwnTopics(memory, 1 << 30, clock, topic -> {}), new MessageCounters(), clock);
    }

    TestPublisher publish(String topic, String text) throws InterruptedException {
        return add(topic, text, 0);
    }

    TestPublisher retain(String topic, String text) throws InterruptedException {
        return add(topic, text, millis);
    }

    private TestPublisher add(String topic, String text, long stamp) throws InterruptedException {
        Body.Entry entry = new Body.Entry(topic, 0, ByteString.copyFromUtf8(text)).stamped(stamp);
        queue.add(queue.own.number(entry), true);
        return this;
    }

    /** Encodes what is queued, and delivers it to some nodes. The others miss it. */
    void sendTo(Receiver... nodes) throws IOException {
        while (!queue.isEmpty()) {
            sendBatchTo(nodes);
        }
    }

    void sendBatchTo(Receiver... nodes) throws IOException {
        Body body = queue.poll(BatchPace.maxBytes(0));
        if (body != null) {
            for (Receiver node : nodes) {
                node.deliveries.streams.deliver(id, incarnation, next, Body.decode(body.encode(), body.count()), 0);
            }
            next += body.count();
        }
    }

    /** Lets a second pass for this source and a node, which asks for a restatement if it needs one. */
    TestPublisher tick(Receiver node) {
        queue.update(OwnTopics::tick);
        node.members.put(id, new TopicContext.Standing(incarnation, false, true));
        node.deliveries.poll();
        for (Body body = node.state.queue.poll(1000); body != null; body = node.state.queue.poll(1000)) {
            restate();
        }
        return this;
    }

    TestPublisher restate() {
        queue.update(OwnTopics::requestRestatement);
        return this;
    }
}
