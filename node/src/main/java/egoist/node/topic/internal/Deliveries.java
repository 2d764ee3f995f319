package egoist.node.topic.internal;

import egoist.node.identity.GlobalId;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.internal.forwarding.Inbox;
import egoist.node.topic.internal.message.Body;
import egoist.node.topic.internal.message.DurableWire;
import egoist.node.topic.internal.message.DurableWire.Page;
import egoist.node.topic.internal.message.MessageClock;
import egoist.node.topic.internal.store.Contents;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The receiving half of a node. It takes the batches that the core has put in order, and this node's own messages, follows
 * each source's stream, and finds its gaps. Its lock guards its parts. Thread-safe.
 */
final class Deliveries implements Inbox {

    /** A position that no session's queue depends on is saved this seldom. */
    private static final int POSITION_SECONDS = 60;

    private final Subscriptions subscriptions;
    private final StoredSessions sessions;
    private final Surroundings surroundings;
    private final MessageClock clock;
    private final Publisher publisher;
    private final int maxSources;
    private final Positions positions;
    private final Checkpoints checkpoints;
    private final HeldWills wills;
    private final Intake intake;
    private final Recovery recovery;
    private final StreamLosses losses;
    private final Map<GlobalId, SourceRun> sources = new LinkedHashMap<>(16, 0.75f, true);

    /** The calls for the publisher, whose lock comes before this one. */
    private List<Consumer<Publisher>> calls = new ArrayList<>();

    private long seconds;

    Deliveries(
            StoredSessions sessions,
            RetainedStore store,
            Surroundings surroundings,
            Publisher publisher,
            int maxSources) {
        this.sessions = sessions;
        this.subscriptions = sessions.subscriptions;
        this.clock = sessions.clock;
        this.surroundings = surroundings;
        this.publisher = publisher;
        this.maxSources = maxSources;
        this.positions = new Positions(clock, (ask, forEnd) -> recovery().ask(ask, forEnd));
        this.checkpoints = new Checkpoints(this, sessions, positions, store, surroundings.self());
        this.wills = new HeldWills(checkpoints::add, clock);
        this.intake = new Intake(subscriptions, store, wills, surroundings, clock, this::offerReplacement);
        this.recovery =
                new Recovery(intake, positions, wills, sessions, surroundings, checkpoints, call -> calls.add(call));
        this.losses = new StreamLosses(intake, recovery, positions, surroundings);
        positions.start(surroundings.self(), 0);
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
        Set<String> unsaved = intake.store.takeChanges().keySet();
        contents.retained.stream().filter(item -> !item.getSource().isEmpty()).forEach(item -> intake.restore(item));
        own.forEach(entry -> intake.restore(message(ownRun(), entry, clock.wallMillis())));
        intake.store.loadedExcept(unsaved);
        contents.wills.stream()
                .filter(will -> !will.getValue().getMessage().getSource().isEmpty())
                .forEach(will -> wills.restore(will.getKey(), will.getValue()));
        recovery.history.load(contents, checkpoints.loadClock(contents));
        boolean hasWitnesses = recovery.runs.load(contents);
        if (recovery.runs.restored() != 0) {
            recovery.announceRestored();
        }
        subscriptions.run(() -> {
            sessions.load(contents, this::add);
            sessions.hold(hasWitnesses);
        });
        subscriptions.endRestoring();
        positions.restore(contents.positions, surroundings.self(), contents.tail);
        if (!rules().all().isEmpty()) {
            intake.follow(rules().setting());
            warnOfUncovered(recovery.history.ofPreviousRun());
            recovery.want();
        }
        List<StoredSession> incomplete = subscriptions.get(sessions::reportIncomplete);
        checkpoints.writeUrgent();
        subscriptions.run(() -> incomplete.forEach(session -> session.setIncomplete(false)));
    }

    RuleIndex rules() {
        return intake.rules();
    }

    void follow(TopicRules next) {
        change(() -> {
            RuleIndex before = recovery.history.hasBegun() ? rules() : recovery.history.ofPreviousRun();
            if (!recovery.history.begin(next)) {
                return;
            }
            if (next.equals(rules().setting())) { // the run begins without rules
                warnOfUncovered(before);
                return;
            }

            intake.follow(next);
            warnOfUncovered(before);
            if (rules().all().isEmpty()) { // nothing will keep the positions up to date
                sources.clear();
                positions.clear(surroundings.self());
            }
            recovery.want();
            recovery.recoverOwn();
        });
    }

