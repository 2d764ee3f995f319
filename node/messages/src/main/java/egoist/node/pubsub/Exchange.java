package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.store.DurableLog;
import egoist.node.wire.DurableWire.Ask;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Opening;
import egoist.node.wire.DurableWire.Outdated;
import egoist.node.wire.DurableWire.Page;
import egoist.node.wire.DurableWire.Parcel;
import egoist.protocol.forwarding.dissemination.Interest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends and answers the requests with which a node fetches missed messages from their publisher. A publisher can supply
 * its <em>durable</em> messages, which it keeps in a log on disk, and its <em>retained</em> messages, which hold the
 * current value of a topic. Requests and replies use a direct connection if possible. Otherwise they are forwarded
 * through the overlay like published messages. This node's requests for its own log are answered locally.
 *
 * <p>When the node starts, this class also sends all members one {@linkplain Openings unrequested summary} of the
 * node's log and retained messages, which makes most requests unnecessary. Thread-safe.
 */
final class Exchange implements Publisher {
    /** Covers the time that a request spends on links, which nobody measures. */
    static final long TRANSIT_MILLIS = 10_000;

    /** For this long after a page was sent in the stream, repetitions of its request are ignored. */
    private static final long ANSWERED_MILLIS = 40_000;

    private final TopicContext context;
    private final TopicState state;
    private final PublishQueue queue;
    private final GlobalId self;
    private final ByteString selfBytes;

    /** The members whose page is being read. One request at a time bounds the work that a member can cause. */
    private final Set<GlobalId> reading = ConcurrentHashMap.newKeySet();

    /** Each member's direct request that waits for the disk or for memory. Its asker does not repeat it. */
    private final Map<GlobalId, Runnable> deferred = new ConcurrentHashMap<>();

    /** Each member's last request whose messages went into the stream. */
    private final Map<GlobalId, Answered> answered = new ConcurrentHashMap<>();

    /** Whether the opening could not name this run, because the store had not recorded it yet. */
    private volatile boolean owesRun;

    private record Answered(long ticket, long after, int losses, long millis) {
        boolean covers(Ask ask) {
            return ticket == ask.getTicket() && after == ask.getAfter() && losses == ask.getLosses();
        }
    }

    Exchange(TopicState state, TopicContext context) {
        this.context = context;
        this.state = state;
        this.queue = state.queue;
        this.self = context.self();
        this.selfBytes = Items.bytes(self);
    }

    @Override
    public boolean isAnnounced() {
        return state.publishing.isAnnounced();
    }

    @Override
    public void restored(long incarnation) {
        queue.update(own -> own.restored(incarnation));
        state.publishing.announce();
        queue.addReset(); // some members may have had their pages already
    }

    @Override
    public void request(List<GlobalId> sources) {
        if (sources.contains(self)) {
            synchronized (queue) {
                state.deliveries.streams.restateOwn(queue.own.retained());
            }
        }
        List<ByteString> others = sources.stream()
                .filter(id -> !id.equals(self))
                .map(Items::bytes)
                .toList();
        if (!others.isEmpty()) {
            queue.addRequest(ByteString.copyFrom(others));
        }
    }

    @Override
    public void requested(ByteString sources) {
        for (int from = 0; from < sources.size(); from += selfBytes.size()) {
            if (sources.substring(from).startsWith(selfBytes)) {
                queue.update(OwnTopics::requestRestatement);
                return;
            }
        }
    }

    @Override
    public void yieldTo(Delivery message) {
        queue.update(own -> own.yieldTo(message, self.toString()));
    }

    /**
     * Makes the members fetch this node's retained messages again if it has given one up for another source's. A member
     * that never received the newer message would otherwise keep the old one.
     */
    @Override
    public void exposed() {
        synchronized (queue) {
            if (queue.own.takeYielded()) {
                queue.addReset();
            }
        }
    }

    @Override
    public void ask(Ask ask, long ageMillis) {
        if (ask.getSource().equals(selfBytes)) {
            asked(self, ask, ageMillis);
        } else if (ask.hasAfter() && state.subscriptions.get(state.sessions::unwrittenBytes) > 0) {
            // The source may delete what this node claims to have, so that must be on the disk first.
            state.store.write(unused -> {}, failure -> send(ask, ageMillis));
        } else {
            send(ask, ageMillis);
        }
    }

