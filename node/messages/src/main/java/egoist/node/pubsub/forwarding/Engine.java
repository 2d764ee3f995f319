package egoist.node.pubsub.forwarding;

import egoist.node.NodeSettings;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageCounters;
import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.TokenBucket;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.MessageSettings;
import egoist.node.transport.MessageLinks;
import egoist.node.view.NodeProblem;
import egoist.protocol.NodePeer;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.NeighbourSet;
import egoist.protocol.forwarding.dissemination.Packet;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Drives the forwarding of published messages on a node: it runs the forwarding protocol ({@link Core}) under a lock,
 * and owns the connections to the neighbours. The connections' threads call the protocol directly, which saves a thread
 * switch for each chunk of data.
 *
 * <p>One background thread signs and sends the messages that local applications publish. It also fires timers and
 * tracks changes of the overlay's links. This thread exits when the node is idle, and is started again on demand. If an
 * application publishes only occasionally, its own thread signs and sends the messages, which also saves a thread
 * switch.
 *
 * <p>The node's separate thread for choosing and maintaining links never takes the lock. It only supplies snapshots of
 * the links.
 *
 * <p>Each signed message includes the node's <em>incarnation</em>, a number that grows with each start of the node,
 * even if the clock was set back. Other nodes refuse new messages from an incarnation that is lower than one they know.
 * A node with an empty data directory does not know its previous incarnation, so it signs nothing until it has heard
 * from the overlay. After a restore from a backup, for example, a node may learn that others know a higher incarnation
 * than its current one. The node then restarts itself once, so that its messages are accepted again.
 */
public final class Engine implements Lanes.Owner {
    private static final long MAINTAIN_MICROS = 200_000;
    private static final long IDLE_CHECK_MICROS = 1_000_000;
    /**
     * After a pause of this length, a publishing thread signs its message itself. At a higher rate, signing would slow
     * that thread down.
     */
    private static final long QUIET_MICROS = 5_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final MessageSettings settings;
    private final boolean lowered;
    private final MessageLinks links;
    private final NodeThreads threads;
    private final Consumer<Consumer<NodePeer>> onPeerThread;
    private final SigningQueue queue;
    private final LongSupplier incarnation;
    private final LinkWatch watch;
    private final OwnProfile profile;
    private final Lanes lanes;
    private final Core.Parts parts;
    private final Ingress.Shared ingress;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition viewed = lock.newCondition();
    private final AtomicBoolean running = new AtomicBoolean();
    private final AtomicBoolean asking = new AtomicBoolean();
    private final AtomicReference<LinkWatch.@Nullable View> nextView = new AtomicReference<>();
    private volatile @Nullable Thread thread;
    private volatile boolean closed;

    /** The thread between {@link #beforeMessage} and {@link #afterMessage} that expects to send its message itself. */
    private final AtomicReference<@Nullable Thread> quietPublisher = new AtomicReference<>();
    /** The neighbours that the core knows; null before the first message. */
    private volatile @Nullable NeighbourSet neighbours;

    // Used only by the peer's thread.
    private long idleCheckMicros;

    // Guarded by the lock.
    private @Nullable Core core;
    /** Whether the core has a snapshot of the links from since the thread started. */
    private boolean current;

    private long timerMicros = NEVER;

    /** What was to be confirmed before the core existed. */
    private long custodySince = NEVER;

    private long custodyEnd;
    private final BatchPace pace = new BatchPace();

    /** Held from the removal of a batch from the queue to its publication. It is taken before the other lock. */
    private final ReentrantLock signing = new ReentrantLock();

    // Guarded by signing.
    private Signer.@Nullable Cut unsigned;
    private long batchMicros;

    private volatile long signedMicros;

    // Used only by the engine's thread.
    private long maintainMicros;