    /** A session outlasts its rule, and would otherwise lose messages unnoticed. A store of version 2 knows no earlier rules. */
    private void warnOfUncovered(RuleIndex before) {
        List<String> names = subscriptions.get(() -> sessions.reportUncovered(
                filter -> before.equals(RuleIndex.NONE) ? !rules().overlaps(filter) : rules().narrows(before, filter)));
        if (!names.isEmpty()) {
            String text = "'topics' no longer covers all of a filter of " + names.size() + " stored sessions, such as "
                    + names.get(0) + "; they get a gap in place of those messages";
            calls.add(unused -> surroundings.warn("session", text));
        }
    }

    /**
     * Opens a subscription.
     *
     * @param needsRules whether its filters must overlap a rule, now and later
     */
    Feed subscribe(List<String> filters, CatchUp catchUp, boolean needsRules) {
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
        Backlog earlier = switch (catchUp) {
            case NONE -> Backlog.NONE;
            case RETAINED -> new Backlog(store.matching(filters), Long.MAX_VALUE);
            case RECENT -> Backlog.of(filters, reader.filters(), store.matching(filters), subscriptions.recent());
        };
        List<Delivery> allowed =
                earlier.items().stream().filter(intake.acceptance()).toList();
        if (reader.session != null) {
            checkpoints.write(true); // so that the next run fetches nothing earlier for the new filter
        }
        subscriptions.bind(reader, filters, catchUp, new Backlog(allowed, earlier.since()));
        checkpoints.writeUrgent();
    }

    @Override
    public boolean isIdle() {
        return rules().all().isEmpty() && !publisher.isAnnounced();
    }

    /** Returns the state of a source's latest incarnation, which is at least the given one. */
    private SourceRun source(GlobalId id, long incarnation) {
        SourceRun source = sources.get(id);
        if (source == null || source.origin.incarnation() < incarnation) {
            boolean own = id.equals(surroundings.self());
            losses.report();
            if (source != null) {
                losses.endDoubt(source, true);
            }
            if (!own) {
                recovery.missed(id);
            }
            source = new SourceRun(new Origin(id, id.toString(), id.toString(), incarnation), surroundings);
            sources.put(id, source);
            if (sources.size() > maxSources) {
                sources.remove(sources.keySet().iterator().next());
            }
        }
        if (!rules().all().isEmpty()) {
            source.resolve(clock.steadyNanos());
        }
        return source;
    }

    private SourceRun ownRun() {
        return source(surroundings.self(), surroundings.incarnation());
    }

    private Delivery message(SourceRun source, Body.Entry entry, long publishedMillis) {
        return Delivery.ofMessage(
                source.origin, entry, entry.isMarked() ? entry.mark().getMillis() : publishedMillis);
    }

    /** Delivers messages that this node has just published. They share a checkpoint. */
    void deliverOwn(List<Body.Entry> entries) {
        if (!entries.isEmpty() && !rules().all().isEmpty()) {
            change(() -> {
                SourceRun own = ownRun();
                long now = clock.wallMillis();
                List<Delivery> live = new ArrayList<>(entries.size());
                for (Body.Entry entry : entries) {
                    published(own, entry, now, live);
                }
                subscriptions.add(live);
            });
        }
    }

    void deliverOwn(Page page) {
        change(() -> recovery.receive(ownRun(), page, 0));
    }

    /** Takes all retained messages of this node. */
    void restateOwn(Collection<Body.Entry> entries) {
        change(() -> {
            SourceRun own = ownRun();
            intake.retained.begin(surroundings.self(), Set.of());
            entries.forEach(
                    entry -> intake.restated(own, message(own, entry.as(Body.Kind.RESTATED), clock.wallMillis())));
            intake.retained.end(surroundings.self());
            intake.takeOutdated();
        });
    }

    @Override
    public void deliver(GlobalId id, long incarnation, long first, Body body, long ageMillis) {
        change(() -> {
            SourceRun source = source(id, incarnation);
            if (source.origin.incarnation() == incarnation && first >= source.next) {
                losses.advance(source, first, first + body.count(), body.entries());
                deliver(source, body, ageMillis);
            }
        });
    }

    @Override
    public void deliverIfNext(GlobalId id, long incarnation, long first, Body body, long ageMillis, Runnable before) {
        change(() -> {
            SourceRun source = sources.get(id);
            if (source != null
                    && source.origin.incarnation() == incarnation
                    && first >= 0
                    && first == source.next
                    && !losses.hasUnreported(source)) {
                before.run();
                source.next += body.count();
                deliver(source(id, incarnation), body, ageMillis);
            }
        });
    }

