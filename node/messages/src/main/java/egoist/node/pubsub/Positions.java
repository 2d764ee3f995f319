package egoist.node.pubsub;

import static egoist.node.pubsub.store.Position.NONE;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.SourceState.Event;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.store.Position;
import egoist.node.wire.DurableWire.Accepted;
import egoist.node.wire.DurableWire.Ask;
import egoist.node.wire.DurableWire.Mark;
import egoist.node.wire.DurableWire.Page;
import egoist.node.wire.ParcelFrame;
import egoist.protocol.forwarding.dissemination.Interest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far this node has read each publisher's message log, and whether it has caught up. A publisher keeps its
 * <em>durable</em> messages in this log on disk, so that other nodes can fetch those that they have missed. While this
 * node is behind a publisher, this class requests the next part of that log, with one request under way at a time.
 * Callers must hold the lock of {@link Deliveries}.
 *
 * <p>A reply with a part of the log is a <em>page</em>. This node requests pages until one reaches the end of the log.
 * A newly published durable message may arrive in the meantime. If earlier messages are still missing, this node
 * ignores the new message, because a page will bring it again in the right order. The last page also lists the
 * last-will messages that MQTT clients have registered at the publisher.
 */
final class Positions {
    /** How long a direct request for the end of a log may take before it is repeated in the stream. */
    private static final int END_SECONDS = 5;

    private final MessageClock clock;
    private final TopicContext context;
    private final BiConsumer<Ask, Boolean> asker;
    private final Map<GlobalId, Source> sources = new LinkedHashMap<>();
    private final Set<GlobalId> changed = new HashSet<>();

    /** The {@link Position#empty} of each member. */
    private final Map<GlobalId, Long> empty = new HashMap<>();

    /** The id of the current period of the rules. */
    private long period;

    private boolean urgent;
    private Interest interest = Interest.NONE;

    /** Identifies the requests with this run's current interest. */
    private long ticket;

    private static final class Source {
        /** The last sequence that was handled. */
        private long position = NONE;

        private long highest;
        private long settled;
        private SourceState state = SourceState.BEHIND;

        /** Whether the position is from the disk, and the source has not answered since. It may show that the disk is outdated. */
        private boolean unconfirmed;

        /** The subscribers of this run get all messages above this sequence, whatever their age. Empty until they have had one. */
        private OptionalLong liveAfter = OptionalLong.empty();

        private long askedAfter;
        private int endSeconds;

        /** The {@link TopicContext.Standing#run} that was last polled. */
        private long run;

        private final PageRequests requests = new PageRequests();

        private void on(Event event) {
            state = state.after(event);
        }
    }

    /**
     * Creates the component.
     *
     * @param asker sends a request, with whether it is only for the end of the log
     */
    Positions(MessageClock clock, TopicContext context, BiConsumer<Ask, Boolean> asker) {
        this.context = context;
        this.clock = clock;
        this.asker = asker;
        this.ticket = clock.firstNumber();
    }

    private Source source(GlobalId id) {
        return sources.computeIfAbsent(id, key -> new Source());
    }

    /** Takes the positions from the disk. If that was not readable at first, this run's subscribers keep theirs. */
    void restore(Map<GlobalId, Position> stored, GlobalId self, long tail) {
        sources.remove(self);
        sources.forEach((id, source) -> {
            source.liveAfter = source.position == NONE ? OptionalLong.empty() : OptionalLong.of(source.position);
            rewind(source, NONE, 0);
        });
        start(self, tail);
        empty.clear();
        stored.forEach((id, position) -> {
            empty.put(id, position.empty());
            if (position.isKnown()) {
                rewind(source(id), position.sequence(), position.settled());
                source(id).highest = position.highest();
                source(id).unconfirmed = true;
            }
        });
        changed.retainAll(stored.containsKey(self) ? Set.of() : Set.of(self));
    }

    private static void rewind(Source source, long position, long settled) {
        source.on(Event.REWOUND);
        source.requests.missed();
        source.position = position;
        source.settled = settled;
    }

    /** Gives up the positions of a store that is older than the last run. */
    void forgetUnconfirmed() {
        empty.clear();
        sources.values().stream().filter(source -> source.unconfirmed).forEach(source -> rewind(source, NONE, 0));
        unsaved();
        urgent = true;
    }

    Position of(GlobalId id) {
        Source source = sources.getOrDefault(id, new Source());
        return new Position(source.position, source.highest, source.settled, empty.getOrDefault(id, 0L));
    }

    /** Notes that a source's next messages are later than the start of a period of the rules. */
    void settle(GlobalId id, long periodId) {
        if (source(id).settled < periodId) {
            source(id).settled = periodId;
            changed.add(id);
            urgent = true;
        }
    }

    boolean isSettled(GlobalId id) {
        return source(id).settled >= period;
    }

