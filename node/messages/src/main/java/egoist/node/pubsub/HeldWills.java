package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.message.RecentTopics;
import egoist.node.pubsub.store.OutdatedRows;
import egoist.node.pubsub.store.Store;
import egoist.node.pubsub.store.Tables;
import egoist.node.wire.DurableWire.Mark;
import egoist.node.wire.DurableWire.Testament;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keeps copies of the last-will messages of MQTT clients that are connected to other nodes. If one of those nodes
 * fails, this node delivers the wills of its clients to the local subscribers. A delivered will is remembered, so that
 * it is not delivered twice if the failed node returns and publishes it. Callers must hold the lock of
 * {@link Deliveries}.
 */
final class HeldWills {
    /** The time to wait for the last messages of a source that has shut down cleanly. */
    private static final long FAILED_MILLIS = 1000;

    /** The time that a source gets to send its wills after a restart. */
    private static final long RESTARTED_MILLIS = 10_000;

    /** The time for this node to find the members after its own start. */
    private static final long JOINING_MILLIS = 30_000;

    private static final int CLAIMS_BYTES = 2 << 20;
    private static final int CLAIM_BYTES = 160;

    private final Consumer<Store.Work> changes;
    private final OutdatedRows outdated;
    private final MessageClock clock;
    private final Map<GlobalId, Source> sources = new LinkedHashMap<>();

    /** The latest will with each key, on any node. It outlasts that will. */
    private final RecentTopics<Key, Claim> claims =
            new RecentTopics<>(CLAIMS_BYTES, key -> CLAIM_BYTES + Body.topicBytes(key.topic), claim -> {});

    /** The topic keeps a member from superseding a will on a topic on which the rules do not accept it. */
    private record Key(long hash, String topic) {
        Key(Testament will) {
            this(will.getKey(), will.getMessage().getTopic());
        }
    }

    private record Claim(GlobalId source, long since) {}

    private static final class Source {
        private final Map<Long, Testament> wills = new LinkedHashMap<>();

        /** Since when the source has not been alive, or has had the run that it has now. */
        private long changedMillis;

        private TopicContext.Standing standing = new TopicContext.Standing(0, false, true);
        private long bytes;
    }

    /** @param changes takes the writes that keep the disk up to date */
    HeldWills(Consumer<Store.Work> changes, OutdatedRows outdated, MessageClock clock) {
        this.outdated = outdated;
        this.changes = changes;
        this.clock = clock;
    }

    private Source source(GlobalId id) {
        return sources.computeIfAbsent(id, key -> {
            Source source = new Source();
            source.changedMillis = clock.steadyMillis();
            return source;
        });
    }

    void restore(GlobalId id, Testament will) {
        Source source = source(id);
        if (source.wills.containsKey(will.getKey())) {
            return; // the disk has become readable only now
        }
        source.standing = new TopicContext.Standing(0, false, false);
        source.changedMillis = clock.steadyMillis() + JOINING_MILLIS;
        source.wills.put(will.getKey(), will);
        source.bytes += will.getSerializedSize();
        claimed(id, new Key(will), will.getSince());
    }

    /** Returns the time of a new will, which is at least {@code millis} and supersedes all known ones. */
    long claim(GlobalId id, long hash, String topic, long millis) {
        Key key = new Key(hash, topic);
        Claim latest = claims.get(key);
        long since = latest == null ? millis : Math.max(millis, latest.since + 1);
        claimed(id, key, since);
        return since;
    }

    private void claimed(GlobalId id, Key key, long since) {
        Claim latest = claims.get(key);
        if (latest == null || since > latest.since) {
            claims.put(key, new Claim(id, since));
        }
    }

    /** Returns whether the client of a will has moved to another node. */
    boolean isSuperseded(GlobalId id, Testament will) {
        return isSuperseded(id, new Key(will), will.getSince());
    }

    private boolean isSuperseded(GlobalId id, Key key, long since) {
        Claim latest = claims.get(key);
        return latest != null && latest.since > since && !latest.source.equals(id);
    }

    boolean isSuperseded(Delivery message) {
        Mark mark = message.entry.mark();
        return mark.getWill() != 0
                && isSuperseded(message.origin.member(), new Key(mark.getWill(), message.topic()), mark.getWillSince());
    }

