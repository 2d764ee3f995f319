package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.address.AdminClientNames;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.store.DurableLog;
import egoist.node.pubsub.store.Position;
import egoist.node.stream.rule.Audience;
import egoist.node.topic.TopicGap;
import egoist.node.wire.DurableWire.Ask;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Outdated;
import egoist.node.wire.DurableWire.Page;
import egoist.node.wire.DurableWire.Parcel;
import egoist.node.wire.DurableWire.Runs;
import egoist.node.wire.DurableWire.Testament;
import egoist.node.wire.ParcelFrame;
import egoist.protocol.forwarding.dissemination.Interest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Fetches the published messages that this node has missed, for example during an outage. From each publishing node, it
 * first fetches the <em>durable</em> messages, which the publisher keeps in a log on disk. Next come the last-will
 * messages of the publisher's MQTT clients. The publisher's retained messages come last, so that they do not overtake
 * older messages on the same topic.
 *
 * <p>{@link Positions} decides when to send a request, and {@link Replay} decides which subscribers get each fetched
 * message. Callers must hold the lock of {@link Deliveries}.
 */
final class Recovery {
    /** How long the queues of an earlier run wait for a member to show that the store is current. */
    private static final int HOLD_SECONDS = 10;

    /** How far another member's clock may be ahead. Each of two may differ from the others' by five minutes. */
    private static final long MAX_SKEW_MILLIS = 600_000;

    final RunHistory runs;
    final RuleHistory history;
    final MessageClock clock;
    final Intake intake;
    final Positions positions;
    final Subscriptions subscriptions;
    final Consumer<Consumer<Publisher>> publisher;
    final KnownSources known;
    final SourceLags lags;
    final RemovedSources removed;
    final BacklogFetcher backlogs;
    private final Openings openings = new Openings();
    private final BacklogPace pace;
    private final HeldWills wills;
    private final LostLogs lostLogs;
    private final StoredSessions sessions;

    private final TopicContext context;

    private int heldSeconds;

    /** Whether a source has been told of this run, so that it can later show a store to be older. */
    private boolean witnessed;

    /** @param publisher takes the calls for this node's publishing half */
    Recovery(
            Intake intake,
            Positions positions,
            HeldWills wills,
            StoredSessions sessions,
            TopicContext context,
            Checkpoints checkpoints,
            Consumer<Consumer<Publisher>> publisher) {
        this.clock = sessions.clock;
        this.runs = new RunHistory(clock.firstNumber(), checkpoints::putFact);
        this.history = new RuleHistory(clock, checkpoints::putFact);
        this.intake = intake;
        this.positions = positions;
        this.wills = wills;
        this.lostLogs = new LostLogs(runs, positions, wills);
        this.sessions = sessions;
        this.subscriptions = sessions.subscriptions;
        this.context = context;
        this.publisher = publisher;
        this.pace = new BacklogPace(sessions);
        this.backlogs = new BacklogFetcher(this, sessions, wills, context);
        this.known = new KnownSources(runs, clock, context, checkpoints::putFact);
        this.removed = new RemovedSources(this, context);
        this.lags = new SourceLags(this, context);
    }

    /** Returns since when any subscriber wants the messages of a rule. Only sessions want those from before this run. */
    long sinceMillis(RuleHistory.Period rule) {
        return Math.max(
                rule.startMillis(),
                subscriptions.get(() -> sessions.oldestMillis(history.wanted().startMillis())));
    }

    /** Returns since when any subscriber wants the messages of a source. */
    long sinceMillis(Predicate<Audience> hasSource) {
        RuleHistory.Period rule = history.since("#", hasSource);
        return sinceMillis(rule == null ? history.wanted() : rule);
    }

    /** Returns the age above which this node certainly wants no message of a source. */
    long maxAgeMillis(SourceRun source) {
        return clock.age(sinceMillis(source::isIn)).mostMillis();
    }

    /** Sends a request, with whether it is only for the end of the log. */
    void ask(Ask ask, boolean forEnd) {
        GlobalId id = GlobalId.of(ask.getSource().toByteArray());
        long ageMillis =
                forEnd ? -Exchange.TRANSIT_MILLIS - 1 : maxAgeMillis(new SourceRun(new Origin(id, "", "", 0), context));
        Ask told = ask.toBuilder()
                .setRuns(tell(id))
                .setAccepted(intake.acceptedFrom(id))
                .setRetainedBytes(intake.retained.lacks(id) && ask.getTicket() > 0 ? ask.getRetainedBytes() : 0)
                .setWantsLaterTopics(!forEnd && pace.needsTopics())
                .build();
        witnessed |= told.getRuns().getOwn() != 0 && !id.equals(context.self());
        publisher.accept(own -> own.ask(told, ageMillis));
    }

