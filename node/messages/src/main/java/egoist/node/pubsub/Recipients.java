package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.TopicContext.Admission;
import egoist.node.pubsub.TopicContext.Standing;
import egoist.node.pubsub.forwarding.Acceptance;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.store.Contents;
import egoist.node.pubsub.store.LogSpace;
import egoist.node.pubsub.store.LogSpace.Lack;
import egoist.node.pubsub.store.LogSpace.Recipient;
import egoist.node.pubsub.store.Store;
import egoist.node.pubsub.store.StoreConsumer;
import egoist.node.pubsub.store.StoreHolder;
import egoist.node.pubsub.store.Tables;
import egoist.node.wire.DurableWire.Accepted;
import egoist.node.wire.DurableWire.Ask;
import egoist.node.wire.DurableWire.Parcel;
import egoist.node.wire.DurableWire.SavedRecipient;
import egoist.protocol.forwarding.dissemination.Interest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which other nodes want this node's durable messages, how far each has read this node's log, and since when
 * each has been absent. This information survives restarts, and determines which messages the log may delete.
 * Thread-safe.
 *
 * <p>Nodes announce the topics and publishers that they accept, and each request for missed messages shows how far its
 * sender has read. A node that is up to date sends no requests, however. As the log grows, this node therefore calls on
 * all nodes to report their progress in <em>receipts</em>. Requests and receipts also say exactly what their sender
 * accepts from this node, which its announcement only approximates.
 */
final class Recipients {
    private static final String KEY = "recipients/";

    /** Longer than it takes to find the members after a start, or for a starting member to announce its topics. */
    private static final int PATIENCE_SECONDS = 120;

    /** How often a call is repeated. A log that is half full calls even if it does not grow. */
    private static final int REPEAT_SECONDS = 30;

    private final LogSpace space;
    private final Store store;
    private final MessageClock clock;
    private final TopicContext context;
    private final Map<GlobalId, Member> members = new LinkedHashMap<>();

    /** What this node's own sessions lack of its log, if anything. */
    private List<Recipient> own = List.of();

    /** The end of the log at the last poll. A member that has appeared since then may lack what follows. */
    private long polledTail;

    private long seconds;
    private long calledSeconds = -REPEAT_SECONDS;
    private long calledBytes;

    private static final class Member {
        private final SavedRecipient.Builder state;
        private SavedRecipient saved;
        private boolean alive;
        private boolean owesAnswer;
        private int secondsWithoutTopics;
        private int secondsSinceEnded;

        private Member(SavedRecipient saved) {
            this.saved = saved;
            this.state = saved.toBuilder();
        }

        private Recipient recipient(GlobalId id) {
            long after = Math.max(state.getAfter(), state.getEndedAt());
            return new Recipient(
                    id,
                    Math.max(after, state.getReached()),
                    new Interest(state.hasAccepted() ? state.getAccepted().getInterestList() : state.getInterestList()),
                    after,
                    new Interest(state.getBacklogInterestList()));
        }
    }

    Recipients(LogSpace space, Store store, MessageClock clock, TopicContext context) {
        this.space = space;
        this.store = store;
        this.clock = clock;
        this.context = context;
    }

    synchronized void load(Contents contents) {
        contents.factsOfMembers(KEY, SavedRecipient.parser(), SavedRecipient.getDefaultInstance())
                .forEach((id, saved) -> members.put(id, new Member(saved)));
        polledTail = contents.tail;
    }

    /** Takes a member's request or receipt. */
    synchronized void heard(GlobalId id, Ask ask) {
        List<Long> accepted = ask.hasAccepted() ? ask.getAccepted().getInterestList() : ask.getInterestList();
        if (Math.max(accepted.size(), ask.getBacklogInterestCount()) > Interest.MAX_PATTERNS) {
            return;
        }
        Member member = member(id);
        member.owesAnswer = false;
        accept(member, accepted);
        if (ask.hasAfter() && !ask.getStoreUnread()) {
            member.state
                    .setAfter(ask.getAfter())
                    .setReached(ask.getReached())
                    .clearBacklogInterest()
                    .addAllBacklogInterest(ask.getBacklogInterestList());
        }
    }

