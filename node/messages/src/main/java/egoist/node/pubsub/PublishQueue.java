package egoist.node.pubsub;

import static egoist.protocol.forwarding.ForwardingRule.CHUNK_BYTES;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import egoist.node.pubsub.forwarding.SigningQueue;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.message.MessageCounters;
import egoist.node.wire.DurableWire.Mark;
import egoist.node.wire.DurableWire.Parcel;
import egoist.node.wire.DurableWire.StreamPosition;
import egoist.protocol.forwarding.dissemination.Profiles;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Queues the messages that applications have published until this node signs and sends them. The queue is short, so
 * publishers block when the node cannot send fast enough. The node's own control messages, such as requests for missed
 * messages, go through the same queue. Thread-safe.
 */
final class PublishQueue implements SigningQueue {
    private static final int MAX_BYTES = 256 << 10;

    /** What one topic with local subscribers may add to a full queue. All of them together may add {@link #MAX_BYTES}. */
    private static final int TOPIC_EXTRA_BYTES = 16 << 10;

    /** The limit for what cannot wait: wills, pages and requests. */
    private static final int HARD_BYTES = 8 << 20;

    private static final long STALLED_MILLIS = 1000;

    final AudienceCuts audiences;

    /** Guarded by this queue. */
    final OwnTopics own;

    private final MessageCounters counters;
    private final MessageClock clock;
    private volatile Runnable ready = () -> {};
    private volatile long stalledUntilMillis;

    /** What becomes of a new message. */
    enum Admission {
        STREAM,
        /** It is only for this node's subscribers. */
        LOCAL,
        TIMEOUT
    }

    @GuardedBy("this")
    private final ArrayDeque<Body.Entry> queue = new ArrayDeque<>();

    /** The waiting publishers in order of arrival, so that a fast one cannot starve another. */
    @GuardedBy("this")
    private final ArrayDeque<Thread> waiting = new ArrayDeque<>();

    /** What each topic has added since the queue last had room. */
    @GuardedBy("this")
    private final Map<String, Integer> extras = new HashMap<>();

    @GuardedBy("this")
    private int extraBytes;

    /** The size of the accepted messages that wait for the disk, or behind one that does. */
    @GuardedBy("this")
    private int heldBytes;

    @GuardedBy("this")
    private int heldPlain;

    /** The position in the stream after the last plain message that was added, and that was removed. */
    @GuardedBy("this")
    private long plainEnd;

    @GuardedBy("this")
    private long polledPlainEnd;

    /** When the last plain message was added, or else this queue created. */
    @GuardedBy("this")
    private long plainMillis;

    @GuardedBy("this")
    private long polled;

    @GuardedBy("this")
    private boolean leftOut;

    /** Whether something that members may want was left out, so that they must ask for it. */
    @GuardedBy("this")
    private boolean owesReset;

    @GuardedBy("this")
    private int bytes;

    /** The part of {@link #bytes} that no application has published. */
    @GuardedBy("this")
    private int restatedBytes;

    @GuardedBy("this")
    private long added;

    /** The numbers that all entries so far take in the stream. */
    @GuardedBy("this")
    private long slots;

    @GuardedBy("this")
    private String stopped = "";

    @GuardedBy("this")
    private boolean reportsLoss;

    PublishQueue(OwnTopics own, MessageCounters counters, MessageClock clock) {
        this.own = own;
        this.audiences = new AudienceCuts(clock::steadyNanos);
        this.counters = counters;
        this.clock = clock;
        this.plainMillis = clock.steadyMillis();
    }

    @Override
    public void onReady(Runnable action) {
        ready = action;
    }

    @Override
    public void follow(Profiles profiles) {
        audiences.follow(profiles);
    }

    @Override
    public void stalled() {
        stalledUntilMillis = clock.steadyMillis() + STALLED_MILLIS;
    }

    /**
     * Waits until there is room for a message. One for local subscribers does not wait behind other topics: it skips the
     * stream if no member wants it, and otherwise exceeds the limit a little.
     */
    synchronized Admission admit(Draft draft, Predicate<String> isLocal, long timeoutNanos)
            throws InterruptedException {
        Admission admission = Admission.STREAM;
        boolean full = isFull() || !(waiting.isEmpty() || mayOvertake(draft));
        boolean local = full && isLocal.test(draft.topic);
        if (local && canSkipStream(draft)) {
            admission = Admission.LOCAL;
        } else if (!(local && takeExtra(draft))) {
            if (full && !awaitRoom(timeoutNanos, () -> mayOvertake(draft) || (local && canSkipStream(draft)))) {
                return Admission.TIMEOUT;
            }
            admission = local && canSkipStream(draft) ? Admission.LOCAL : admission;
            if (extraBytes > 0 && admission == Admission.STREAM) {
                extras.clear();
                extraBytes = 0;
            }
        }
        requireOpen();
        return admission;
    }

