package egoist.node.topic.internal;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.topic.internal.message.DurableWire.Runs;
import egoist.node.topic.internal.message.DurableWire.SavedRuns;
import egoist.node.topic.internal.store.Contents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Finds out whether the store is older than this node's last run. The store lists the runs that have used it, and nodes tell
 * each other the runs that they have seen. Guarded by {@link Deliveries}.
 */
final class RunHistory {
    private static final String KEY = "runs";
    private static final String MEMBER = KEY + "/";
    private static final int MAX_OWN = 64;
    private static final long SKEW_STEP_MILLIS = 1000;

    /** More than one, because a restored node may start again before it has heard the answer. */
    private static final int MAX_SEEN = 4;

    private final long run;
    private final BiConsumer<String, ByteString> facts;
    private final Map<GlobalId, Runs> seen = new HashMap<>();
    private SavedRuns saved;

    /** The end of the log at the start; -1 if this run has read no store. */
    private long tail = -1;

    /** @param facts takes what the store must remember */
    RunHistory(long run, BiConsumer<String, ByteString> facts) {
        this.run = run;
        this.facts = facts;
        this.saved = SavedRuns.newBuilder().addRuns(run).setFloor(run).build();
        facts.accept(KEY, saved.toByteString());
    }

    /** Returns whether some member should be able to tell if the store is current. */
    boolean load(Contents contents) {
        tail = contents.tail;
        SavedRuns.Builder next = contents.fact(KEY, SavedRuns.parser(), SavedRuns.getDefaultInstance()).toBuilder();
        List<Long> runs = List.copyOf(next.getRunsList());
        if (runs.isEmpty()) { // version 2 lists none, but its ids are the times of its runs
            next.setFloor(Math.max(contents.lastId, tail));
        } else if (runs.size() >= MAX_OWN) {
            next.setFloor(Math.max(next.getFloor(), runs.get(0))).clearRuns().addAllRuns(runs.subList(1, runs.size()));
        }
        save(next.addRuns(run));
        List<String> members = contents.facts.keySet().stream()
                .filter(key -> key.matches(MEMBER + "[0-9a-f]{32}"))
                .toList();
        for (String key : members) {
            seen.putIfAbsent(
                    GlobalId.parse(key.substring(MEMBER.length())),
                    contents.fact(key, Runs.parser(), Runs.getDefaultInstance()));
        }
        return seen.values().stream().anyMatch(one -> one.getSeenCount() > 0);
    }

    private void save(SavedRuns.Builder next) {
        saved = next.build();
        facts.accept(KEY, saved.toByteString());
    }

    /** Notes a run of another member, or nothing for 0. */
    void saw(GlobalId member, long itsRun) {
        List<Long> known = seen(member).getSeenList();
        if (itsRun != 0 && !known.contains(itsRun)) {
            List<Long> runs = new ArrayList<>(known.subList(Math.max(0, known.size() + 1 - MAX_SEEN), known.size()));
            runs.add(itsRun);
            note(member, seen(member).toBuilder().clearSeen().addAllSeen(runs).build());
        }
    }

    void sawUntold(GlobalId member, Surroundings.UntoldRun untold) {
        if (!untold.hasStore()) {
            saw(member, untold.micros());
        } else if (untold.micros() > seen(member).getSeenUnconverted()) {
            note(
                    member,
                    seen(member).toBuilder().setSeenUnconverted(untold.micros()).build());
        }
    }

    /** Notes that a member's record of some time has announced no log. */
    void sawEmpty(GlobalId member, long micros) {
        note(member, seen(member).toBuilder().setSeenEmpty(micros).build());
    }

    /** Returns the time of {@link #sawEmpty} in milliseconds, or {@link Long#MAX_VALUE}. */
    long emptyMillis(GlobalId member) {
        long micros = seen(member).getSeenEmpty();
        return micros == 0 ? Long.MAX_VALUE : TimeUnit.MICROSECONDS.toMillis(micros);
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

    /** Notes how far this node's clock is ahead of a member's, unless the change could be due to the network. */
    void sawSkew(GlobalId member, long millis) {
        if (Math.abs(millis - skewMillis(member)) > SKEW_STEP_MILLIS) {
            note(member, seen(member).toBuilder().setSkewMillis(millis).build());
        }
    }

    long skewMillis(GlobalId member) {
        return seen(member).getSkewMillis();
    }

    private Runs seen(GlobalId member) {
        return seen.getOrDefault(member, Runs.getDefaultInstance());
    }

    private void note(GlobalId member, Runs runs) {
        seen.put(member, runs);
        facts.accept(MEMBER + member, runs.toByteString());
    }

    /** Returns what to tell a member. A run that the store has not recorded must stay unknown, or the next would take it for lost. */
    Runs tell(GlobalId member, boolean recorded) {
        return Runs.newBuilder()
                .addAllSeen(seen(member).getSeenList())
                .setSeenUnconverted(seen(member).getSeenUnconverted())
                .setOwn(recorded ? run : 0)
                .build();
    }

    /** Returns whether a member has seen a run that the store has missed. */
    boolean hasMissed(Runs told) {
        // The first listed run has converted the file, so version 0.6 may have used it until then.
        boolean downgraded = told.getSeenUnconverted() > Math.max(saved.getFloor(), saved.getRuns(0));
        boolean unlisted = told.getSeenList().stream()
                .anyMatch(one -> one > saved.getFloor() && !saved.getRunsList().contains(one));
        return tail >= 0 && (downgraded || unlisted);
    }

    /** Returns whether a member has had a message of an earlier run that the log lacks. */
    boolean hasMissed(long sequence) {
        return tail >= 0 && sequence > Math.max(tail, saved.getFloor()) && sequence < run;
    }

    /** Notes that the store was older, so that neither this member nor another shows that again. */
    void restored(Runs told, long incarnation) {
        long latest = told.getSeenList().stream().reduce(Math.max(run, told.getSeenUnconverted()), Math::max);
        save(saved.toBuilder().setFloor(latest).setRestored(incarnation));
        tail = -1;
    }

    /** Returns {@link Page#getRestored}. */
    long restored() {
        return saved.getRestored();
    }
}
