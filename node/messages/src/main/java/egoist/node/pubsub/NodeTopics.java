package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.NodeSettings;
import egoist.node.driver.PacketObserver;
import egoist.node.files.SetupLock;
import egoist.node.pubsub.forwarding.Core;
import egoist.node.pubsub.forwarding.DirectLinks;
import egoist.node.pubsub.forwarding.Engine;
import egoist.node.pubsub.forwarding.HeapShare;
import egoist.node.pubsub.forwarding.Outcomes;
import egoist.node.pubsub.message.Boot;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.message.MessageCounters;
import egoist.node.pubsub.message.Will;
import egoist.node.pubsub.store.Store;
import egoist.node.pubsub.store.StoreHolder;
import egoist.node.pubsub.store.StoreThread;
import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.WallClock;
import egoist.node.stream.rule.SourceNames;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.Connectivity;
import egoist.node.topic.MessageEvent;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.MessageTraffic;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.Subscription;
import egoist.node.topic.Topics;
import egoist.node.transport.MessageLinks;
import egoist.node.view.Member;
import egoist.protocol.NodePeer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The entry point to publish-subscribe messaging on a running node, for the Java API and for the node's HTTP and MQTT
 * servers. It implements {@link Topics} by connecting the node's subscriptions and message database to the layer that
 * forwards messages between nodes. Thread-safe.
 */
public final class NodeTopics implements Topics, SourceLag.Reporter, AutoCloseable {
    /** The start of the names of MQTT sessions. */
    public static final String MQTT_SESSIONS = StoredSessions.MQTT;

    private static final long POLL_MILLIS = 1000;
    private static final Pattern SESSION_NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private final MessageCounters counters = new MessageCounters();
    final TopicState state;
    private final StoreThread storeThread;
    private final Subscriptions subscriptions;
    private final Deliveries deliveries;
    private final Outcomes outcomes;
    private final SourceNames names;
    private final MessageLinks links;
    private final NodeTopicContext context;

    private final Engine engine;
    private final Handover handover;
    private final ConnectivityWatch connectivity;

    private final NodeThreads.Standing poller;
    private final boolean member;
    private final Path dataDirectory;
    private volatile boolean setUp;
    private volatile boolean polls;
    private volatile boolean linked;
    private volatile Runnable beforeClose = () -> {};

    /**
     * Creates the component without starting anything.
     *
     * @param onPeerThread runs an action on the peer's thread, without waiting for it
     */
    public NodeTopics(
            NodeSettings settings,
            StoreLimits store,
            MessageLinks links,
            NodeThreads threads,
            Consumer<Consumer<NodePeer>> onPeerThread,
            List<PacketObserver> observers,
            SourceNames names,
            Supplier<List<Member>> members) {
        MessageSettings fitted =
                HeapShare.fit(settings.messages(), Runtime.getRuntime().maxMemory());
        this.poller = threads.standing("topics", this::poll);
        this.names = names;
        this.links = links;
        this.dataDirectory = settings.dataDirectory();
        this.setUp = !SetupLock.isHeld(dataDirectory);
        WallClock clock = links.clock();
        this.context = new NodeTopicContext(links, names, members, this::direct, this::connectivity);
        this.storeThread =
                new StoreThread(settings.dataDirectory(), store.bytes() > 0, settings.overlay(), links, threads);
        this.state = new TopicState(
                new TopicState.Limits(fitted, store, settings.limits().members()),
                context,
                new MessageClock(clock.micros() / 1000, clock::wallMillis, clock::nanos, Boot.current()),
                storeThread.store,
                counters);
        this.subscriptions = state.subscriptions;
        this.deliveries = state.deliveries;
        this.outcomes = new Outcomes(links, deliveries.streams, counters, observers);
        this.engine = new Engine(
                settings,
                fitted,
                links,
                threads,
                onPeerThread,
                state.queue,
                context::finalIncarnation,
                outcomes,
                counters);
        this.handover = new Handover(settings, links, engine, state.queue, state.publishing);
        this.member = settings.role() != NodeSettings.Role.BOOTSTRAP;
        this.connectivity = new ConnectivityWatch(text -> links.warn("", "message-listener", text));
        if (!member) {
            state.stop("a bootstrap node has no links, so it carries no messages; use a member");
        } else {
            links.accept(engine.lanes()::accepted);
            engine.want(null);
        }
    }