    void put(GlobalId id, Testament will) {
        claimed(id, new Key(will), will.getSince());
        Source source = source(id);
        Testament old = source.wills.put(will.getKey(), will);
        if (!will.equals(old)) {
            source.bytes += will.getSerializedSize() - (old == null ? 0 : old.getSerializedSize());
            save(id, will, database -> Tables.putWill(database, id, will));
        }
        if (source.bytes > 2L * OwnWills.MAX_BYTES) {
            removeIf(id, Testament::getDelivered);
            removeIf(id, one -> source.bytes > 2L * OwnWills.MAX_BYTES); // only a faulty source gets here
        }
    }

    /** Forgets a will, and returns whether this node has delivered it. */
    boolean remove(GlobalId id, long key, long since) {
        Source source = sources.get(id);
        Testament will = source == null ? null : source.wills.get(key);
        if (source == null || will == null || will.getSince() != since) {
            return false;
        }
        source.wills.remove(key);
        source.bytes -= will.getSerializedSize();
        save(id, will, database -> Tables.deleteWill(database, id, will));
        return will.getDelivered();
    }

    private void save(GlobalId id, Testament will, Store.Work work) {
        changes.accept(outdated.change(OutdatedRows.Kind.WILL, Tables.willKey(id, will), work));
    }

    private void removeIf(GlobalId id, Predicate<Testament> unwanted) {
        for (Testament will : List.copyOf(source(id).wills.values())) {
            if (unwanted.test(will)) {
                remove(id, will.getKey(), will.getSince());
            }
        }
    }

    /** Notes that a source's store may lack the wills from before an incarnation, so that only members can deliver them. */
    void forgotten(GlobalId id, long incarnation) {
        for (Testament will : List.copyOf(source(id).wills.values())) {
            if (will.getMessage().getIncarnation() < incarnation) {
                put(id, will.toBuilder().setStored(false).build());
            }
        }
    }

    /** Takes all current wills of a source. It cannot list or publish those that it had not stored in an earlier run. */
    void replace(GlobalId id, List<Testament> current, long run) {
        Set<Long> keys = current.stream().map(Testament::getKey).collect(Collectors.toSet());
        removeIf(
                id,
                will -> !keys.contains(will.getKey())
                        && !will.getDelivered()
                        && (will.getStored() || will.getRun() == run));
        current.forEach(will -> put(id, will));
    }

    /** Returns the messages of the wills that are due, and notes them as delivered. Must be called once a second. */
    List<Delivery> poll(Map<GlobalId, TopicContext.Standing> members, Predicate<GlobalId> removed) {
        List<Delivery> due = new ArrayList<>();
        sources.values().removeIf(source -> source.wills.isEmpty());
        sources.forEach((id, source) -> {
            TopicContext.Standing now = members.getOrDefault(id, new TopicContext.Standing(0, false, false));
            if (now.alive() != source.standing.alive() || (now.alive() && now.run() != source.standing.run())) {
                source.changedMillis = clock.steadyMillis();
            }
            source.standing = now;
            boolean gone = removed.test(id);
            long waited =
                    clock.steadyMillis() - source.changedMillis - (now.alive() ? RESTARTED_MILLIS : FAILED_MILLIS);
            for (Testament will : List.copyOf(source.wills.values())) {
                boolean orphan = !now.alive() || now.run() != will.getRun();
                if (isSuperseded(id, will) && !will.getDelivered()) {
                    remove(id, will.getKey(), will.getSince());
                } else if (!will.getDelivered() && (gone || (orphan && waited >= will.getDelayMillis()))) {
                    put(id, will.toBuilder().setDelivered(true).build());
                    due.add(message(will));
                }
            }
            if (gone) {
                removeIf(id, will -> true);
            }
        });
        return due;
    }

    private Delivery message(Testament will) {
        Body.Entry entry = Draft.of(will).entry(will.getMessage().getStamp(), clock);
        Mark presumed = entry.mark().toBuilder().setPresumed(true).build();
        return Delivery.ofMessage(Items.origin(will.getMessage()), entry.with(presumed), clock.wallMillis());
    }
}