    Runs tell(GlobalId member) {
        return runs.tell(member, sessions.store.recordsRun());
    }

    /** Returns whether a durable message in a source's stream is to be delivered. Otherwise a page will bring it. */
    boolean isNext(SourceRun source, Body.Entry entry) {
        GlobalId id = source.origin.member();
        lostLogs.sawMessage(id);
        RuleHistory.Period rule = positions.isSettled(id) ? null : history.since(entry.topic(), source::isIn);
        if (rule != null
                && rule.id() > positions.of(id).settled()
                && clock.wallMillis() - entry.mark().getMillis()
                        > clock.age(rule.startMillis()).leastMillis()) {
            positions.missed(id); // the message may be older than its rule, which the page will show
            positions.ask(id);
            return false;
        }

        boolean next = positions.accept(id, entry.mark());
        if (next) {
            source.logged.read(source.origin.incarnation());
        }
        if (next && rule != null) {
            positions.settle(id, rule.id());
        }
        return next;
    }

    /** Takes a durable message that a page must bring, because it is not the next one. */
    void postponed(GlobalId id, Body.Entry entry) {
        known.missed(id);
        pace.postponed(id, entry.topic());
        if (entry.isRetained()) { // the page may leave it out, or have a gap in its place
            intake.retained.missed(id);
        }
    }

    private void asked(GlobalId asker, Ask ask, long ageMillis) {
        if (ask.getSource().equals(Items.bytes(context.self()))) {
            if (!ask.getReceipt()) {
                heard(asker, ask.getRuns());
            }
            if (runs.hasMissed(Math.max(ask.getAfter(), ask.getReached()))) {
                leavePast(ask.getRuns());
            }
            publisher.accept(own -> own.asked(asker, ask, ageMillis));
        }
    }

    private void heard(GlobalId member, Runs told) {
        if (!member.equals(context.self())) {
            runs.met(member, told.getOwn());
            if (runs.hasMissed(told)) {
                leavePast(told);
            } else if (told.getSeenCount() > 0) {
                subscriptions.run(() -> sessions.hold(false));
            }
        }
    }

    /**
     * Handles a store that is older than this node's last run, as after a restore: gives up the items that it would
     * deliver a second time.
     */
    private void leavePast(Runs told) {
        runs.restored(told, context.incarnation());
        history.forgetEarlierRuns();
        positions.forgetUnconfirmed();
        intake.store.distrustLoaded();
        want();
        subscriptions.run(sessions::leavePast);
        // Members can then ask this node even if it has nothing, and they keep the values that its store has missed.
        long incarnation = runs.restored();
        publisher.accept(own -> own.restored(incarnation));
        publisher.accept(own -> context.warn(
                "store",
                "messages.db is older than this node's last run, as after a restore or a downgrade;"
                        + " its sessions get a gap in place of the messages until this start"));
    }

    /** Tells the sources what the current rules want. */
    void want() {
        positions.want(Interest.of(intake.rules().setting().sources().keySet()), history.current());
    }

    /** Takes a member's report that this node has restated values which it had replaced. */
    private void outdated(Outdated report) {
        if (report.getSource().equals(Items.bytes(context.self())) && runs.restored() != 0) {
            intake.retained.missed(context.self());
            publisher.accept(own -> own.outdated(report.getItemsList(), context.stampMillis() + MAX_SKEW_MILLIS));
        }
    }

    /** Tells a source which of the values that it has just restated are outdated. */
    void reportOutdated(GlobalId source) {
        List<Item> items = intake.takeOutdated();
        if (!items.isEmpty()) {
            Outdated report = Outdated.newBuilder()
                    .setSource(Items.bytes(source))
                    .addAllItems(items)
                    .build();
            publisher.accept(own -> own.report(report));
        }
    }

    /** Must be called once a second, also without rules. */
    void pollHold() {

        if (sessions.holds() && ++heldSeconds >= HOLD_SECONDS) {
            subscriptions.run(() -> sessions.hold(false));
        }
    }

    /** Takes an entry of the kind {@code ASK} or {@code PARCEL}, with the age of its mark. */
    void receive(SourceRun source, Body.Entry entry, long ageMillis) {
        GlobalId id = source.origin.member();
        Parcel parcel = parse(entry.payload());
        switch (parcel.getContentCase()) {
            case ASK -> asked(id, parcel.getAsk(), ageMillis);
            case OUTDATED -> outdated(parcel.getOutdated());
            case PAGE -> {
                if (parcel.getPage().hasOpening()) {
                    open(source, parcel.getPage(), ageMillis);
                } else {
                    receive(source, parcel.getPage(), ageMillis);
                }
            }
            case WILL -> accepted(source, List.of(parcel.getWill())).forEach(will -> wills.put(id, will));
            case CANCELLED ->
                wills.remove(
                        id,
                        parcel.getCancelled().getKey(),
                        parcel.getCancelled().getSince());
            case RESET -> {
                if (parcel.getWantsReceipts()) {
                    sendReceipt(id, parcel.getReceiptsFromList());
                } else {
                    missed(id);
                }
            }
            case CONTENT_NOT_SET -> {}
        }
    }