    private void deliver(SourceRun source, Body body, long ageMillis) {
        long signedMillis = clock.wallMillis() - ageMillis;
        GlobalId id = source.origin.member();
        List<Delivery> live = new ArrayList<>(body.entries().size());
        for (Body.Entry sent : body.entries()) {
            Body.Entry entry = sent.shifted(signedMillis);
            if (source.doubtedFrom >= 0 && (entry.isPlain() || entry.isMarked())) {
                losses.endDoubt(source, entry.isPlain() || entry.mark().getPlainEnd() > source.doubtedFrom);
            }
            if (entry.kind() != Body.Kind.MESSAGE) {
                subscriptions.add(live);
                live.clear();
            }
            switch (entry.kind()) {
                case MESSAGE -> published(source, entry, signedMillis, live);
                case RESTATED, RESTATED_LAST -> {
                    if (!positions.isBehind(id)) {
                        intake.restated(source, message(source, entry, signedMillis));
                    }
                }
                case BEGIN -> {
                    if (!positions.isBehind(id) || !entry.payload().isEmpty()) {
                        intake.retained.begin(id, rules().audiences(source::isIn));
                    }
                }
                case END -> intake.retained.end(id);
                case REQUEST -> calls.add(own -> own.requested(entry.payload()));
                case ASK, PARCEL ->
                    recovery.receive(source, entry, ageMillis - sent.mark().getMillis());
            }
        }
        subscriptions.add(live);
        recovery.reportOutdated(id);
    }

    private void published(SourceRun source, Body.Entry entry, long publishedMillis, List<Delivery> live) {
        if (rules().all().isEmpty()) {
            return;
        }
        if (!entry.isDurable() || recovery.isNext(source, entry)) {
            intake.published(source, message(source, entry, publishedMillis), false, live);
        } else if (entry.isRetained()) { // the page may leave it out, or have a gap in its place
            intake.retained.missed(source.origin.member());
        }
    }

    @Override
    public void skipped(GlobalId id, long incarnation, long first, long end) {
        change(() -> {
            SourceRun source = isIdle() ? null : source(id, incarnation);
            if (source == null || source.origin.incarnation() != incarnation || end <= source.next) {
                return;
            }
            losses.skip(source, first, end);
        });
    }

    @Override
    public void missed(GlobalId id, long incarnation, long first, long end) {
        change(() -> {
            SourceRun source = isIdle() ? null : source(id, incarnation);
            if (source != null && source.origin.incarnation() != incarnation) {
                intake.reportUnknown(source, Set.of());
            } else if (source != null && end > source.next) {
                losses.add(source, first, end);
            }
        });
    }

    @Override
    public void lossReported(GlobalId id, long incarnation, long end) {
        change(() -> {
            SourceRun source = isIdle() ? null : source(id, incarnation);
            if (source != null && (source.origin.incarnation() != incarnation || end > source.next)) {
                source.next = source.origin.incarnation() == incarnation ? end : source.next;
                intake.reportUnknown(source, Set.of());
            }
        });
    }

    @Override
    public void settle() {
        change(losses::report);
    }

    /** Must be called once a second. */
    void poll() {
        change(() -> {
            sources.values().forEach(losses::poll);
            intake.store.expire(clock);
            if (clock.isUnsaved()) {
                checkpoints.saveClock();
            }
            if (!rules().all().isEmpty()) {
                recovery.poll();
            }
            recovery.pollRuns();
            boolean saves =
                    subscriptions.get(sessions::poll); // without their positions, a crash would fetch those items again
            checkpoints.write(++seconds % POSITION_SECONDS == 0 || saves || positions.takeUrgent());
        });
    }

    /** Writes all that has changed, for the last time. */
    synchronized void end() {
        checkpoints.end();
    }

    /** Adds what the asker of a page needs to find out whether either store is older than its last run. */
    synchronized void addRuns(GlobalId asker, Page.Builder page) {
        page.setRuns(recovery.tell(asker)).setRestored(recovery.runs.restored());
    }

    synchronized long retainedStamp(String topic) {
        return intake.store.stamp(topic);
    }

    synchronized int retainedMessages() {
        return intake.store.size();
    }

    /** Returns the time of a new will of this node, which is at least {@code millis} and supersedes all known ones. */
    synchronized long claimWill(long key, String topic, long millis) {
        return wills.claim(surroundings.self(), key, topic, millis);
    }

    synchronized boolean isSuperseded(DurableWire.Testament own) {
        return wills.isSuperseded(surroundings.self(), own);
    }
}
