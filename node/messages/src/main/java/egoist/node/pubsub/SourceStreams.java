package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.forwarding.Inbox;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.Content;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.wire.DurableWire.Page;
import egoist.node.wire.ParcelFrame;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Dispatches the publish-subscribe messages that arrive at this node, and those that the node publishes itself. The
 * messages of each publisher arrive in order. Application messages are passed on for delivery to local subscribers.
 * Control messages go to the code that fetches missed messages. Thread-safe, except for the methods that say that they
 * need the lock of {@link Deliveries}.
 */
final class SourceStreams implements Inbox {
    private final Recovery recovery;
    private final Intake intake;
    private final Positions positions;
    private final Subscriptions subscriptions;
    private final MessageClock clock;
    private final TopicContext context;
    private final StreamLosses losses;
    private final Consumer<Runnable> change;
    private final BooleanSupplier isAnnounced;
    private final int maxSources;
    private final Map<GlobalId, SourceRun> sources = new LinkedHashMap<>(16, 0.75f, true);

    /** Each source's direct page that waits for the stream to reach its position. */
    private final Map<GlobalId, WaitingPage> waiting = new HashMap<>();

    private record WaitingPage(Page page, long arrivalMillis) {}

    /** @param change runs an action under the lock, and stores its effects */
    SourceStreams(
            Recovery recovery,
            TopicContext context,
            Consumer<Runnable> change,
            BooleanSupplier isAnnounced,
            int maxSources) {
        this.recovery = recovery;
        this.intake = recovery.intake;
        this.positions = recovery.positions;
        this.subscriptions = recovery.subscriptions;
        this.clock = recovery.clock;
        this.context = context;
        this.losses = new StreamLosses(intake, recovery, positions, context);
        this.change = change;
        this.isAnnounced = isAnnounced;
        this.maxSources = maxSources;
    }

    @Override
    public boolean isIdle() {
        return intake.rules().all().isEmpty() && !isAnnounced.getAsBoolean();
    }

    /** Returns the state of a source's latest incarnation, which is at least the given one. */
    private SourceRun source(GlobalId id, long incarnation) {
        SourceRun source = sources.get(id);
        if (source == null || source.origin.incarnation() < incarnation) {
            boolean own = id.equals(context.self());
            losses.report();
            if (source != null) {
                losses.endDoubt(source, true);
            }
            if (!own) {
                recovery.missed(id);
            }
            LoggedRuns logged = source == null ? new LoggedRuns() : source.logged;
            source = new SourceRun(new Origin(id, id.toString(), id.toString(), incarnation), context, logged);
            sources.put(id, source);
            if (sources.size() > maxSources) {
                sources.remove(sources.keySet().iterator().next());
            }
        }
        if (intake.isActive()) {
            source.resolve(clock.steadyNanos());
        }
        return source;
    }

    private SourceRun ownRun() {
        return source(context.self(), context.incarnation());
    }

    private Delivery message(SourceRun source, Body.Entry entry, long publishedMillis) {
        return Delivery.ofMessage(
                source.origin, entry, entry.isMarked() ? entry.mark().getMillis() : publishedMillis);
    }