    /** @param called the members that are to answer, or none for all */
    private void sendReceipt(GlobalId id, List<ByteString> called) {
        // Without its rules, this node would seem to want nothing.
        if (history.hasBegun() && (called.isEmpty() || called.contains(Items.bytes(context.self())))) {
            Ask receipt = positions.receipt(id, intake.acceptedFrom(id));
            publisher.accept(own -> own.ask(receipt, 0));
        }
    }

    private static Parcel parse(ByteString encoded) {
        try {
            return Parcel.parseFrom(encoded);
        } catch (InvalidProtocolBufferException e) {
            return Parcel.getDefaultInstance(); // only a faulty source sends this, and harms only its own messages
        }
    }

    /** Takes a part of a direct request or page. Returns the page for the whole node that it completes, or else an empty one. */
    Page receiveDirect(GlobalId id, ParcelFrame part) {
        ByteString whole = positions.assemble(id, part);
        ByteString forSessions = backlogs.assemble(id, part);
        whole = whole == null ? forSessions : whole;
        Parcel parcel = whole == null ? Parcel.getDefaultInstance() : parse(whole);
        if (Exchange.isDirect(parcel.getAsk())) {
            asked(id, parcel.getAsk(), parcel.getAsk().getAgeMillis());
        }
        if (BacklogFetcher.isFor(
                parcel.getPage())) { // it ends at this node's position, so it cannot overtake the stream
            backlogs.receive(id, parcel.getPage(), 0);
            return Page.getDefaultInstance();
        }
        return parcel.getPage();
    }

    /** Returns whether a direct page's source has been quiet since before this node had rules, so that its stream owes nothing. */
    boolean wantsNothingPlainBefore(Page page) {
        return page.getStream().getQuietMillis()
                > clock.age(history.wanted().startMillis()).mostMillis();
    }

    /** Takes a source's opening in place of the answer to a request, if the request could not have changed that answer. */
    private void open(SourceRun source, Page opening, long ageMillis) {
        GlobalId id = source.origin.member();
        if (intake.rules().audiences(source::isIn).isEmpty()) {
            return;
        }
        boolean outdated = runs.outdates(id, opening.getOpening().getStoredRuns());
        runs.overheard(id, opening.getRuns().getOwn());
        if (opening.getOpening().getRun() != 0) {
            openings.received(id, opening.getOpening().getRun());
        }
        boolean needsWitness = !witnessed && subscriptions.get(sessions::hasRestored);
        Page answer = !opening.getLast()
                        || outdated
                        || needsWitness
                        || ageMillis > clock.age(history.currentStartMillis()).leastMillis()
                ? null
                : positions.asAnswer(id, opening);
        if (answer != null) {
            intake.retained.opened(id, opening.getOpening().getRun());
            receive(source, answer, ageMillis);
            if (context.direct().connection(id)
                    != 0) { // neighbours exchange their runs, which costs no other member anything
                positions.askForEnd(id, true);
            }
        }
    }

    /** Notes that this node may lack anything of a source. */
    void missed(GlobalId id) {
        positions.missed(id);
        intake.retained.missed(id);
        known.missed(id);
    }

    /** Returns the wills that the rules accept, each with its source. */
    private List<Testament> accepted(SourceRun source, List<Testament> offered) {
        return offered.stream()
                .filter(will -> Items.isValid(will.getMessage())
                        && intake.rules().accepts(will.getMessage().getTopic(), source::isIn))
                .map(will -> will.toBuilder()
                        .setMessage(Items.from(will.getMessage().toBuilder(), source.origin))
                        .setDelivered(false)
                        .build())
                .toList();
    }