    private DirectLinks direct() {
        return engine.lanes();
    }

    @Override
    public long publish(String topic, byte[] payload) throws InterruptedException {
        return accept(new Draft(topic, ByteString.copyFrom(payload))).number();
    }

    @Override
    public boolean publish(String topic, byte[] payload, Duration timeout) throws InterruptedException {
        return submit(new Draft(topic, ByteString.copyFrom(payload)), timeout) != null;
    }

    @Override
    public long retain(String topic, byte[] payload) throws InterruptedException {
        return accept(new Draft(topic, ByteString.copyFrom(payload)).retained(true))
                .number();
    }

    @Override
    public boolean retain(String topic, byte[] payload, Duration timeout) throws InterruptedException {
        return submit(new Draft(topic, ByteString.copyFrom(payload)).retained(true), timeout) != null;
    }

    @Override
    public CompletableFuture<Void> publishDurably(String topic, byte[] payload, boolean retain, @Nullable String key)
            throws InterruptedException {
        Draft draft = new Draft(topic, ByteString.copyFrom(payload));
        return accept(draft.durable(true).retained(retain).attempt(key))
                .stored()
                .copy();
    }

    /**
     * Publishes a message, or returns null on a timeout. The future completes when a durable message is stored, on the
     * store's thread, and at once for another one. If it fails with an {@link java.io.IOException}, nobody gets the message.
     */
    public @Nullable CompletableFuture<Void> submit(Draft draft, Duration timeout) throws InterruptedException {
        Publishing.Accepted accepted = add(draft, TimeUnit.NANOSECONDS.convert(timeout));
        return accepted == null ? null : accepted.stored();
    }

    private Publishing.Accepted accept(Draft draft) throws InterruptedException {
        return Objects.requireNonNull(add(draft, Long.MAX_VALUE));
    }

    /** Throws an {@link IllegalStateException} while the command that has started this node may still discard its store. */
    public void requireSetUp() {
        if (!setUp) {
            synchronized (this) { // two probes in one process would see each other's lock
                if (SetupLock.isHeld(dataDirectory)) {
                    throw new IllegalStateException(
                            "the node takes no messages or sessions until 'join' or 'invite' has finished; try again shortly");
                }
                setUp = true;
            }
        }
    }

    private Publishing.@Nullable Accepted add(Draft draft, long timeoutNanos) throws InterruptedException {
        requireSetUp();
        Publishing.Accepted accepted;
        if (!draft.durable) { // a durable message is not ready to be sent when its publisher returns
            engine.beforeMessage();
        }
        try {
            accepted = state.publishing.publish(draft, timeoutNanos);
        } finally {
            engine.afterMessage();
        }
        if (accepted != null) {
            List<RuleIndex.Rule> matching = deliveries.rules().matching(draft.topic);
            matching.forEach(rule -> rule.published().increment());
            if (matching.isEmpty()) {
                counters.publishedUnlisted(draft.topic);
            }
            if (draft.retained || draft.durable) {
                startPolling();
            }
            handover.accepted(!draft.durable, !matching.isEmpty());
        }
        engine.start(); // in case no thread could be created for an earlier message
        return accepted;
    }

    /** Waits until this node's subscribers have all that it has published so far. */
    public void awaitRelease() throws InterruptedException {
        CountDownLatch released = new CountDownLatch(1);
        var unused = state.publishing.settled().thenRun(released::countDown);
        released.await();
    }

    /** Returns whether the node has durable messages and persistent sessions. */
    public boolean stores() {
        return state.store.isEnabled();
    }

    /** Returns whether the stored sessions are still to be read, because the disk has failed since the start. */
    public boolean awaitsStore() {
        return !state.store.awaited().isEmpty();
    }