    /** Delivers messages that this node has just published. They share a checkpoint. */
    void deliverOwn(List<Body.Entry> entries) {
        if (!entries.isEmpty() && intake.isActive()) {
            change.accept(() -> {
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
        change.accept(() -> recovery.receive(ownRun(), page, 0));
    }

    /** Takes all retained messages of this node. */
    void restateOwn(Collection<Body.Entry> entries) {
        change.accept(() -> {
            SourceRun own = ownRun();
            intake.retained.begin(context.self(), Set.of());
            entries.forEach(
                    entry -> intake.restated(own, message(own, entry.as(Body.Kind.RESTATED), clock.wallMillis())));
            intake.retained.end(context.self());
            intake.takeOutdated();
        });
    }

    @Override
    public void deliver(GlobalId id, long incarnation, long first, Body body, long ageMillis) {
        change.accept(() -> {
            SourceRun source = source(id, incarnation);
            if (source.origin.incarnation() == incarnation && first >= source.next) {
                losses.advance(source, first, first + body.count(), body.entries());
                deliver(source, body, ageMillis);
            }
        });
    }

    @Override
    public void deliverIfNext(GlobalId id, long incarnation, long first, Body body, long ageMillis, Runnable before) {
        change.accept(() -> {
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

    @Override
    public void deliverDirect(GlobalId id, ParcelFrame part) {
        change.accept(() -> {
            Page page = recovery.receiveDirect(id, part);
            SourceRun known = sources.get(id);
            if (page.hasStream() && positions.follows(id)) {
                waiting.put(id, new WaitingPage(page, clock.steadyMillis()));
                if ((known == null || known.next < 0) && recovery.wantsNothingPlainBefore(page)) {
                    SourceRun source = source(id, page.getIncarnation());
                    source.pageEnd = source.origin.incarnation() == page.getIncarnation()
                            ? page.getStream().getPosition()
                            : source.pageEnd;
                }
                releasePages();
            } else if (known != null && page.getIncarnation() == known.origin.incarnation()) {
                recovery.receive(source(id, page.getIncarnation()), page, 0);
            }
        });
    }

    private void releasePages() {
        for (GlobalId id : List.copyOf(waiting.keySet())) {
            SourceRun source = sources.get(id);
            if (source != null
                    && !losses.hasUnreported(source)
                    && isPageDue(source, Math.max(source.next, source.pageEnd))) {
                releasePage(source(id, source.origin.incarnation()));
            }
        }
    }

    private boolean isPageDue(SourceRun source, long position) {
        WaitingPage one = waiting.get(source.origin.member());
        return one != null
                && one.page.getIncarnation() == source.origin.incarnation()
                && one.page.getStream().getPosition() <= position;
    }

    /** Takes a direct page as if it had come in the stream. If later entries have overtaken it, only its messages still hold. */
    private void releasePage(SourceRun source) {
        WaitingPage one = Objects.requireNonNull(waiting.remove(source.origin.member()));
        Page page = one.page;
        if (source.changedEnd <= page.getStream().getPosition()) {
            losses.endDoubt(source, page.getStream().getPlainEnd() > source.doubtedFrom);
        } else if (page.getLast()) {
            page = page.toBuilder().setLast(false).build();
            positions.overtaken(source.origin.member());
        }
        recovery.receive(source, page, clock.steadyMillis() - one.arrivalMillis);
    }

    private void deliver(SourceRun source, Body body, long ageMillis) {
        long signedMillis = clock.wallMillis() - ageMillis;
        GlobalId id = source.origin.member();
        List<Delivery> live = new ArrayList<>(body.entries().size());
        long end = source.next - body.count();
        for (Body.Entry sent : body.entries()) {
            if (isPageDue(source, end)) {
                subscriptions.add(live);
                live.clear();
                releasePage(source);
            }
            end += sent.slots();
            if (sent.kind() != Body.Kind.ASK && sent.kind() != Body.Kind.REQUEST) {
                if (end <= source.pageEnd) {
                    continue;
                }
                source.changedEnd = end;
            }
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
                    intake.retained.sawRestated(id);
                    if (!positions.isBehind(id)) {
                        intake.restated(source, message(source, entry, signedMillis));
                    }
                }
                case BEGIN -> {
                    if (!positions.isBehind(id) || !entry.payload().isEmpty()) {
                        intake.retained.begin(id, intake.rules().audiences(source::isIn));
                    }
                }
                case END -> intake.retained.end(id);
                case REQUEST -> recovery.publisher.accept(own -> own.requested(entry.payload()));
                case ASK, PARCEL ->
                    recovery.receive(source, entry, ageMillis - sent.mark().getMillis());
            }
        }
        subscriptions.add(live);
        recovery.reportOutdated(id);
        releasePages();
    }

    private void published(SourceRun source, Body.Entry entry, long publishedMillis, List<Delivery> live) {
        boolean own = source.origin.member().equals(context.self());
        if (own ? !intake.isActive() : intake.rules().all().isEmpty()) {
            return;
        }
        if (!entry.isDurable() || recovery.isNext(source, entry)) {
            intake.published(source, message(source, entry, publishedMillis), false, live);
        } else {
            recovery.postponed(source.origin.member(), entry);
        }
    }

    @Override
    public void skipped(GlobalId id, long incarnation, long first, long end) {
        change.accept(() -> {
            SourceRun source = isIdle() ? null : source(id, incarnation);
            if (source == null || source.origin.incarnation() != incarnation || end <= source.next) {
                return;
            }
            losses.skip(source, first, end);
        });
    }

    @Override
    public void missed(GlobalId id, long incarnation, long first, long end, Content content) {
        change.accept(() -> {
            SourceRun source = isIdle() ? null : source(id, incarnation);
            if (source != null && source.origin.incarnation() != incarnation) {
                losses.addEarlier(source, incarnation, content);
            } else if (source != null && end > source.next) {
                losses.add(source, first, end, content);
            }
        });
    }

    @Override
    public void abandoned(GlobalId id) {
        change.accept(() -> recovery.removed.abandoned(id));
    }

    @Override
    public void lossReported(GlobalId id, long incarnation, long end) {
        change.accept(() -> {
            SourceRun source = isIdle() ? null : source(id, incarnation);
            if (source != null && (source.origin.incarnation() != incarnation || end > source.next)) {
                source.next = source.origin.incarnation() == incarnation ? end : source.next;
                intake.reportUnknown(source, Set.of());
            }
        });
    }

    @Override
    public void settle() {
        change.accept(() -> {
            losses.report();
            releasePages();
        });
    }

    /** Takes this node's retained messages from the disk. Needs the lock. */
    void restoreOwn(Collection<Body.Entry> entries) {
        entries.forEach(entry -> intake.restore(message(ownRun(), entry, clock.wallMillis())));
    }

    /** Needs the lock. */
    void clear() {
        sources.clear();
        waiting.clear();
    }

    /** Must be called once a second, with the lock. */
    void poll() {
        sources.values().forEach(losses::poll);
        waiting.values().removeIf(one -> clock.steadyMillis() - one.arrivalMillis > Exchange.TRANSIT_MILLIS);
    }
}