    /** Takes a page that has been under way for at least {@code transitMillis}. */
    void receive(SourceRun source, Page page, long transitMillis) {
        GlobalId id = source.origin.member();
        if (!page.getAsker().equals(Items.bytes(context.self())) || !positions.follows(id)) {
            return;
        }
        if (BacklogFetcher.isFor(page)) {
            backlogs.receive(id, page, transitMillis);
            return;
        }
        if (!page.hasOpening()) {
            heard(id, page.getRuns());
        }
        pace.received(id, page);
        intake.store.protect(id, page.getRestored());
        if (page.hasReferral()) {
            positions.refer(id, page);
            return;
        }
        Position before = positions.of(id);

        boolean restored = !id.equals(context.self()) && lostLogs.take(id, page, maxAgeMillis(source) - transitMillis);
        boolean isNext = positions.accept(id, page);
        if (restored && !(isNext && page.getGapsList().contains(DurableLog.unknownGap()))) {
            report(source, TopicGap.UNKNOWN);
        }
        if (positions.logs(id)) {
            source.logged.read(source.origin.incarnation());
        }
        if (isNext) {
            page.getItemsList().forEach(item -> source.logged.read(item.getIncarnation()));
            List<Item> items = page.getItemsList().stream()
                    .filter(item -> item.getMark().getSequence() > before.sequence() && Items.isValid(item))
                    .toList();
            new Replay(this, source, page, before, transitMillis).deliver(items);
            if (id.equals(context.self())
                    && !items.isEmpty()
                    && items.get(0).getIncarnation() != context.incarnation()) {
                subscriptions.run(sessions::countAsRestored);
            }
            if (page.getLast()) {

                wills.replace(id, accepted(source, page.getWillsList()), positions.run(id));
                if (page.hasRetained() && intake.retained.lacks(id)) {
                    if (page.getRetained().getFollow()) {
                        intake.retained.expect(id);
                    } else {
                        intake.restate(source, page, clock.wallMillis() - transitMillis);
                        reportOutdated(id);
                    }
                }
                request(intake.retained.requestNow(id));
            }
        }
        if (!pace.holdsBack(id)) {
            positions.ask(id);
        }
    }

    /**
     * Returns whether a member has joined only to bring a command signed by the overlay's authority, as for
     * {@code deploy}, and so has no messages.
     */
    boolean isAdminClient(GlobalId id) {
        return AdminClientNames.includes(known.get(id).getName()) && !positions.logs(id);
    }

    /** Reports a loss on any of a source's topics. */
    void report(SourceRun source, long count) {
        subscriptions.addGap(source.origin, count, filter -> intake.rules().accepts(filter, source::isIn));
    }

    private void request(List<GlobalId> sources) {
        if (!sources.isEmpty()) {
            publisher.accept(own -> own.request(sources));
        }
    }

    /** Makes this node read what its sessions and its retained messages lack of its own messages. */
    void recoverOwn() {
        positions.ask(context.self());
        if (!positions.isBehind(context.self())) {
            request(intake.retained.requestNow(context.self()));
        }
    }

    /** Must be called once a second while the node has rules. */
    void poll() {
        Map<GlobalId, TopicContext.Standing> members = context.members();
        wills.poll(members, known::isRemoved).forEach(this::deliver);
        removed.poll(members, subscriptions.get(sessions::hasRestored));
        pace.poll();

        Map<GlobalId, RetainedSources.Holder> holders = new HashMap<>();
        openings.poll(members).forEach((id, standing) -> {
            Origin origin = new Origin(id, "", "", 0);
            Set<Audience> audiences =
                    standing.run() == 0 ? Set.of() : intake.rules().audiences(from -> context.admits(from, origin));
            if (standing.answers() && !audiences.isEmpty()) {
                // An opening from before this run does not arrive.
                boolean awaitsOpening = openings.isAwaited(id)
                        && clock.wallMillis() - context.recordMicros(id) / 1000 < clock.uptimeMillis();
                positions.poll(id, standing, !awaitsOpening && pace.mayAsk(id));
            } else if (standing.run() != 0) {
                positions.stopFollowing(id);
            } else if (standing.alive() && positions.seenEmpty(id, history.unchangedSince())) {
                runs.sawEmpty(id, context.recordMicros(id));
            }
            if (lostLogs.poll(id, standing)) {
                Origin named = new Origin(id, id.toString(), context.verifiedName(id), 0);
                report(new SourceRun(named, context), TopicGap.UNKNOWN);
            }
            holders.put(
                    id,
                    new RetainedSources.Holder(
                            audiences.isEmpty() ? 0 : standing.run(),
                            standing.alive() && (standing.run() == 0 || !positions.isBehind(id)),
                            audiences));
        });
        lags.poll(members);
        if (pace.mayAsk(context.self())) {
            recoverOwn();
        }
        request(intake.retained.poll(holders, known::isRemoved, () -> publisher.accept(Publisher::exposed)));
    }

    /** Delivers a will for its source, whose true state this node fetches if it returns. */
    private void deliver(Delivery will) {
        Body.Entry entry = will.entry;
        if (entry.isRetained()) { // the least that wins, so that all holders agree and any later message replaces it
            entry = entry.stamped(Math.min(Body.MAX_STAMP, intake.store.stamp(entry.topic()) + 1));
        }
        List<Delivery> items = new ArrayList<>();
        intake.published(
                new SourceRun(will.origin, context),
                Delivery.ofMessage(will.origin, entry, will.publishedMillis()),
                false,
                items);
        subscriptions.add(items);
        missed(will.origin.member());
    }
}
