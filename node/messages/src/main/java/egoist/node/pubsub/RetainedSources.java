package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.stream.rule.Audience;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Keeps this node's copy of each publisher's retained messages up to date. As in MQTT, a retained message is the latest
 * value of a topic, which is kept for future subscribers. The copy is <em>complete</em> if the publisher has sent its
 * full set of retained messages, and none of its messages have been lost since. While a copy is incomplete, this class
 * tells the node when to request the full set again, with exponential backoff. Not thread-safe.
 */
final class RetainedSources {
    private static final int FIRST_PAUSE_SECONDS = 2;
    private static final int MAX_PAUSE_SECONDS = 64;

    /** Longer than the time between two batches of a restatement on a slow line. */
    private static final int QUIET_SECONDS = 16;

    /** How long a source's first retained message may be ahead of the record that announces it. */
    private static final int GRACE_SECONDS = 5;

    private final RetainedStore store;
    private final LongSupplier version;
    private final Map<GlobalId, Source> sources = new HashMap<>();

    /**
     * A member whose record this node holds.
     *
     * @param run differs between the member's runs; 0 if it retains nothing that the rules accept
     * @param audiences the audiences of the rules that admit it, which change when a name becomes known
     */
    record Holder(long run, boolean alive, Set<Audience> audiences) {}

    private enum State {
        INCOMPLETE,
        RESTATING,
        COMPLETE
    }

    private static final class Source {
        private State state = State.INCOMPLETE;
        /** The run in the source's record, or 0 before that has arrived. */
        private long run;

        /** The audiences that included the source when its last restatement began. */
        private Set<Audience> audiences = Set.of();

        /** The {@link Subscriptions#version} when the store was last complete under the current rules, or -1. */
        private long completeVersion = -1;

        /** Whether a request is unanswered, and the stream has lost nothing since. */
        private boolean awaited;

        private int unannouncedSeconds;
        private int waitSeconds;
        private int pauseSeconds = FIRST_PAUSE_SECONDS;
    }

    /**
     * Creates the component.
     *
     * @param version supplies the {@link Subscriptions#version}
     */
    RetainedSources(RetainedStore store, LongSupplier version) {
        this.store = store;
        this.version = version;
    }

    private Source source(GlobalId id) {
        return sources.computeIfAbsent(id, key -> new Source());
    }

    /** Stores a published or restated message, with the result of {@link RetainedStore#put}. */
    RetainedStore.Change put(Delivery message, boolean replayed) {
        boolean complete = source(message.origin.member()).state == State.COMPLETE;
        return complete && message.entry.kind() != Body.Kind.MESSAGE
                ? RetainedStore.Change.NO_NEWS
                : store.put(message, replayed);
    }

    /** Notes a restated message. The answer to this node's request comes after those to others, so it is not late yet. */
    void sawRestated(GlobalId id) {
        Source source = sources.get(id);
        if (source != null && source.awaited) {
            source.waitSeconds = Math.max(source.waitSeconds, QUIET_SECONDS);
        }
    }

    void begin(GlobalId id, Set<Audience> audiences) {
        if (source(id).state == State.INCOMPLETE) {
            source(id).state = State.RESTATING;
            source(id).awaited = false;
            source(id).audiences = audiences;
            store.doubt(id);
        }
    }

    void end(GlobalId id) {
        Source source = source(id);
        if (source.state == State.RESTATING) {
            source.state = State.COMPLETE;
            source.waitSeconds = 0;
            source.pauseSeconds = FIRST_PAUSE_SECONDS;
            store.withdrawUnconfirmed(id, version.getAsLong());
        }
    }

    /** Returns whether this node needs a source's retained messages, and none are under way. */
    boolean lacks(GlobalId id) {
        return !sources.containsKey(id) || source(id).state == State.INCOMPLETE;
    }

    /** Notes that a source has promised a restatement. */
    void expect(GlobalId id) {
        source(id).awaited = true;
        sawRestated(id);
    }

    /** Takes the run of a source from its opening, which may be ahead of its record. */
    void opened(GlobalId id, long run) {
        source(id).run = run;
    }

    /** Notes that this node may lack messages of a source. */
    void missed(GlobalId id) {
        Source source = sources.get(id);
        if (source != null) {
            source.state = State.INCOMPLETE;
            source.awaited = false;
        }
    }

    private void missedAll() {
        sources.keySet().forEach(this::missed);
    }

    void rulesChanged() {
        missedAll();
        sources.values().forEach(source -> source.completeVersion = -1);
    }

    /** Returns the last version of the filters that have had all earlier values of a source, so that any other is news to them. */
    long completeVersion(GlobalId id) {
        return source(id).completeVersion;
    }

    /** Returns a source if it must be asked for a restatement and has not been asked lately, or else nothing. */
    List<GlobalId> requestNow(GlobalId id) {
        Source source = source(id);
        if (source.state != State.INCOMPLETE || source.waitSeconds > 0) {
            return List.of();
        }
        source.awaited = true;
        source.waitSeconds = source.pauseSeconds;
        source.pauseSeconds = Math.min(MAX_PAUSE_SECONDS, 2 * source.pauseSeconds);
        return List.of(id);
    }

    /**
     * Withdraws the messages of removed members, and of those that run without any. The messages of a member that is away
     * stay. Must be called once a second.
     *
     * @param exposed runs if a message has ended that may have replaced others
     * @return the sources to ask for a restatement
     */
    List<GlobalId> poll(Map<GlobalId, Holder> holders, Predicate<GlobalId> removed, Runnable exposed) {
        Map.copyOf(sources).forEach((id, source) -> {
            Holder holder = holders.get(id);
            boolean unannounced = holder != null && holder.alive && holder.run == 0;
            source.unannouncedSeconds = unannounced ? source.unannouncedSeconds + 1 : 0;
            if (source.unannouncedSeconds > GRACE_SECONDS || removed.test(id)) {
                sources.remove(id);
                store.withdraw(id, version.getAsLong());
            }
        });
        if (store.takeExposed()) {
            missedAll();
            exposed.run();
        }
        List<GlobalId> asked = new ArrayList<>();
        holders.forEach((id, holder) -> {
            if (holder.run != 0) {
                asked.addAll(poll(id, holder));
            }
        });
        return asked;
    }

    private List<GlobalId> poll(GlobalId id, Holder holder) {
        Source source = source(id);
        if (!source.audiences.containsAll(holder.audiences) || (source.run != 0 && source.run != holder.run)) {
            missed(id);
        }
        if (!source.audiences.containsAll(holder.audiences)) {
            source.completeVersion = -1;
        } else if (holder.alive && source.state == State.COMPLETE) {
            source.completeVersion = version.getAsLong();
        }
        source.run = holder.run;
        if (!holder.alive) {
            source.waitSeconds = 0;
            source.pauseSeconds = FIRST_PAUSE_SECONDS;
            return List.of();
        }
        source.waitSeconds--;
        return requestNow(id);
    }
}