    @GuardedBy("this")
    private boolean isFull() {
        return level() >= MAX_BYTES;
    }

    /** Returns the size of the applications' messages. Pages do not count, or they could keep the publishers out. */
    @GuardedBy("this")
    private int level() {
        return bytes - restatedBytes + heldBytes;
    }

    /**
     * Returns whether a small message may pass the waiting publishers, because strict turns would cost a switch of
     * threads for each message. Half of the queue is left for the first in line.
     */
    private synchronized boolean mayOvertake(Draft draft) {
        return level() < MAX_BYTES / 2 && draft.payload.size() <= CHUNK_BYTES;
    }

    private synchronized boolean canSkipStream(Draft draft) {
        return !draft.confirmed
                && heldBytes < MAX_BYTES
                && clock.steadyMillis() < stalledUntilMillis
                && !audiences.isWanted(draft.topic);
    }

    @GuardedBy("this")
    private boolean takeExtra(Draft draft) {
        int size = size(draft.entry(0, clock));
        if (extraBytes + size > MAX_BYTES || extras.getOrDefault(draft.topic, 0) + size > TOPIC_EXTRA_BYTES) {
            return false;
        }
        extras.merge(draft.topic, size, Integer::sum);
        extraBytes += size;
        return true;
    }

    /** Admits a message that cannot wait. */
    synchronized Admission force() {
        requireOpen();
        owesReset |= bytes >= HARD_BYTES;
        return bytes < HARD_BYTES ? Admission.STREAM : Admission.LOCAL;
    }

    @GuardedBy("this")
    private void requireOpen() {
        if (!stopped.isEmpty()) {
            throw new IllegalStateException(stopped);
        }
    }

    /** Counts one message more (1) or less (-1) that is accepted, but cannot be added yet. */
    synchronized void hold(Body.Entry entry, boolean durable, int change) {
        heldBytes += change * size(entry);
        heldPlain += durable ? 0 : change;
        if (change < 0 && heldBytes == 0) {
            notifyAll(); // the messages may have failed, so that no batch follows
        }
    }

    synchronized int heldBytes() {
        return heldBytes;
    }

    /** Publishes an admitted and numbered message. */
    synchronized void add(Body.Entry entry, boolean streamed) {
        if (entry.isRetained()) {
            own.retain(entry, this::append);
        }
        if (streamed) {
            append(entry);
            added = slots;
            if (entry.isPlain()) {
                plainEnd = slots;
                plainMillis = clock.steadyMillis();
            }
        }
        leftOut |= !streamed;
        counters.published.increment();
        counters.publishedBytes.add(entry.payload().size());
    }

    /** Sends a parcel to the members that want a topic. */
    synchronized void addParcel(String topic, Parcel parcel) {
        if (bytes >= HARD_BYTES) {
            owesReset = true;
        } else if (stopped.isEmpty()) {
            append(parcel(Body.Kind.PARCEL, parcel, clock.millis()).on(topic));
        }
    }

    /** Makes the members ask for this node's log, wills and retained messages. */
    void addReset() {
        addParcel(Body.NO_TOPIC, Parcel.newBuilder().setReset(true).build());
    }

    /** Sends a request to all members, with a mark that is {@code ageMillis} old. The asker repeats it if necessary. */
    synchronized void addAsk(Parcel parcel, long ageMillis) {
        if (stopped.isEmpty() && bytes < HARD_BYTES) {
            append(parcel(Body.Kind.ASK, parcel, clock.millis() - ageMillis));
        }
    }

    private static Body.Entry parcel(Body.Kind kind, Parcel parcel, long millis) {
        return Body.Entry.control(kind, parcel.toByteString())
                .with(Mark.newBuilder().setMillis(millis).build());
    }

    synchronized boolean hasRoomForPage() {
        return bytes < HARD_BYTES / 2;
    }

    private synchronized void append(Body.Entry entry) {
        boolean filled = fillsBatch();

        queue.add(entry);
        bytes += size(entry);
        slots += entry.slots();
        restatedBytes += restatedSize(entry);
        if (queue.size() == 1 || fillsBatch() != filled) {
            ready.run();
        }
    }

    /** Asks sources to restate their retained messages. */
    synchronized void addRequest(ByteString sources) {
        if (stopped.isEmpty()) {
            append(Body.Entry.control(Body.Kind.REQUEST, sources));
        }
    }

    /** Changes this node's topics, and adds the part of a restatement that is then due. */
    synchronized void update(Consumer<OwnTopics> change) {
        change.accept(own);
        restate();
    }

