package egoist.node.pubsub;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.store.Contents;
import egoist.node.wire.DurableWire.Runs;
import egoist.node.wire.DurableWire.SavedRuns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Detects that this node's message database has been rolled back, for example by restoring a backup. Each time the node
 * starts, it records a new id in the database, and sends that id to other nodes. Those nodes remember the latest ids,
 * and later send them back to this node. If this node gets back an id that its database lacks, the database is out of
 * date.
 *
 * <p>The database is also out of date if another node has read this node's on-disk message log beyond the log's present
 * end.
 *
 * <p>The database also holds <em>retained</em> messages: the latest value of each topic, kept for future subscribers.
 * After a rollback, some of them may be messages that this node has since replaced or deleted. When this node resends a
 * retained message, it therefore says after which of its starts the message was published. A receiver that knows of a
 * later replacement or deletion reports it, and this node then drops the outdated message.
 *
 * <p>Callers must hold the lock of {@link Deliveries}.
 */
final class RunHistory {
    private static final String KEY = "runs";
    private static final String MEMBER = KEY + "/";
    private static final int MAX_OWN = 64;

    /** More than one, because a restored node may start again before it has heard the answer. */
    private static final int MAX_SEEN = 4;

    private final long run;
    private final BiConsumer<String, ByteString> facts;
    private final Map<GlobalId, Runs> seen = new HashMap<>();
    private SavedRuns saved;

    /** Whether this run has read a store that has not been found to be old. */
    private boolean trustsStore;

    /** The end of that store's log at the start. */
    private long tail;

    /** @param facts takes what the store must remember */
    RunHistory(long run, BiConsumer<String, ByteString> facts) {
        this.run = run;
        this.facts = facts;
        this.saved = SavedRuns.newBuilder().addRuns(run).setIgnoredUpTo(run).build();
        facts.accept(KEY, saved.toByteString());
    }

    /** Returns whether some member should be able to tell if the store is current. */
    boolean load(Contents contents) {
        trustsStore = true;
        tail = contents.tail;
        SavedRuns.Builder next = contents.fact(KEY, SavedRuns.parser(), SavedRuns.getDefaultInstance()).toBuilder();
        List<Long> runs = List.copyOf(next.getRunsList());
        if (runs.isEmpty()) { // version 2 lists none, but its ids are the times of its runs
            next.setIgnoredUpTo(Math.max(contents.lastId, tail));
        } else if (runs.size() >= MAX_OWN) {
            next.setIgnoredUpTo(Math.max(next.getIgnoredUpTo(), runs.get(0)))
                    .clearRuns()
                    .addAllRuns(runs.subList(1, runs.size()));
        }
        save(next.addRuns(run));
        contents.factsOfMembers(MEMBER, Runs.parser(), Runs.getDefaultInstance())
                .forEach(seen::putIfAbsent);
        return seen.values().stream().anyMatch(one -> one.getSeenCount() > 0 && !one.getOneSided());
    }

    private void save(SavedRuns.Builder next) {
        saved = next.build();
        facts.accept(KEY, saved.toByteString());
    }

    /** Notes the run that a member has named in a request or an answer, or nothing for 0. */
    void met(GlobalId member, long itsRun) {
        saw(member, itsRun);
        if (seen(member).getOneSided()) {
            note(member, seen(member).toBuilder().clearOneSided().build());
        }
    }

    /** Notes the run that a member has named in its opening, or nothing for 0. */
    void overheard(GlobalId member, long itsRun) {
        if (seen(member).getSeenCount() == 0) {
            seen.put(member, seen(member).toBuilder().setOneSided(true).build());
        }
        saw(member, itsRun);
    }

    private void saw(GlobalId member, long itsRun) {
        List<Long> known = seen(member).getSeenList();
        if (itsRun != 0 && !known.contains(itsRun)) {
            List<Long> runs = new ArrayList<>(known.subList(Math.max(0, known.size() + 1 - MAX_SEEN), known.size()));
            runs.add(itsRun);
            note(member, seen(member).toBuilder().clearSeen().addAllSeen(runs).build());
        }
    }

    /** Notes that a member's record of some time has announced no log. */
    void sawEmpty(GlobalId member, long micros) {
        note(member, seen(member).toBuilder().setSeenEmpty(micros).build());
    }