    /**
     * Creates an engine without starting anything.
     *
     * @param settings the node's settings for messages, with limits that fit the heap
     * @param onPeerThread runs an action on the peer's thread, without waiting for it
     */
    public Engine(
            NodeSettings node,
            MessageSettings settings,
            MessageLinks links,
            NodeThreads threads,
            Consumer<Consumer<NodePeer>> onPeerThread,
            SigningQueue queue,
            LongSupplier incarnation,
            Outcomes outcomes,
            MessageCounters counters) {
        this.settings = settings;
        this.lowered = !settings.equals(node.messages());
        this.links = links;
        this.threads = threads;
        this.onPeerThread = onPeerThread;
        this.queue = queue;
        this.incarnation = incarnation;
        queue.onReady(this::ready);
        this.watch = new LinkWatch(links, settings.forwarding().needsOverlay());
        Uplink uplink = new Uplink(this::uplinkBytesPerSecond, links.clock()::nanos);
        this.lanes = new Lanes(
                new Lanes.Context(links, threads, counters, uplink),
                node.limits().silence(),
                this);
        this.profile = new OwnProfile(links, !settings.declinesToRelay(), lanes::uplinkBitsPerSecond);
        this.parts = new Core.Parts(
                lanes, outcomes, new Receipts(), new Signer(node.credentials().identity(), node.overlay()));
        double bytesPerSecond = (double) settings.totalBitsPerSecond() / Byte.SIZE;
        this.ingress = new Ingress.Shared(
                links,
                new FrameDecoder(node.overlay(), settings.retention().toMillis(), counters),
                new TokenBucket(bytesPerSecond, bytesPerSecond, links.clock()::nanos),
                new TokenBucket(BatchPace.CHECKS_PER_SECOND, BatchPace.CHECKS_PER_SECOND, links.clock()::nanos),
                this::receive,
                outcomes,
                source -> call(ready -> ready.ignored(source)));
    }

    private long uplinkBytesPerSecond() {
        long set = settings.uplinkBitsPerSecond();
        long emulated = links.emulatedUplinkBitsPerSecond();
        return (set > 0 && emulated > 0 ? Math.min(set, emulated) : Math.max(set, emulated)) / Byte.SIZE;
    }

    /** Announces the topics and publishers of some rules, and receives those topics. Null stands for rules that are not known yet. */
    public void want(@Nullable TopicRules rules) {
        Interest interest = (rules == null
                        ? Interest.NONE
                        : Interest.of(rules.sources().keySet()))
                .under(settings.forwarding(), !settings.declinesToRelay());
        profile.want(rules == null ? new Acceptance(interest, List.of()) : Acceptance.of(interest, rules));
        call(ready -> ready.want(profile.interest()));
    }

    public Lanes lanes() {
        return lanes;
    }

    public Receipts receipts() {
        return parts.receipts();
    }

    /** Returns the confirmation of a range of messages, and asks the neighbours for it. */
    public CompletableFuture<Boolean> confirmation(long since, long count) {
        requireCustody(Math.min(since, count - 1), count);

        CompletableFuture<Boolean> confirmation = receipts().confirmation(since, count);
        call(Core::updateReceipts);
        return confirmation;
    }

    /** Like {@link #confirmation}, but the messages before {@code foreignSince} need none if no member wants them. */
    public CompletableFuture<Boolean> lastConfirmation(long since, long foreignSince, long count) {
        if (foreignSince < count) {
            requireCustody(foreignSince, count);
        }
        CompletableFuture<Boolean> confirmation = receipts().confirmation(since, count);
        call(Core::waiveCustody);
        return confirmation;
    }

    /** Makes a neighbour keep a range of messages even if no member wants them, and no earlier ones for that reason. */
    private void requireCustody(long since, long end) {
        lock.lock();
        try {
            custodySince = Math.min(custodySince, since);
            custodyEnd = Math.max(custodyEnd, end);
            call(ready -> ready.requireCustody(since, end));
        } finally {
            lock.unlock();
        }
    }

    /** Returns a statistic of the core, or 0 if there have been no messages. */
    public long read(ToLongFunction<Core> figure) {
        lock.lock();
        try {
            return core == null ? 0 : figure.applyAsLong(core);
        } finally {
            lock.unlock();
        }
    }