    /** Adds up to a chunk of a restatement. Publishers take the rest of the queue, so neither starves the other. */
    @GuardedBy("this")
    private void restate() {
        while (stopped.isEmpty() && restatedBytes < CHUNK_BYTES) {
            Body.Entry entry = own.restate();
            if (entry == null) {
                return;
            }
            append(entry);
        }
    }

    @GuardedBy("this")
    private boolean awaitRoom(long timeoutNanos, BooleanSupplier needless) throws InterruptedException {
        long began = clock.steadyNanos();
        Thread self = Thread.currentThread();
        waiting.add(self);
        try {
            while (stopped.isEmpty() && (isFull() || !self.equals(waiting.peek())) && !needless.getAsBoolean()) {
                long left = timeoutNanos - (clock.steadyNanos() - began);
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, TimeUnit.MILLISECONDS.toNanos(STALLED_MILLIS)));
            }
            return true;
        } finally {
            boolean first = self.equals(waiting.peek());
            waiting.remove(self);
            if (first && !isFull()) {
                notifyAll();
            }
            counters.publishWaitNanos.add(clock.steadyNanos() - began);
        }
    }

    /** Adds {@link Body#LOSS_REPORT} before the first message. */
    synchronized void addLossReport() {
        if (stopped.isEmpty()) {
            reportsLoss = true;
            added = ++slots;
            plainEnd = slots;
            polled = slots;
            polledPlainEnd = slots;
            ready.run();
        }
    }

    private static int restatedSize(Body.Entry entry) {
        return entry.kind() == Body.Kind.MESSAGE ? 0 : size(entry);
    }

    private static int size(Body.Entry entry) {
        return entry.maxEncodedBytes();
    }

    @Override
    public synchronized boolean isEmpty() {
        return queue.isEmpty() && !reportsLoss;
    }

    @Override
    public synchronized boolean fillsBatch() {
        return bytes >= CHUNK_BYTES - Body.FRAMING || queue.size() >= Body.MAX_MESSAGES;
    }

    /** Returns the position in the stream after the last message of an application. */
    synchronized long added() {
        return added;
    }

    /** Returns the position after the last message that only the stream holds, which may not be known yet. */
    synchronized long plainEnd() {
        return heldPlain > 0 ? Long.MAX_VALUE : plainEnd;
    }

    /** Returns where the next entry will be in the stream. */
    synchronized StreamPosition position() {
        return StreamPosition.newBuilder()
                .setPosition(slots)
                .setPlainEnd(plainEnd)
                .setQuietMillis(clock.steadyMillis() - plainMillis)
                .build();
    }

    /** Returns, once, whether a message has skipped the stream, so that no neighbour can confirm it. */
    synchronized boolean takeLeftOut() {
        boolean was = leftOut;
        leftOut = false;
        return was;
    }

    /** Returns an entry as it is sent, with its time relative to now. A step of the machine's clock ages only messages. */
    @GuardedBy("this")
    private Body.Entry outgoing(Body.Entry entry) {
        Mark mark = entry.mark();
        Body.Entry sent = !entry.isMarked()
                ? entry
                : entry.with(mark.toBuilder()
                        .setMillis(mark.getMillis() - (entry.kind().isControl() ? clock.millis() : clock.wallMillis()))
                        .setPlainEnd(polledPlainEnd)
                        .build());
        polled += entry.slots();
        polledPlainEnd = entry.isPlain() ? polled : polledPlainEnd;
        return sent;
    }

    @Override
    public synchronized @Nullable Body poll(int maxBytes) {
        if (reportsLoss) {
            reportsLoss = false;
            return Body.LOSS_REPORT;
        }
        if (queue.isEmpty()) {
            return null;
        }
        List<Body.Entry> entries = new ArrayList<>();
        int taken = 0;
        int count = 0;

        do {
            taken += size(queue.element());
            count += queue.element().slots();
            entries.add(outgoing(queue.remove()));
        } while (!queue.isEmpty()
                && count + queue.element().slots() <= Body.MAX_MESSAGES
                && Body.FRAMING + taken + size(queue.element()) <= maxBytes
                && !audiences.cuts(entries.get(entries.size() - 1), queue.element()));
        bytes -= taken;

        for (Body.Entry entry : entries) {
            restatedBytes -= restatedSize(entry);
        }
        if (owesReset && bytes < MAX_BYTES) {
            owesReset = false;
            addReset();
        }
        restate();
        if (!isFull()) { // the messages that wait for the disk can fill it alone
            notifyAll();
        }
        return new Body(entries, count);
    }

    /** Refuses further messages. The queued ones can still be removed. */
    synchronized void stop(String reason) {
        stopped = reason;
        notifyAll();
    }
}