    /** Returns whether {@link #sawEmpty} came before a time of the member's clock. */
    boolean sawEmptyBefore(GlobalId member, long millis) {
        long micros = seen(member).getSeenEmpty();
        return micros != 0 && TimeUnit.MICROSECONDS.toMillis(micros) < millis;
    }

    /** Notes a member's {@link #restored}, and returns whether that is news. */
    boolean sawRestored(GlobalId member, long incarnation) {
        boolean news = incarnation != 0 && incarnation != seen(member).getSeenRestored();
        if (news) {
            note(member, seen(member).toBuilder().setSeenRestored(incarnation).build());
        }
        return news;
    }

    /** Notes whether a member runs without the log that it had, and returns whether that is news. */
    @CanIgnoreReturnValue
    boolean sawWithoutLog(GlobalId member, boolean yes) {
        boolean news = yes != seen(member).getSeenWithoutLog();
        if (news) {
            note(member, seen(member).toBuilder().setSeenWithoutLog(yes).build());
        }
        return news;
    }

    /** Notes whether a member is gone for good. */
    void sawRemoved(GlobalId member, boolean yes) {
        if (yes != isSeenRemoved(member)) {
            note(member, seen(member).toBuilder().setSeenRemoved(yes).build());
        }
    }

    void forget(GlobalId member) {
        seen.remove(member);
        facts.accept(MEMBER + member, ByteString.EMPTY);
    }

    boolean isSeenRemoved(GlobalId member) {
        return seen(member).getSeenRemoved();
    }

    /** Returns the members about which anything is noted. */
    Set<GlobalId> members() {
        return seen.keySet();
    }

    private Runs seen(GlobalId member) {
        return seen.getOrDefault(member, Runs.getDefaultInstance());
    }

    private void note(GlobalId member, Runs runs) {
        seen.put(member, runs);
        facts.accept(MEMBER + member, runs.toByteString());
    }

    /**
     * Returns what to tell a member. This run is named only once the store has recorded it, because the next run would
     * otherwise conclude that the store is outdated.
     */
    Runs tell(GlobalId member, boolean recorded) {
        return Runs.newBuilder()
                .addAllSeen(seen(member).getSeenList())
                .setSeenUnconverted(seen(member).getSeenUnconverted())
                .setOwn(recorded ? run : 0)
                .build();
    }

    /** Returns whether a member has seen a run that the store has missed. */
    boolean hasMissed(Runs told) {
        return trustsStore && lacks(saved, told);
    }

    /** Returns the runs that the store lists, unless no member could show that it has missed one. */
    Optional<SavedRuns> doubtable() {
        return trustsStore ? Optional.of(saved) : Optional.empty();
    }

    /** Returns whether this node has seen a run that a member's store has missed. */
    boolean outdates(GlobalId member, SavedRuns itsRuns) {
        return itsRuns.getRunsCount() > 0 && lacks(itsRuns, seen(member));
    }

    private static boolean lacks(SavedRuns saved, Runs told) {
        // A store of format 2 lists no runs. One that has been converted has missed any later run in that format.
        boolean downgraded = told.getSeenUnconverted() > Math.max(saved.getIgnoredUpTo(), saved.getRuns(0));
        boolean unlisted = told.getSeenList().stream()
                .anyMatch(one ->
                        one > saved.getIgnoredUpTo() && !saved.getRunsList().contains(one));
        return downgraded || unlisted;
    }

    /** Returns whether a member has had a message of an earlier run that the log lacks. */
    boolean hasMissed(long sequence) {
        return trustsStore && sequence > Math.max(tail, saved.getIgnoredUpTo()) && sequence < run;
    }

    /** Notes that the store was older, so that neither this member nor another shows that again. */
    void restored(Runs told, long incarnation) {
        long latest = told.getSeenList().stream().reduce(Math.max(run, told.getSeenUnconverted()), Math::max);
        save(saved.toBuilder().setIgnoredUpTo(latest).setRestored(incarnation));
        trustsStore = false;
    }

    /** Notes that the store lacks retained messages of the last run, so that members keep them as after a restore. */
    void missedChanges(long incarnation) {
        save(saved.toBuilder().setRestored(incarnation));
    }

    /**
     * Returns the incarnation that last found the store to be outdated, or 0. Pages carry it in their field
     * {@code restored}.
     */
    long restored() {
        return saved.getRestored();
    }
}