    /**
     * Opens or creates a persistent session, which the caller must detach or discard.
     *
     * @throws IllegalStateException if it is in use, or no subscription can be opened
     */
    public StoredSession session(String name) {
        if (!stores()) {
            throw new IllegalArgumentException("this node has no sessions, because messages.store is false");
        }
        startPolling();
        return deliveries.session(name);
    }

    /** Returns the names of the sessions that are not in use. */
    public List<String> sessionNames(String prefix) {
        return subscriptions.get(() -> state.sessions.detached(prefix));
    }

    /** Returns whether a restart would bring back a session that has ended. */
    public boolean isEnding(String name) {
        return state.sessions.ending.containsKey(name);
    }

    /**
     * Opens a session of the HTTP and Java APIs, and gives it exactly these filters. The caller must {@linkplain
     * StoredSession#awaitSync wait for the disk}.
     */
    public StoredSession session(String name, List<String> filters, CatchUp catchUp) {
        requireSetUp();
        for (String filter : filters) {
            if (!rules().overlaps(TopicRules.checkFilter(filter))) {
                throw new IllegalArgumentException(rules().unlisted(filter));
            }
        }
        String stored = apiSession(name);
        if (!subscriptions.get(() -> state.sessions.isSavedWith(stored, filters))) {
            state.store.requireWritable();
        }
        StoredSession session = session(stored);
        session.replaceFilters(filters, catchUp);
        return session;
    }

