package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.TopicContext.Standing;
import egoist.node.pubsub.store.Position;
import egoist.node.topic.Filters;
import egoist.node.topic.TopicGap;
import egoist.node.wire.DurableWire.Ask;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Page;
import egoist.node.wire.ParcelFrame;
import egoist.protocol.forwarding.dissemination.Interest;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Fetches durable messages from their publishers' logs a second time, for the persistent subscriptions that had no room
 * for them ({@link SessionBacklog}). A session that reaches the node's own position in a log takes the node's messages
 * again. Callers must hold the lock of {@link Deliveries}.
 *
 * <p>A publisher serves one request of a node at a time, so these requests wait while {@link Positions} fetches for the
 * whole node. Their tickets are negative, which tells their replies from the others.
 */
final class BacklogFetcher {
    private final Recovery recovery;
    private final StoredSessions sessions;
    private final Subscriptions subscriptions;
    private final HeldWills wills;
    private final TopicContext context;
    private final Map<GlobalId, Fetch> fetches = new HashMap<>();
    private long lastTicket;

    /** A request with the sessions that it is for, and the filters that each had. */
    private record Request(long ticket, long from, Map<StoredSession, List<String>> readers) {}

    private static final class Fetch {
        private final PageRequests pacing = new PageRequests();
        private @Nullable Request request;
        private boolean sent;
        private int turn;
    }

    BacklogFetcher(Recovery recovery, StoredSessions sessions, HeldWills wills, TopicContext context) {
        this.recovery = recovery;
        this.sessions = sessions;
        this.subscriptions = sessions.subscriptions;
        this.wills = wills;
        this.context = context;
        this.lastTicket = -sessions.clock.firstNumber();
    }

    static boolean isFor(Page page) {
        return page.getTicket() < 0;
    }

    /** Returns whether a session is behind a source. */
    boolean isBehind(GlobalId id) {
        return subscriptions.get(() -> !sessions.backlogs.behind(id).isEmpty());
    }

    /** Must be called once a second, after the node has been given its rules. */
    void poll() {
        Set<GlobalId> sources = subscriptions.get(sessions.backlogs::sources);
        fetches.keySet().retainAll(sources);
        if (sources.isEmpty()) {
            return;
        }
        Map<GlobalId, Standing> members = context.members();
        Set<GlobalId> removed = context.removals().keySet();
        for (GlobalId id : sources) {
            Standing standing = members.getOrDefault(id, Standing.ABSENT);
            boolean accepted = !recovery.intake
                    .rules()
                    .audiences(from -> recovery.known.mayBeIn(from, id))
                    .isEmpty();
            if (id.equals(context.self())
                    || (standing.alive()
                            && standing.answers()
                            && recovery.intake.acceptedFrom(id).getInterestCount() > 0)) {
                Fetch fetch = fetches.computeIfAbsent(id, key -> new Fetch());
                fetch.sent &= !fetch.pacing.poll(context.direct().connection(id));
                ask(id, fetch);
            } else if (!accepted || removed.contains(id) || recovery.known.isRemoved(id)) {
                giveUp(id);
            } else {
                fetches.remove(id);
            }
        }
    }

    private void giveUp(GlobalId id) {
        Delivery gap = Delivery.ofGap(origin(id), "#", TopicGap.UNKNOWN, TopicGap.Reason.LOST);
        subscriptions.run(() -> sessions.backlogs.behind(id).forEach(session -> {
            session.backlog.rejoin(id);
            session.append(gap);
        }));
    }

    private Origin origin(GlobalId id) {
        return new Origin(id, id.toString(), context.verifiedName(id), 0);
    }

    private void ask(GlobalId id, Fetch fetch) {
        Position position = recovery.positions.of(id);
        if (fetch.sent || subscriptions.get(sessions::isCrowded) || recovery.positions.isBehind(id)) {
            return;
        }
        Request request = fetch.request != null
                ? fetch.request
                : subscriptions.get(() -> plan(id, fetch)).orElse(null);
        if (request == null) {
            return;
        }
        fetch.request = request;
        fetch.sent = true;
        List<String> filters =
                request.readers.values().stream().flatMap(List::stream).toList();
        Ask.Builder ask = Ask.newBuilder()
                .setSource(Items.bytes(id))
                .setTicket(request.ticket)
                .setSendsReceipts(true)
                .addAllInterest(
                        interest(id, filters, recovery.intake.rules(), context).patterns())
                .setAfter(request.from)
                .setReached(Math.max(request.from, position.sequence()));
        recovery.ask(
                fetch.pacing.sending(
                        ask,
                        sessions.clock.steadyMillis(),
                        context.answersDirectly(id),
                        context.direct().connection(id)),
                false);
    }

    /** Returns the topics of some filters that this node may accept from a source. MQTT clients get all of its own. */
    static Interest interest(GlobalId source, Collection<String> filters, RuleIndex rules, TopicContext context) {
        return Interest.of(source.equals(context.self()) ? filters : rules.narrowed(filters));
    }