    private void receive(GlobalId neighbour, Packet packet) {
        call(ready -> {
            ready.receive(neighbour, packet);
            if (packet instanceof Packet.Piece piece) {
                pace.heard(piece.batch(), ready.nowMicros());
            } else if (packet instanceof Packet.Marker marker) {
                pace.heard(marker.batch(), ready.nowMicros());
            }
        });
    }

    private void call(Consumer<Core> input) {
        lock.lock();
        try {
            if (core != null && !closed) {
                input.accept(core);
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Channel.Receiver connected(GlobalId neighbour) throws InterruptedException {
        lock.lock();
        try {
            // Without a snapshot of the links, the first chunks would not be forwarded.
            while (!current && !closed) {
                wake();
                boolean unused = viewed.await(MAINTAIN_MICROS, TimeUnit.MICROSECONDS);
            }
        } finally {
            lock.unlock();
        }
        return new Ingress(neighbour, lanes.inFlight(neighbour), ingress);
    }

    @Override
    public void writable(GlobalId neighbour) {
        call(ready -> {
            ready.writable(neighbour);
            pace.congested(ready.nowMicros());
        });
    }

    /** Starts the engine's thread unless it runs. */
    public void start() {
        if (!closed && !running.get() && running.compareAndSet(false, true) && !threads.begin("messages", this::run)) {
            running.set(false);
        }
    }

    /**
     * Restarts the thread if the node has gained a neighbour since it ended. That neighbour may have been cut off, and
     * learns only from notices what it has missed. Must be called on the peer's thread.
     */
    public void checkForNewNeighbours() {
        NeighbourSet known = neighbours;
        if (known == null || running.get() || links.clock().micros() < idleCheckMicros) {
            return;
        }
        idleCheckMicros = links.clock().micros() + IDLE_CHECK_MICROS;
        onPeerThread.accept(peer -> {
            if (!Arrays.stream(watch.snapshot(peer).neighbours().ids()).allMatch(known::contains)) {
                start();
            }
        });
    }

    private void ready() {
        if (!Thread.currentThread().equals(quietPublisher.get())) {
            wake();
        }
    }

    private void wake() {
        start();
        LockSupport.unpark(thread);
    }

    private void setTimer(long atMicros) {
        boolean earlier = atMicros < timerMicros;
        timerMicros = atMicros;
        if (earlier && !Thread.currentThread().equals(thread)) {
            wake();
        }
    }

    private void run() {
        thread = Thread.currentThread();
        nextView.set(null); // the previous thread may have left one, which is outdated
        maintainMicros = 0;
        while (!closed) {
            long dueMicros;
            try {
                dueMicros = round();
            } catch (RuntimeException | Error e) {
                links.warn(
                        "",
                        "messages-failed",
                        e + " at "
                                + Arrays.stream(e.getStackTrace())
                                        .findFirst()
                                        .map(String::valueOf)
                                        .orElse("?"));
                dueMicros = links.clock().micros() + MAINTAIN_MICROS;
            }
            if (dueMicros == NEVER) {
                running.set(false);
                // A message or connection that came just before found the thread still running.
                if (isUnused() || !running.compareAndSet(false, true)) {
                    return;
                }
                maintainMicros = 0;
            } else {
                LockSupport.parkNanos(
                        TimeUnit.MICROSECONDS.toNanos(dueMicros - links.clock().micros()));
            }
        }
    }

    private boolean isUnused() {
        return queue.isEmpty() && lanes.isEmpty();
    }

    /** Does all that is due. Returns the time of the next round, or {@link #NEVER} if the thread may end. */
    private long round() {
        long now = links.clock().micros();
        if (now >= maintainMicros) {
            maintainMicros = now + MAINTAIN_MICROS;
            profile.announce();
            requestView();
            lanes.maintain();
        }
        signing.lock();
        try {
            return signAndExpire(now);
        } finally {
            signing.unlock();
        }
    }

    private void cutNext(long now) {
        if (unsigned == null && (now >= batchMicros || queue.fillsBatch())) {
            Body body = queue.poll(BatchPace.maxBytes(settings.sourceBitsPerSecond()));
            unsigned = body == null ? null : Signer.cut(body); // hashes up to 4 MB, so not under the lock
        }
    }

    /** Must precede a message, and be followed by {@link #afterMessage} on the same thread. */
    public void beforeMessage() {
        if (links.clock().micros() - signedMicros >= QUIET_MICROS) {
            quietPublisher.compareAndSet(null, Thread.currentThread());
        }
    }

    /** Sends a small message on its publisher's thread if the engine is idle, which saves waking the engine's thread. */
    public void afterMessage() {
        if (Thread.currentThread().equals(quietPublisher.get())) {
            quietPublisher.set(null);
            if (!sendNow(links.clock().micros()) || !queue.isEmpty()) {
                wake();
            }
        }
    }

    private boolean sendNow(long now) {
        if (!signing.tryLock()) {
            return false;
        }
        try {
            if (unsigned == null && !queue.fillsBatch() && lock.tryLock()) {
                try {
                    if (core != null && current && !closed) {
                        cutNext(now);
                        publish(core, now);
                    }
                } finally {
                    lock.unlock();
                }
            }
            return unsigned == null;
        } finally {
            signing.unlock();
        }
    }

    private long signAndExpire(long now) {
        cutNext(now);
        lock.lock();
        try {
            Core ready = applyView();
            if (ready == null) {
                if (core == null && !links.knowsIncarnation()) {
                    queue.stalled();
                }
                return maintainMicros;
            }
            long publishMicros = publish(ready, now);
            if (now >= timerMicros) {
                timerMicros = NEVER;
                ready.expire();
            }
            if (timerMicros == NEVER && unsigned == null && isUnused()) {
                current = false;
                return NEVER;
            }
            return Math.min(maintainMicros, Math.min(timerMicros, publishMicros));
        } finally {
            lock.unlock();
        }
    }

    private void requestView() {
        if (asking.compareAndSet(false, true)) {
            onPeerThread.accept(peer -> {
                asking.set(false);
                nextView.set(watch.snapshot(peer));
                LockSupport.unpark(thread);
            });
        }
    }

    /** Gives the core the latest snapshot of the links. Returns the core, or null while it has none. */
    private @Nullable Core applyView() {
        LinkWatch.View view = nextView.getAndSet(null);
        if (view != null && (core != null || view.neighbours().ids().length > 0 || links.knowsIncarnation())) {
            if (core == null) {
                core = new Core(settings, links, parts, view, incarnation.getAsLong(), this::setTimer);
                core.requireCustody(custodySince, custodyEnd);
                core.want(profile.interest());
                if (lowered) {
                    links.problems(
                            "message-memory",
                            List.of(NodeProblem.warning(NodeProblem.Cause.RESOURCES, HeapShare.warning(settings))));
                }
            } else {
                core.follow(view);
            }
            neighbours = view.neighbours();
            queue.follow(view.profiles());
            current = true;
            viewed.signalAll();
        }
        return current ? core : null;
    }

    /** Publishes the next batch if the rate allows it. Returns when to try again. */
    private long publish(Core ready, long now) {
        Signer.Cut cut = unsigned;
        if (cut != null) {
            long delay = ready.publishDelayMicros(cut);
            if (delay > 0) {
                if (ready.waitsForNeighbours(cut)) {
                    queue.stalled();
                }
                return now + delay;
            }
            unsigned = null;
            signedMicros = now;
            batchMicros = pace.signed(cut.count(), now);

            ready.publish(cut);
        }
        return queue.fillsBatch() ? now : queue.isEmpty() ? NEVER : batchMicros;
    }

    public void close() {
        closed = true;
        lanes.close();
        parts.receipts().stop();
        LockSupport.unpark(thread);
    }
}