    /** Checks the name of a session of the HTTP and Java APIs, and returns the name under which it is stored. */
    public static String apiSession(String name) {
        if (!SESSION_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "the name of a session must be 1 to 64 letters, digits, dots, hyphens or underscores");
        }
        return StoredSessions.API + name;
    }

    @Override
    public Subscription subscribe(String session, List<String> filters, CatchUp catchUp) {
        return SessionSubscription.open(session(session, filters, catchUp), state.store);
    }

    @Override
    public void endSession(String name) {
        requireSetUp();
        String stored = apiSession(name);
        if (subscriptions.get(() -> state.sessions.find(stored) != null)) {
            session(stored).discard();
        }
        if (isEnding(stored) || awaitsStore()) {
            state.store.awaitSync(Store.REQUEST_WAIT);
        }
    }

    /** Releases the items of a session of the HTTP API up to an id. Returns false if there is no such session. */
    public boolean acknowledge(String name, long storedId) {
        return subscriptions.get(() -> state.sessions.release(apiSession(name), storedId));
    }

    public StoreConsumers consumers() {
        return state.consumers;
    }

    /** Returns the message database, which a server must wait for before it confirms a change. */
    public Store store() {
        return state.store;
    }

    /** Registers a client's will. Members deliver it {@code delay} after they have declared this node failed. */
    public Will will(String clientId, Draft draft, Duration delay) {
        startPolling();
        return state.wills.register(clientId, draft, delay);
    }

    @Override
    public boolean flush(Duration timeout) throws InterruptedException {
        return handover.flush(timeout);
    }

    @Override
    public long position() {
        return state.queue.added();
    }

    @Override
    public CompletableFuture<Boolean> confirmation(long since) {
        return handover.confirmation(since);
    }

    @Override
    public Connectivity connectivity() {
        return connectivity.current();
    }

    /**
     * Returns whether this node knows other members, but has a link to none. Unlike {@link Connectivity#CUT_OFF}, this
     * also holds right after the last link has ended, and when all other members have stopped.
     */
    public boolean isUnlinked() {
        return !linked && context.knowsMembers();
    }

    @Override
    public Runnable watchConnectivity(Consumer<Connectivity> listener) {
        return connectivity.watch(listener);
    }

    @Override
    public SubscriptionFeed subscribe(String filter) {
        return subscribe(List.of(filter), CatchUp.RETAINED);
    }

    @Override
    public SubscriptionFeed subscribe(List<String> filters, CatchUp catchUp) {
        return deliveries.subscribe(filters, catchUp, true);
    }

    /** Makes the node deliver its own messages to MQTT clients, also on the topics that the rules do not list. */
    public void serveClients() {
        deliveries.serveClients();
        startPolling();
    }

    /** Opens an MQTT client's subscription without filters, which a change of the rules does not end. */
    public SubscriptionFeed open() {
        return deliveries.subscribe(List.of(), CatchUp.NONE, false);
    }

    /** Replaces the rules. A subscription ends if one of its filters matches none of their topics. */
    public synchronized void follow(TopicRules next) {
        engine.want(next); // first, so that nothing is skipped which a rule accepts
        deliveries.follow(next);
        if (!next.sources().isEmpty()) {
            startPolling();
        }
    }

    /** Returns the clock of {@link Delivery#publishedMillis}. */
    public long wallMillis() {
        return state.clock.wallMillis();
    }

    public TopicRules rules() {
        return deliveries.rules().setting();
    }

    private void startPolling() {
        if (polls) {
            return;
        }
        synchronized (poller) {
            if (!polls) {
                poller.start();
                polls = true;
            }
        }
    }

    private void poll() throws InterruptedException {
        Thread.sleep(POLL_MILLIS);
        state.poll();
        TopicProblems.report(this, links);
    }

    @Override
    public List<StoreHolder> holders() {
        return state.room.largeHolders();
    }

    @Override
    public List<SourceLag> lags() {
        return deliveries.lags();
    }

    @Override
    public MessageTraffic traffic() {
        List<List<String>> open = subscriptions.filters();
        Map<String, Long> dropped = counters.dropped();
        long throttled = engine.read(Core::throttled);
        if (throttled > 0) {
            dropped.put("source-rate", throttled);
        }
        return new MessageTraffic(
                counters.published.sum(),
                counters.publishedBytes.sum(),
                TimeUnit.NANOSECONDS.toMicros(counters.publishWaitNanos.sum()),
                counters.received.sum(),
                counters.receivedBytes.sum(),
                counters.missed.sum(),
                counters.bytesIn.sum(),
                counters.bytesOut.sum(),
                counters.chunksIn.sum(),
                counters.chunksOut.sum(),
                counters.duplicates.sum(),
                counters.requestsOut.sum(),
                engine.read(Core::storedBytes),
                dropped,
                deliveries.rules().traffic(counters.unlisted(), open),
                engine.lanes().traffic(),
                open.size(),
                deliveries.retainedMessages());
    }

    @Override
    public long uplinkBitsPerSecond() {
        return engine.lanes().uplinkBitsPerSecond();
    }

    @Override
    public Runnable watch(Consumer<MessageEvent> listener) {
        return outcomes.watch(listener);
    }

    /** Must be called when the peer has started, before the first message. */
    public void start() {
        handover.start();
        if (member && state.load()) {
            state.wills.poll(); // before a client can connect again
            startPolling();
        }
        if (state.store.hasAbandonedLog()) {
            handover.reportLoss();
        }
    }

    /** Updates the data directory. Must be called about once a second. */
    public void save() {
        handover.poll();
        names.save();
    }

    /** Must be called on the peer's thread after each input. */
    public void afterInput(Connectivity current, boolean hasLinks) {
        linked = hasLinks;
        connectivity.update(current);
        engine.checkForNewNeighbours();
    }

    /** Refuses further messages, and waits for the neighbours to receive the published ones. */
    public void leave(Duration timeout) {
        state.queue.stop("the node is leaving");
        state.publishing.saveRetained();
        if (!handover.finish(timeout) && state.publishing.logs()) {
            context.announceUnfinished();
        }
    }

    /** Sets what runs before the store closes. A server must end its clients then, or their acknowledgements would be lost. */
    public void beforeClose(Runnable action) {
        beforeClose = action;
    }

    @Override
    public void close() {
        beforeClose.run();
        state.stop("the node has stopped");
        engine.close();
        poller.end();
        storeThread.close();
        handover.close();
        names.save();
    }
}
