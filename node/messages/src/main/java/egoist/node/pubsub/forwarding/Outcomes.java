package egoist.node.pubsub.forwarding;

import com.google.protobuf.ByteString;
import egoist.node.driver.PacketObserver;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.Content;
import egoist.node.pubsub.message.MessageCounters;
import egoist.node.topic.MessageEvent;
import egoist.node.transport.MessageLinks;
import egoist.node.wire.BatchHeader;
import egoist.node.wire.MessageFrame;
import egoist.node.wire.ParcelFrame;
import egoist.protocol.forwarding.dissemination.Batch;
import egoist.protocol.forwarding.dissemination.Packet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Handles two events in a node's publish-subscribe protocol: a batch of published messages has arrived completely, or
 * some messages are lost. This class decodes each batch and passes it to the {@link Inbox}, which serves the node's
 * subscribers. It reports each loss there too. It also updates the statistics and notifies event listeners.
 */
public final class Outcomes {
    private final MessageLinks links;
    private final Inbox inbox;
    private final MessageCounters counters;
    private final List<PacketObserver> observers;
    private final List<Consumer<MessageEvent>> listeners = new CopyOnWriteArrayList<>();

    /** Each source's batch that was delivered before the core had it. */
    private final Map<GlobalId, Place> early = new ConcurrentHashMap<>();

    private record Place(long incarnation, long first) {}

    public Outcomes(MessageLinks links, Inbox inbox, MessageCounters counters, List<PacketObserver> observers) {
        this.observers = observers;
        this.links = links;
        this.inbox = inbox;
        this.counters = counters;
    }

    public Runnable watch(Consumer<MessageEvent> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    void complete(Batch batch, List<Chunk> chunks, long ageMillis) {
        GlobalId source = FrameEncoder.seal(batch).source();
        String from = chunks.get(chunks.size() - 1).from();
        if (batch.bytes() == 1) { // Body.LOSS_REPORT, which is no news to the source's own subscribers
            if (!from.isEmpty()) {
                inbox.lossReported(source, batch.incarnation(), batch.end());
            }
            return;
        }
        boolean delivered = Objects.equals(early.remove(source), new Place(batch.incarnation(), batch.first()));
        if (!from.isEmpty() && !delivered) {
            counters.received.add(batch.count());
            counters.receivedBytes.add(batch.bytes());
        }
        report(from.isEmpty() ? MessageEvent.Kind.PUBLISHED : MessageEvent.Kind.RECEIVED, batch, from, batch.bytes());
        if (from.isEmpty() || delivered || inbox.isIdle()) { // own ones were delivered when published
            return;
        }
        try {
            ByteString encoded = ByteString.EMPTY;
            for (Chunk chunk : chunks) {
                encoded = encoded.concat(chunk.data());
            }
            Body body = Body.decode(encoded, batch.count());
            counters.received.add(body.entries().size() - batch.count()); // some entries take two numbers
            inbox.deliver(source, batch.incarnation(), batch.first(), body, ageMillis);
        } catch (IOException e) {
            counters.dropped("malformed-batch"); // the source's fault, since forwarders do not read bodies
            missed(source, batch.incarnation(), batch.first(), batch.end(), Content.PLAIN);
        }
    }

    /** Delivers and counts a batch if it is the next of its source. The core brings it again. */
    void deliverEarly(GlobalId source, BatchHeader header, ByteString encoded, long ageMillis) {
        try {
            Body body = Body.decode(encoded, header.getCount());
            inbox.deliverIfNext(source, header.getIncarnation(), header.getFirst(), body, ageMillis, () -> {
                early.put(source, new Place(header.getIncarnation(), header.getFirst()));
                counters.received.add(body.entries().size());
                counters.receivedBytes.add(encoded.size());
            });
        } catch (IOException e) {
            // It is reported when the core brings it.
        }
    }

    void deliverDirect(GlobalId from, ParcelFrame part) {
        counters.receivedBytes.add(part.getData().size());
        inbox.deliverDirect(from, part);
    }

    void missed(GlobalId source, long incarnation, long first, long end, Content content) {
        counters.missed.add(end - first);
        inbox.missed(source, incarnation, first, end, content);
        report(new MessageEvent(MessageEvent.Kind.MISSED, source.toString(), incarnation, first, end - first, "", 0));
    }

    void abandoned(GlobalId source) {
        inbox.abandoned(source);
    }

    void skipped(GlobalId source, long incarnation, long first, long end) {
        inbox.skipped(source, incarnation, first, end);
    }

    void received(int from, Packet packet) {
        observers.forEach(observer -> observer.received(from, packet));
    }

    boolean sends(Packet packet, MessageFrame frame) {
        return observers.isEmpty()
                || observers.stream().allMatch(observer -> observer.sends(packet, frame.getSerializedSize()));
    }

    void arrived(Packet.Piece piece, boolean fresh) {
        observers.forEach(observer -> observer.arrived(piece, fresh));
        counters.chunksIn.increment();
        if (!fresh && piece.content() instanceof Chunk chunk) {
            counters.duplicates.increment();
            report(
                    MessageEvent.Kind.DUPLICATE,
                    piece.batch(),
                    chunk.from(),
                    chunk.data().size());
        }
    }

    /** Ends one input to the core. */
    void settle() {
        inbox.settle();
    }

    private void report(MessageEvent.Kind kind, Batch batch, String from, int bytes) {
        if (!listeners.isEmpty()) {
            String source = FrameEncoder.seal(batch).source().toString();
            report(new MessageEvent(kind, source, batch.incarnation(), batch.first(), batch.count(), from, bytes));
        }
    }

    private void report(MessageEvent event) {
        for (Consumer<MessageEvent> listener : listeners) {
            try {
                listener.accept(event);
            } catch (RuntimeException e) {
                links.warn("", "message-listener", "a listener for messages failed: " + e);
            }
        }
    }
}