    private Member member(GlobalId id) {
        return members.computeIfAbsent(id, key -> {
            Member member = new Member(SavedRecipient.getDefaultInstance());
            member.state.setAfter(polledTail);
            return member;
        });
    }

    private void accept(Member member, List<Long> patterns) {
        if (member.state.getIndifferent() && !patterns.isEmpty()) {
            member.state.setAfter(polledTail);
        }
        member.state
                .setIndifferent(patterns.isEmpty())
                .setAccepted(Accepted.newBuilder().addAllInterest(patterns));
    }

    /** Reads the members' records, and stores what has changed. Must be called once a second, and before the log is first used. */
    synchronized void poll(long tail) {
        Map<GlobalId, Acceptance> interests = context.interests();
        interests.forEach(this::follow);
        Map<GlobalId, Standing> standings = context.members();
        for (GlobalId id : List.copyOf(members.keySet())) {
            Member member = member(id);
            watch(member, standings.getOrDefault(id, Standing.ABSENT), Acceptance.NONE.equals(interests.get(id)));
            boolean needless = member.state.getIndifferent() && !member.alive && !interests.containsKey(id);
            if (isRemoved(id) || (needless && seconds > PATIENCE_SECONDS)) {
                members.remove(id);
                store.insist(database -> Tables.putFact(database, KEY + id, ByteString.EMPTY));
            } else {
                save(id, member);
            }
        }
        publish();
        polledTail = Math.max(polledTail, tail);
        seconds++;
    }

    /** If this node's own certificate seems invalid too, its clock may be the reason why a member seems to have expired. */
    private boolean isRemoved(GlobalId id) {
        Admission self = context.admission(context.self());
        Admission other = context.admission(id);
        boolean expiredEarlier = other != null && !other.isValid() && seconds > PATIENCE_SECONDS;
        return self != null && self.isValid() && (expiredEarlier || context.isRemoved(id));
    }

    private void save(GlobalId id, Member member) {
        SavedRecipient next = member.state.build();
        if (!member.saved.equals(next)) {
            member.saved = next;
            store.insist(database -> Tables.putFact(database, KEY + id, next.toByteString()));
        }
    }

    /** Gives the log the members' latest positions. */
    synchronized void publish() {
        space.follow(Stream.concat(
                        own.stream(),
                        members.entrySet().stream()
                                .filter(one -> !one.getValue().state.getIndifferent())
                                .map(one -> one.getValue().recipient(one.getKey())))
                .toList());
    }

    /** Sets what this node's own sessions lack of its log, or null for nothing. */
    synchronized void followOwn(Backlogs.@Nullable Claim claim) {
        if (claim != null || !own.isEmpty()) {
            own = claim == null
                    ? List.of()
                    : List.of(new Recipient(
                            context.self(), claim.after(), Interest.NONE, claim.after(), Interest.of(claim.filters())));
            publish();
        }
    }

    private void follow(GlobalId id, Acceptance stated) {
        if (stated.equals(Acceptance.NONE)) {
            return;
        }
        Member member = member(id);
        SavedRecipient.Builder state = member.state.setName(context.claimedName(id));
        if (!stated.interest().patterns().equals(state.getInterestList())
                || !stated.sources().equals(state.getSourcesList())) {
            state.clearInterest().addAllInterest(stated.interest().patterns());
            state.clearSources().addAllSources(stated.sources());
            accept(
                    member,
                    stated.from(context.self(), context.claimedName(context.self()))
                            .patterns());
        }
    }

    /** A node announces no topics while it starts, and then gets no calls, so only time shows that it wants none. */
    private void watch(Member member, Standing standing, boolean wantsNothing) {
        member.alive = standing.alive();
        member.secondsWithoutTopics = member.alive && wantsNothing ? member.secondsWithoutTopics + 1 : 0;
        if (member.secondsWithoutTopics > PATIENCE_SECONDS) {
            accept(member, List.of());
            member.state.clearInterest();
        }
        if (member.alive) {
            member.state.clearAwayMillis();
        } else if (member.state.getAwayMillis() == 0) {
            member.state.setAwayMillis(clock.stamp());
        }
    }