    /** Makes a request say which earlier messages this node's sessions still need, so that the source keeps them. */
    private Ask withBacklog(GlobalId source, Ask ask) {
        Ask.Builder told = ask.toBuilder().setStoreUnread(!state.store.awaited().isEmpty());
        long reached = Math.max(ask.getAfter(), ask.getReached());
        Backlogs.Claim claim = state.sessions.claim(source, reached, true);
        if (ask.hasAfter() && claim != null) {
            Interest interest = BacklogFetcher.interest(source, claim.filters(), state.deliveries.rules(), context);
            told.setFrom(ask.getAfter())
                    .setAfter(Math.min(ask.getAfter(), claim.after()))
                    .setReached(reached)
                    .addAllBacklogInterest(interest.patterns());
        }
        return told.build();
    }

    private void send(Ask request, long ageMillis) {
        GlobalId source = GlobalId.of(request.getSource().toByteArray());
        Ask ask = withBacklog(source, request);
        if (isDirect(ask)) {
            Parcel parcel = Parcel.newBuilder()
                    .setAsk(ask.toBuilder().setAgeMillis(ageMillis))
                    .build();
            context.direct().sendAsk(source, parcel.toByteString());
        } else {
            queue.addAsk(Parcel.newBuilder().setAsk(ask).build(), ageMillis);
        }
    }

    static boolean isDirect(Ask ask) {
        return ask.getDirect() || ask.hasReferral();
    }

    /** Sends the opening. The caller holds the queue's lock, and has released no durable message of this run. */
    void open(long run, long tail) {
        Page.Builder page = Page.newBuilder();
        page.getOpeningBuilder().setRun(run);
        addClockAndRuns(self, page);
        // Members may have delivered the wills of an earlier run, which this node is about to publish. Only a later
        // page sorts that out.
        if (state.wills.matching(Interest.ALL).isEmpty()) {
            addCurrentState(isLogHidden() ? page : page.setEnd(tail), Interest.ALL, PageRequests.MAX_RETAINED_BYTES);
            page.setLast(true);
        }
        owesRun = page.getRuns().getOwn() == 0;
        queue.addParcel(Body.NO_TOPIC, Parcel.newBuilder().setPage(page).build());
    }

    /** Returns whether the log is unavailable but may return, so that members must keep their positions in it. */
    private boolean isLogHidden() {
        return state.store.isUnreadable() || !state.store.isEnabled();
    }

    /** Adds what a last page brings besides the log. */
    private void addCurrentState(Page.Builder page, Interest interest, int retainedBytes) {
        page.addAllWills(state.wills.matching(interest));
        if (retainedBytes > 0) {
            page.setRetained(
                    queue.own.valuesOrRestatement(interest, Math.min(retainedBytes, PageRequests.MAX_RETAINED_BYTES)));
        }
    }

    @Override
    public void report(Outdated report) {
        queue.addAsk(Parcel.newBuilder().setOutdated(report).build(), 0);
    }

    @Override
    public void outdated(List<Item> values, long latestStamp) {
        synchronized (queue) {
            boolean any = false;
            for (Item value : values) {
                any |= queue.own.giveUp(
                        value.getTopic(),
                        new Revision(value.getIncarnation(), Math.min(value.getStamp(), latestStamp)));
            }
            if (any) {
                queue.addReset(); // other members may have had the values meanwhile
            }
        }
    }

    @Override
    public void asked(GlobalId asker, Ask request, long ageMillis) {
        if (!asker.equals(self)) {
            state.room.recipients.heard(asker, request);
        }
        Ask ask = request.hasFrom()
                ? request.toBuilder().setAfter(request.getFrom()).build()
                : request;
        Answered last = answered.get(asker);
        if (ask.getReceipt()
                || ask.getInterestCount() > Interest.MAX_PATTERNS
                || (last != null && !ask.getDirect() && last.covers(ask))) {
            return;
        }
        Page.Builder page = Page.newBuilder().setAsker(Items.bytes(asker)).setTicket(ask.getTicket());
        if (ask.hasAfter()) {
            page.setAfter(ask.getAfter());
        }
        synchronized (queue) { // so that no durable message comes before a page that knows of none
            if (!state.publishing.logs() || state.store.isUnreadable()) {
                send(asker, ask, isLogHidden() ? page.setLast(true) : emptyLog(page));
                return;
            }
        }
        deferred.remove(asker);
        // The time is fixed here, because the disk may stall before the page is read.
        read(asker, ask, state.clock.olderThan(ageMillis + TRANSIT_MILLIS), page);
    }