    /** Chooses the next request. The positions take turns, so that a long backlog does not delay a short one. */
    private Optional<Request> plan(GlobalId id, Fetch fetch) {
        List<StoredSession> ready = sessions.backlogs.behind(id).stream()
                .filter(session -> session.backlog.hasRoomForPage())
                .toList();
        List<Long> starts = ready.stream()
                .map(session -> session.backlog.position(id))
                .distinct()
                .sorted()
                .toList();
        if (starts.isEmpty()) {
            return Optional.empty();
        }
        long from = starts.get(Math.floorMod(fetch.turn++, starts.size()));
        Map<StoredSession, List<String>> readers = new LinkedHashMap<>();
        ready.stream()
                .filter(session -> session.backlog.position(id) >= from)
                .forEach(session -> readers.put(session, session.claimingFilters()));
        return Optional.of(new Request(--lastTicket, from, readers));
    }

    /** Returns the parcel that a part of a direct page completes, or null. */
    @Nullable
    ByteString assemble(GlobalId id, ParcelFrame part) {
        Fetch fetch = fetches.get(id);
        return fetch != null && fetch.sent ? fetch.pacing.assemble(part) : null;
    }

    /** Takes a page that has been under way for at least {@code transitMillis}. */
    void receive(GlobalId id, Page page, long transitMillis) {
        Fetch fetch = fetches.get(id);
        Request request = fetch == null ? null : fetch.request;
        if (fetch == null || request == null || request.ticket != page.getTicket()) {
            return;
        }
        if (page.hasReferral() && page.getAfter() == request.from) {
            fetch.sent &= !fetch.pacing.follow(page.getReferral());
            ask(id, fetch);
        } else if (page.hasEnd() || page.hasReferral()) {
            boolean behind = subscriptions.get(() -> page.hasReferral() || deliver(id, request, page, transitMillis));
            fetch.request = null;
            fetch.sent = false;
            fetch.pacing.answered(page.getLast() && !behind, sessions.clock.steadyMillis());
            if (page.getLast() && behind) {
                fetch.pacing.overtaken();
            }
            if (page.getEnd() > request.from) {
                ask(id, fetch);
            }
        }
    }

    /** Gives a page to the sessions that it continues, and returns whether one of them has taken it all and is still behind. */
    private boolean deliver(GlobalId id, Request request, Page page, long transitMillis) {
        long reached = recovery.positions.of(id).sequence();
        Map<StoredSession, Long> takers = new LinkedHashMap<>();
        request.readers.forEach((session, filters) -> {
            long position = session.backlog.position(id);
            boolean continues = position == page.getAfter() || (position > page.getAfter() && position < page.getEnd());
            if (continues && !session.isDiscarded() && filters.equals(session.claimingFilters())) {
                takers.put(session, position);
            }
        });
        Origin source = origin(id);
        for (Item gap : page.getGapsList()) {
            takers.keySet().forEach(session -> report(session, source, gap));
        }
        Predicate<Delivery> accepted = recovery.intake.acceptance();
        long sentMillis = sessions.clock.wallMillis() - transitMillis;
        List<Delivery> messages = page.getItemsList().stream()
                .filter(item -> item.getMark().getSequence() <= reached && Items.isValid(item))
                .map(item -> Items.fetched(item, page, source, sentMillis))
                .filter(message -> accepted.test(message) && !wills.isSuperseded(message))
                .toList();
        queue(messages, takers);
        for (StoredSession session : takers.keySet()) {
            if (page.getEnd() >= reached) {
                session.backlog.rejoin(id);
            } else {
                session.backlog.moveTo(id, page.getEnd());
            }
        }
        subscriptions.trim();
        return !takers.isEmpty() && page.getEnd() < reached;
    }

    /** The gap has no count, because the session also gets the node's gaps, which may count some of the same messages. */
    private void report(StoredSession session, Origin source, Item gap) {
        String topic = Items.isValid(gap) ? gap.getTopic() : "#";
        if (session.claimingFilters().stream().anyMatch(filter -> Filters.overlap(filter, topic))) {
            session.append(Delivery.ofGap(source, topic, TopicGap.UNKNOWN, TopicGap.Reason.LOST));
        }
    }

    /** Queues messages for the sessions that are before them, and removes those that run out of room from the map. */
    private void queue(List<Delivery> messages, Map<StoredSession, Long> takers) {
        Map<StoredSession, Map<String, Delivery>> values = new LinkedHashMap<>();
        for (Delivery message : messages) {
            for (StoredSession session : subscriptions.sessions(message.topic())) {
                if (message.entry.mark().getSequence() <= takers.getOrDefault(session, Long.MAX_VALUE)
                        || (!session.isMqtt() && subscriptions.isOnlyForClients(message))) {
                    continue;
                }
                if (!session.backlog.take(message)) {
                    takers.remove(session);
                } else if (message.publishedRetained()) {
                    values.computeIfAbsent(session, key -> new LinkedHashMap<>())
                            .put(message.topic(), message);
                }
            }
        }
        values.forEach((session, byTopic) -> byTopic.values().forEach(value -> restoreValue(session, value)));
    }

    /** Repeats a topic's current value after an older one, unless the same log will bring it. */
    private void restoreValue(StoredSession session, Delivery fetched) {
        Delivery current = recovery.intake.store.current(fetched.topic());
        if (current != null
                && !(current.source().equals(fetched.source())
                        && current.entry.mark().getSequence()
                                >= fetched.entry.mark().getSequence())) {
            session.append(current.retainedFor(fetched.topic(), true));
        }
    }
}
