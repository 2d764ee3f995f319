package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.store.Contents;
import egoist.node.pubsub.store.OutdatedRows;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.wire.DurableWire;
import egoist.node.wire.DurableWire.Page;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The receiving side of publish-subscribe messaging on a node. It opens subscriptions, applies changes to the
 * configured list of accepted topics, and restores received messages from the database at startup. It also creates the
 * components that process incoming messages, and its lock guards their state. Thread-safe.
 */
final class Deliveries {

    /** The interval for saving the positions in logs on which no session's queue depends. */
    private static final int POSITION_SECONDS = 60;

    final SourceStreams streams;
    private final Subscriptions subscriptions;
    private final StoredSessions sessions;
    private final TopicContext context;
    private final MessageClock clock;
    private final Publisher publisher;

    private final Positions positions;
    private final Checkpoints checkpoints;
    private final HeldWills wills;
    private final Intake intake;
    private final Recovery recovery;

    /** The calls for the publisher, whose lock comes before this one. */
    private List<Consumer<Publisher>> calls = new ArrayList<>();

    private long seconds;

    Deliveries(
            StoredSessions sessions, RetainedStore store, TopicContext context, Publisher publisher, int maxSources) {
        this.sessions = sessions;
        this.subscriptions = sessions.subscriptions;
        this.clock = sessions.clock;
        this.context = context;
        this.publisher = publisher;

        this.positions =
                new Positions(clock, context, (ask, forEnd) -> recovery().ask(ask, forEnd));
        this.checkpoints = new Checkpoints(this, sessions, positions, store, context.self());
        this.wills = new HeldWills(checkpoints::add, sessions.store.outdated, clock);
        this.intake = new Intake(subscriptions, store, wills, context, clock, this::offerReplacement);
        this.recovery = new Recovery(intake, positions, wills, sessions, context, checkpoints, call -> calls.add(call));
        this.streams = new SourceStreams(recovery, context, this::change, publisher::isAnnounced, maxSources);
        positions.start(context.self(), 0);
    }

    private Recovery recovery() {
        return recovery;
    }

    private void offerReplacement(Delivery message) {
        if (publisher.isAnnounced()) {
            calls.add(own -> own.yieldTo(message));
        }
    }

    /** Makes a change under the lock, stores what that needs, and then calls the publisher. */
    private void change(Runnable change) {
        List<Consumer<Publisher>> due = List.of();
        synchronized (this) {
            change.run();
            checkpoints.writeUrgent();
            if (!calls.isEmpty()) {
                due = calls;
                calls = new ArrayList<>();
            }
        }
        due.forEach(call -> call.accept(publisher));
    }

    /**
     * Restores what an earlier run has received. If the store was not readable at first, the node has been running without it.
     *
     * @param own this node's retained messages
     */
    synchronized void load(Contents contents, Collection<Body.Entry> own) {
        Set<String> unsaved = intake.store.beginLoading();
        contents.retained.stream().filter(item -> !item.getSource().isEmpty()).forEach(item -> intake.restore(item));
        streams.restoreOwn(own);
        List<Delivery> gaps = contents.lostOwnRetained.stream()
                .flatMap(item -> intake.store.showAsGap(item.getTopic(), context.self()).stream())
                .toList();
        contents.outdatedRetained.stream()
                .filter(item -> !item.getSource().isEmpty())
                .forEach(item -> intake.store.restoreOutdated(Items.delivery(item, Items.origin(item))));
        intake.store.loadedExcept(unsaved);
        contents.wills.stream()
                .filter(will -> !will.getValue().getMessage().getSource().isEmpty())
                .forEach(will -> wills.restore(will.getKey(), will.getValue()));
        recovery.history.load(contents, checkpoints.loadClock(contents));
        boolean hasWitnesses = recovery.runs.load(contents);
        if (sessions.store.outdated.hasInherited(OutdatedRows.Kind.OWN_RETAINED)) {
            recovery.runs.missedChanges(context.incarnation());
        }
        recovery.known.load(contents);
        subscriptions.run(() -> {
            sessions.load(contents, this::add);
            sessions.hold(hasWitnesses);
        });
        subscriptions.endRestoring();
        subscriptions.add(gaps);
        positions.restore(contents.positions, context.self(), contents.tail);
        if (!rules().all().isEmpty()) {
            intake.follow(rules().setting());
            warnOfUncovered(recovery.history.ofPreviousRun());
            recovery.want();
        }
        List<StoredSession> incomplete = subscriptions.get(sessions::reportIncomplete);
        checkpoints.writeUrgent();
        subscriptions.run(() -> incomplete.forEach(session -> session.queue.noteCompleteness()));
    }

    RuleIndex rules() {
        return intake.rules();
    }

    void follow(TopicRules next) {
        change(() -> {
            RuleIndex before = recovery.history.latest();
            if (!recovery.history.begin(next)) {
                return;
            }
            if (!intake.servesClients() && sessions.all().stream().anyMatch(StoredSession::isMqtt)) {
                intake.serveClients(); // their listener may start later, or not at all
            }
            if (next.equals(rules().setting())) { // the run begins without rules
                warnOfUncovered(before);
                return;
            }

            intake.follow(next);
            warnOfUncovered(before);
            if (rules().all().isEmpty()) { // nothing will keep the positions up to date
                streams.clear();
                positions.clear(context.self());
            }
            recovery.want();
            recovery.recoverOwn();
            recovery.lags.poll(context.members()); // so that even the first status of a run is right
        });
    }