    /**
     * Notes that a member runs without a log, so that whatever it logs will be later than the current rules.
     * Returns whether that is news.
     *
     * @param unchangedSince the first period with these rules. The earliest sighting since then says the most.
     */
    boolean seenEmpty(GlobalId id, long unchangedSince) {
        boolean news = empty.getOrDefault(id, 0L) < unchangedSince;
        if (news) {
            empty.put(id, period);
            changed.add(id);
            urgent = true;
        }
        return news;
    }

    /**
     * Returns, once, whether a position has changed that should be saved now. If a crash lost the change, the node
     * would have to rely on clocks instead.
     */
    boolean takeUrgent() {
        boolean was = urgent;
        urgent = false;
        return was;
    }

    /** Starts at the end of a log. */
    void start(GlobalId id, long sequence) {
        advance(id, sequence);
        source(id).on(Event.REACHED_END);
    }

    private void advance(GlobalId id, long sequence) {
        if (source(id).position != sequence) {
            source(id).highest = Math.max(source(id).highest, source(id).position);
            source(id).position = sequence;
            changed.add(id);
        }
    }

    /** Returns whether a source is known to answer requests. */
    boolean follows(GlobalId id) {
        return sources.containsKey(id);
    }

    boolean isBehind(GlobalId id) {
        return follows(id) && source(id).state.isBehind();
    }

    /** Returns whether a request is under way to a source that has announced a log. */
    boolean awaitsPage(GlobalId id) {
        return follows(id) && source(id).state == SourceState.ASKING && source(id).run != 0;
    }

    /** Returns whether a source is known to have published durable messages. */
    boolean logs(GlobalId id) {
        return follows(id) && source(id).position > 0;
    }

    /** Notes that the subscribers of this run have had a message, so that they get all later ones. */
    void live(GlobalId id, long sequence) {
        source(id).liveAfter = OptionalLong.of(Math.min(source(id).liveAfter.orElse(sequence), sequence));
    }

    /** Returns whether the subscribers of this run get a message, or nothing if only its age can show that. */
    Optional<Boolean> isLive(GlobalId id, long sequence) {
        OptionalLong after = source(id).liveAfter;
        return after.isEmpty() ? Optional.empty() : Optional.of(sequence > after.getAsLong());
    }

    long run(GlobalId id) {
        return source(id).run;
    }

    /** Sets the wanted topics. A position may be behind the end of its log, where new topics must start. */
    void want(Interest next, long periodId) {
        interest = next;
        period = periodId;
        ticket++;
        sources.forEach((id, source) -> {
            source.on(Event.REQUEST_ENDED);
            if (!source.state.isBehind() && !next.equals(Interest.NONE)) {
                boolean direct = context.answersDirectly(id);
                source.endSeconds = direct ? END_SECONDS : 0;
                askForEnd(id, direct);
            }
        });
    }

    /** Asks a source with which this node is in step where its log ends. The two also tell each other their runs. */
    void askForEnd(GlobalId id, boolean direct) {
        asker.accept(
                request(id)
                        .clearAfter()
                        .setMaxBytes(PageRequests.MIN_STREAMED_BYTES)
                        .setDirect(direct)
                        .build(),
                true);
    }

    /** Forgets the positions in the logs of others, which this node has not followed for some time. */
    void clear(GlobalId self) {
        sources.keySet().stream().filter(id -> !id.equals(self)).toList().forEach(id -> {
            sources.remove(id);
            changed.add(id);
        });
    }

    /** Notes that this node may lack messages or wills of a source. */
    void missed(GlobalId id) {
        Source source = sources.get(id);
        if (source != null) {
            if (source.state == SourceState.IN_STEP) {
                live(id, NONE);
            }
            source.on(Event.MISSED);
            source.requests.missed();
        }
    }

    /** Returns whether a durable message in a source's stream is the next one. Otherwise a page will bring it. */
    boolean accept(GlobalId id, Mark mark) {
        Source source = source(id);
        boolean next =
                !source.state.isBehind() || (!source.unconfirmed && mark.getPrevious() == Math.max(0, source.position));
        if (next) {
            live(id, mark.getSequence());
            advance(id, mark.getSequence());
        }
        ask(id);
        return next;
    }

    /** Takes a page, and returns whether the caller must deliver its gaps and the messages above the previous position. */
    boolean accept(GlobalId id, Page page) {
        Source source = source(id);
        long before = source.position;
        long after = page.hasAfter() ? page.getAfter() : NONE;
        if (page.getTicket() != ticket) {
            return false;
        }
        source.unconfirmed = false;
        boolean endsLog = page.getLast() && page.hasEnd();
        if (!source.state.isBehind()) {
            if (endsLog) {
                settle(id, period);
                advance(id, Math.max(before, page.getEnd()));
            }
            return false;
        }
        if (after == source.askedAfter && after <= before) {
            source.on(Event.REQUEST_ENDED);
        }
        // The stream may have brought the first messages of the page meanwhile.
        boolean overtaken = after < before && page.getGapsCount() == 0 && page.hasAfter();
        if (after != before && !overtaken) {
            return false;
        }
        if (page.hasEnd()) {
            advance(id, overtaken ? Math.max(before, page.getEnd()) : page.getEnd());
        }
        if (endsLog) {
            settle(id, period);
        }
        if (page.getLast()) {
            source.on(Event.REACHED_END);
        }
        source.requests.answered(page.getLast(), clock.steadyMillis());
        return true;
    }