    private void read(GlobalId asker, Ask ask, long startMillis, Page.Builder page) {
        boolean referred = ask.hasReferral() && ask.getReferral().getIncarnation() == context.incarnation();
        boolean direct = referred || ask.getDirect();
        Runnable defer = () -> {
            if (direct) {
                deferred.put(asker, () -> read(asker, ask, startMillis, page));
            }
        };
        if (!asker.equals(self) && !reading.add(asker)) {
            defer.run();
            return;
        }
        int maxBytes = Math.max(0, Math.min(PageRequests.MAX_PAGE_BYTES, ask.getMaxBytes()));
        state.store.read(
                database -> {
                    if (asker.equals(self) || (direct ? context.direct().hasRoomForPage() : queue.hasRoomForPage())) {
                        state.log.read(database, ask, startMillis, maxBytes, page);
                    }
                },
                failure -> {
                    reading.remove(asker);
                    if (failure != null) {
                        page.clearItems().clearGaps().clearSkippedAgeMillis().addGaps(DurableLog.unknownGap());
                        send(asker, ask, page.setEnd(state.log.tail()).setLast(true));
                    } else if (!page.hasEnd()) {
                        defer.run();
                    } else if (referred) {
                        sendReferred(asker, ask.getReferral().getUntil(), page);
                    } else {
                        send(asker, ask, page);
                    }
                });
    }

    /** Must be called once a second. */
    void poll() {
        answered.values().removeIf(last -> state.clock.steadyMillis() - last.millis >= ANSWERED_MILLIS);
        if (owesRun && state.store.recordsRun()) {
            owesRun = false;
            Page.Builder page = Page.newBuilder();
            addClockAndRuns(self, page);
            page.setOpening(Opening.getDefaultInstance());
            queue.addParcel(Body.NO_TOPIC, Parcel.newBuilder().setPage(page).build());
        }
        Map.copyOf(deferred).forEach((asker, request) -> {
            if (deferred.remove(asker, request)) {
                request.run();
            }
        });
    }

    /**
     * Completes a page from a node without a log. If the asker has a position, the log was lost, and the asker gets a
     * gap.
     */
    private static Page.Builder emptyLog(Page.Builder page) {
        return (page.getAfter() > 0 ? page.addGaps(DurableLog.unknownGap()) : page)
                .setEnd(0)
                .setLast(true);
    }

    private void addClockAndRuns(GlobalId asker, Page.Builder page) {
        page.setNowMillis(state.clock.wallMillis()).setUptimeMillis(state.clock.uptimeMillis());
        state.deliveries.addRuns(asker, page);
    }

    /** A page after a referral is never the last, because it has no position in the stream. */
    private void sendReferred(GlobalId asker, long until, Page.Builder page) {
        if (page.getGapsCount() == 0 && page.getEnd() > until) {
            List<Item> earlier = page.getItemsList().stream()
                    .filter(item -> item.getMark().getSequence() <= until)
                    .toList();
            page.clearItems().addAllItems(earlier).setEnd(until);
        }
        addClockAndRuns(asker, page.setLast(false));
        sendDirectly(asker, page);
    }

    private void sendDirectly(GlobalId asker, Page.Builder page) {
        page.setIncarnation(context.incarnation());
        context.direct()
                .sendPage(asker, Parcel.newBuilder().setPage(page).build().toByteString());
    }

    private void send(GlobalId asker, Ask ask, Page.Builder page) {
        addClockAndRuns(asker, page);
        synchronized (queue) {
            if (asker.equals(self)) {
                state.deliveries.streams.deliverOwn(page.build());
                return;
            }
            String topic = page.getItemsCount() > 0 ? page.getItems(0).getTopic() : Body.NO_TOPIC;
            long bytes = page.getItemsList().stream()
                    .mapToLong(Item::getSerializedSize)
                    .sum();
            if (ask.getDirectAboveBytes() > 0 && bytes > (page.getLast() ? ask.getDirectAboveBytes() : 0)) {
                page.clearItems().clearEnd().clearLast();
                page.getReferralBuilder().setIncarnation(context.incarnation()).setUntil(state.log.tail());
            } else if (bytes > 0 && !ask.getDirect()) {
                answered.put(
                        asker,
                        new Answered(ask.getTicket(), ask.getAfter(), ask.getLosses(), state.clock.steadyMillis()));
            }
            if (bytes > PageRequests.MAX_PAGE_BYTES) {
                page.setLast(false); // the wills would not fit beside a large message
            }
            if (page.getLast()) {
                addCurrentState(page, new Interest(ask.getInterestList()), ask.getRetainedBytes());
            }
            if (ask.getDirect()) {
                sendDirectly(asker, page.setStream(queue.position()));
            } else {
                queue.addParcel(topic, Parcel.newBuilder().setPage(page).build());
            }
        }
    }
}