    /**
     * Returns the call for receipts that is due, if any. Must be called once a second. All members are called at the
     * latest when the log has grown by another 1/32 of its maximum size, but only if some running member may lack that
     * many bytes.
     */
    synchronized Optional<Parcel> dueCall() {
        long step = space.stepBytes();
        boolean due = space.addedBytes() - calledBytes >= step
                || (space.isHalfFull() && seconds - calledSeconds >= REPEAT_SECONDS);
        if (due && !runningThatLack(step).isEmpty()) {
            calledBytes = space.addedBytes();
            calledSeconds = seconds;
            return Optional.of(call(List.of()));
        }
        // A member that was ended counts again once it answers, but one that is up to date would never ask.
        List<GlobalId> ended = new ArrayList<>();
        members.forEach((id, member) -> {
            boolean awaited = member.alive && member.state.getEndedAt() != 0 && !member.state.hasAccepted();
            member.secondsSinceEnded = awaited ? member.secondsSinceEnded + 1 : 0;
            if (member.secondsSinceEnded % REPEAT_SECONDS == 1) {
                ended.add(id);
            }
        });
        return ended.isEmpty() ? Optional.empty() : Optional.of(call(ended));
    }

    /** Returns a call for the running members that may lack a message, if there are any. */
    synchronized Optional<Parcel> callLacking() {
        Set<GlobalId> lacking = runningThatLack(1);
        members.forEach((id, member) -> member.owesAnswer = lacking.contains(id));
        return lacking.isEmpty() ? Optional.empty() : Optional.of(call(lacking));
    }

    /** Returns whether all members have answered {@link #callLacking}. */
    synchronized boolean isAnswered() {
        return members.values().stream().noneMatch(member -> member.owesAnswer);
    }

    private static Parcel call(Collection<GlobalId> only) {
        return Parcel.newBuilder()
                .setReset(true)
                .setWantsReceipts(true)
                .addAllReceiptsFrom(only.stream().map(Items::bytes).toList())
                .build();
    }

    private Set<GlobalId> runningThatLack(long minBytes) {
        Map<GlobalId, Lack> lacked = space.lacked();
        return members.entrySet().stream()
                .filter(one -> one.getValue().alive
                        && lacked.getOrDefault(one.getKey(), Lack.NONE).bytes() >= minBytes)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the members for which messages are kept, or would be. */
    synchronized List<StoreConsumer> consumers(long maxBytes) {
        Map<GlobalId, Lack> lacked = space.lacked();
        List<StoreConsumer> consumers = new ArrayList<>();
        members.forEach((id, member) -> {
            if (!member.state.getIndifferent()) {
                String name = member.state.getName().isEmpty() ? id.toString() : member.state.getName();
                Lack lack = lacked.getOrDefault(id, Lack.NONE);
                consumers.add(new StoreConsumer(
                        new StoreHolder(StoreHolder.Kind.MEMBER, name, id.toString(), lack.bytes(), maxBytes),
                        lack.messages(),
                        StoreConsumer.away(member.state.getAwayMillis(), clock),
                        List.of()));
            }
        });
        return consumers;
    }

    /** Stops keeping the messages up to the log's present end for a member, and later ones until it is heard again. */
    synchronized void end(GlobalId id, long tail) {
        Member member = member(id);
        member.state.setIndifferent(true).clearAccepted().setEndedAt(Math.max(1, Math.max(tail, polledTail)));
        save(id, member);
        publish();
    }

    /**
     * Ends the absent members that an operator has told this node to forget, also if no message is kept for them yet.
     * Returns whether there were any.
     *
     * @param meant tests a member's id and name
     */
    synchronized boolean forget(BiPredicate<GlobalId, String> meant, long tail) {
        context.interests().forEach(this::follow);
        Map<GlobalId, Standing> standings = context.members();
        List<GlobalId> forgotten = members.keySet().stream()
                .filter(id -> !standings.getOrDefault(id, Standing.ABSENT).alive())
                .filter(id -> !member(id).state.getIndifferent()
                        && meant.test(id, member(id).state.getName()))
                .toList();
        forgotten.forEach(id -> end(id, tail));
        return !forgotten.isEmpty();
    }
}