    /** Returns a source's opening as the answer to a request of this node, or null if this node must ask. */
    @Nullable
    Page asAnswer(GlobalId id, Page opening) {
        Source source = source(id);
        if (source.unconfirmed || (opening.hasEnd() && opening.getEnd() != Math.max(0, source.position))) {
            return null;
        }
        source.on(Event.MISSED);
        source.run = opening.getOpening().getRun();
        Page.Builder answer =
                opening.toBuilder().setAsker(Items.bytes(context.self())).setTicket(ticket);
        return (source.position == NONE ? answer : answer.setAfter(source.position)).build();
    }

    /** Notes that a source's stream has overtaken its direct page. */
    void overtaken(GlobalId id) {
        if (isBehind(id)) {
            source(id).requests.overtaken();
        }
    }

    /** Returns a number that changes whenever something of a source's log arrives. */
    long progress(GlobalId id) {
        return source(id).position + source(id).requests.receivedParts();
    }

    /** Takes a page that holds only a referral. */
    void refer(GlobalId id, Page page) {
        Source source = source(id);
        if (page.getTicket() == ticket
                && source.state.isBehind()
                && (page.hasAfter() ? page.getAfter() : NONE) == source.askedAfter
                && source.requests.follow(page.getReferral())) {
            source.on(Event.REQUEST_ENDED);
            ask(id);
        }
    }

    /** Returns the parcel that a part completes, or null. Only a source that was asked can make this node keep parts. */
    @Nullable
    ByteString assemble(GlobalId id, ParcelFrame part) {
        if (part.getData().size() == part.getSize()) {
            return part.getData();
        }
        return isBehind(id) ? source(id).requests.assemble(part) : null;
    }

    /** Asks a source for its next page, unless none is needed or one is under way. */
    void ask(GlobalId id) {
        Source source = source(id);
        if (source.state == SourceState.BEHIND && !interest(id).equals(Interest.NONE)) {
            source.on(Event.ASKED);
            source.askedAfter = source.position;
            asker.accept(
                    source.requests.sending(
                            request(id),
                            clock.steadyMillis(),
                            context.answersDirectly(id),
                            context.direct().connection(id)),
                    false);
        }
    }

    /** Returns what tells a source how far this node has got. Without a connection, the stream costs less than a new one. */
    Ask receipt(GlobalId id, Accepted accepted) {
        Ask.Builder receipt = request(id)
                .setReceipt(true)
                .setAccepted(accepted)
                .setDirect(context.direct().connection(id) != 0);
        return (accepted.getInterestCount() > 0 ? receipt : receipt.clearInterest()).build();
    }

    /** MQTT clients get this node's own messages on any topic. */
    private Interest interest(GlobalId source) {
        return source.equals(context.self()) ? Interest.ALL : interest;
    }

    private Ask.Builder request(GlobalId id) {
        Position position = of(id);
        Ask.Builder ask = Ask.newBuilder()
                .setSource(Items.bytes(id))
                .setTicket(ticket)
                .setSendsReceipts(true)
                .addAllInterest(interest(id).patterns());
        return position.isKnown() ? ask.setAfter(position.sequence()) : ask;
    }

    /** Lets a second pass for a source that answers requests. */
    void poll(GlobalId id, TopicContext.Standing standing, boolean mayAsk) {
        Source source = source(id);
        boolean restarted = source.run != standing.run() && source.run != 0;
        source.run = standing.run();
        if (restarted || source.state == SourceState.IDLE || !standing.alive()) {
            missed(id);
            source.requests.reset();
        }
        if (source.requests.poll(context.direct().connection(id))) {
            source.on(Event.REQUEST_ENDED);
        }
        if (source.endSeconds > 0 && --source.endSeconds == 0 && !source.state.isBehind() && !isSettled(id)) {
            askForEnd(id, false);
        }
        if (standing.alive() && mayAsk) {
            ask(id);
        }
    }

    /** Stops waiting for the pages of a source that has none for this node. Its position stays on the disk. */
    void stopFollowing(GlobalId id) {
        if (follows(id)) {
            source(id).on(Event.UNWANTED);
        }
    }

    boolean hasChanges() {
        return !changed.isEmpty();
    }

    /** Returns the positions that have changed since the last call. */
    Map<GlobalId, Position> takeChanges() {
        Map<GlobalId, Position> taken = new HashMap<>();
        changed.forEach(id -> taken.put(id, of(id)));
        changed.clear();
        return taken;
    }

    /** Counts all positions as changed, because the disk may lack them. */
    void unsaved() {
        changed.addAll(sources.keySet());
        changed.addAll(empty.keySet());
    }
}