    /** Delivers this node's own messages to its MQTT clients from now on, also those that no rule accepts. */
    void serveClients() {
        change(() -> {
            if (!intake.servesClients()) {
                intake.serveClients();
            }
            recovery.recoverOwn();
        });
    }

    /** Returns whether this node may deliver its own messages on a topic. */
    boolean isLocal(String topic) {
        return rules().overlaps(topic) || (intake.servesClients() && subscriptions.hasClient(topic));
    }

    /**
     * Warns of sessions whose filters the rules no longer cover, because they would otherwise lose messages unnoticed.
     * A store of version 2 knows no earlier rules.
     */
    private void warnOfUncovered(RuleIndex before) {
        List<String> names = subscriptions.get(() -> sessions.reportUncovered(
                filter -> before.equals(RuleIndex.NONE) ? !rules().overlaps(filter) : rules().narrows(before, filter)));
        if (!names.isEmpty()) {
            String text = "'topics' no longer covers all of a filter of " + names.size() + " stored sessions, such as "
                    + names.get(0) + "; they get a gap in place of those messages";
            calls.add(unused -> context.warn("session", text));
        }
    }

    /**
     * Opens a subscription.
     *
     * @param needsRules whether its filters must overlap a rule, now and later
     */
    SubscriptionFeed subscribe(List<String> filters, CatchUp catchUp, boolean needsRules) {
        Reader reader = subscriptions.open(this::add, needsRules);
        try {
            add(reader, filters.stream().distinct().toList(), catchUp);
        } catch (RuntimeException e) {
            reader.close();
            throw e;
        }
        return reader;
    }

    /** Opens or creates a persistent session. */
    synchronized StoredSession session(String name) {
        if (!sessions.store.awaited().isEmpty()) { // the file may hold a session with this name
            throw new IllegalStateException(sessions.store.awaited());
        }
        boolean first = subscriptions.get(sessions::isEmpty);
        StoredSession session = subscriptions.get(() -> sessions.attach(name, this::add));
        if (first) {
            positions.unsaved();
        }
        checkpoints.write(true);
        return session;
    }

    private synchronized void add(Reader reader, List<String> filters, CatchUp catchUp) {
        for (String filter : filters) {
            if (!rules().overlaps(TopicRules.checkFilter(filter)) && reader.needsRules) {
                throw new IllegalArgumentException(rules().setting().unlisted(filter));
            }
        }
        RetainedStore store = intake.store;
        ReplayedItems earlier = switch (catchUp) {
            case NONE -> ReplayedItems.NONE;
            case RETAINED -> new ReplayedItems(store.matching(filters), Long.MAX_VALUE);
            case RECENT -> ReplayedItems.of(filters, reader.filters(), store.matching(filters), subscriptions.recent());
        };
        List<Delivery> allowed =
                earlier.items().stream().filter(intake.acceptance()).toList();
        if (reader.session != null) {
            checkpoints.write(true); // so that the next run fetches nothing earlier for the new filter
        }
        subscriptions.bind(reader, filters, catchUp, new ReplayedItems(allowed, earlier.since()));
        checkpoints.writeUrgent();
    }

    /** Must be called once a second. */
    void poll() {
        change(() -> {
            streams.poll();
            intake.store.expire(clock);
            intake.store.pollOutdated();
            if (clock.isUnsaved()) {
                checkpoints.saveClock();
            }
            if (!rules().all().isEmpty()) {
                recovery.poll();
            } else if (intake.servesClients()) {
                recovery.recoverOwn();
            }
            recovery.pollHold();
            if (recovery.history.hasBegun()) {
                recovery.backlogs.poll();
            }
            subscriptions.run(sessions::poll);
            boolean saves = checkpoints.pollBacklogs();
            checkpoints.write(++seconds % POSITION_SECONDS == 0 || saves || positions.takeUrgent());
        });
    }

    /** Writes all that has changed, for the last time. */
    synchronized void end() {
        checkpoints.end();
    }

    /** Adds what the asker of a page needs to find out whether either store is older than its last run. */
    synchronized void addRuns(GlobalId asker, Page.Builder page) {
        page.setRuns(recovery.tell(asker)).setRestored(restored());
        if (page.hasOpening()) {
            recovery.runs.doubtable().ifPresent(page.getOpeningBuilder()::setStoredRuns);
        }
    }

    /** Returns {@link Page#getRestored}. */
    synchronized long restored() {
        return recovery.runs.restored();
    }

    synchronized List<SourceLag> lags() {
        return rules().all().isEmpty() ? List.of() : recovery.lags.current();
    }

    synchronized long retainedStamp(String topic) {
        return intake.store.stamp(topic);
    }

    synchronized int retainedMessages() {
        return intake.store.size();
    }

    /** Returns the time of a new will of this node, which is at least {@code millis} and supersedes all known ones. */
    synchronized long claimWill(long key, String topic, long millis) {
        return wills.claim(context.self(), key, topic, millis);
    }

    synchronized boolean isSuperseded(DurableWire.Testament own) {
        return wills.isSuperseded(context.self(), own);
    }
}
