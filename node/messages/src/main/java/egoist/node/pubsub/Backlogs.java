package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.store.Contents;
import egoist.node.pubsub.store.Position;
import egoist.node.pubsub.store.SessionTable;
import egoist.node.pubsub.store.Store;
import egoist.node.wire.DurableWire.SavedBacklog;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps track of all persistent subscriptions that are {@linkplain SessionBacklog behind} the node. It stores their
 * positions, and tells which messages their publishers must keep for them. Callers must hold the lock of
 * {@link Subscriptions}.
 */
final class Backlogs {
    private final StoredSessions owner;

    /** The sessions that are or lately were behind, each with what the last checkpoint has said that it lacks. */
    private final Map<StoredSession, Map<GlobalId, Long>> recorded = new LinkedHashMap<>();

    private final Set<StoredSession> changed = new LinkedHashSet<>();

    /** The messages of a source that its log must keep: those after a sequence that match some filters. */
    record Claim(long after, Set<String> filters) {}

    Backlogs(StoredSessions owner) {
        this.owner = owner;
    }

    /** Restores a session's positions, and returns false if they are damaged. */
    boolean load(StoredSession session, Contents contents) {
        String key = SessionTable.BACKLOG + session.id;
        SavedBacklog saved = contents.fact(key, SavedBacklog.parser(), SavedBacklog.getDefaultInstance());
        saved.getStartsList()
                .forEach(start ->
                        session.backlog.moveTo(new GlobalId(start.getHigh(), start.getLow()), start.getAfter()));
        boolean damaged = saved.getStartsCount() == 0 && contents.facts.containsKey(key);
        if (damaged) {
            changed(session);
        }
        return !damaged;
    }

    void changed(StoredSession session) {
        recorded.putIfAbsent(session, Map.of());
        changed.add(session);
    }

    boolean hasChanges() {
        return !changed.isEmpty();
    }

    /** Returns the write that stores the changes since the last call. It belongs in one transaction with the node's positions. */
    Store.Work takeChanges() {
        Map<StoredSession, ByteString> encoded = new LinkedHashMap<>();
        for (StoredSession session : changed) {
            Map<GlobalId, Long> lacked = session.backlog.lacked();
            SavedBacklog.Builder saved = SavedBacklog.newBuilder();
            lacked.forEach((id, after) ->
                    saved.addStartsBuilder().setHigh(id.high()).setLow(id.low()).setAfter(after));
            recorded.put(session, lacked);
            encoded.put(session, saved.build().toByteString());
        }
        changed.clear();
        return database -> {
            for (Map.Entry<StoredSession, ByteString> one : encoded.entrySet()) {
                if (!one.getKey().isDiscarded()) {
                    SessionTable.putBacklog(database, one.getKey().id, one.getValue());
                }
            }
        };
    }

    /** Counts all positions as changed, because the disk may lack them. */
    void unsaved() {
        changed.addAll(recorded.keySet());
    }

    void discarded(StoredSession session) {
        recorded.remove(session);
        changed.remove(session);
    }

    /** Returns the sources whose messages some session ignores. */
    Set<GlobalId> sources() {
        return recorded.keySet().stream()
                .flatMap(session -> session.backlog.sources().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the sessions that ignore a source's messages. */
    List<StoredSession> behind(GlobalId source) {
        return recorded.keySet().stream()
                .filter(session -> session.backlog.position(source) != Position.NONE)
                .toList();
    }

    /**
     * Returns what the sessions lack of a source's messages up to a sequence, or null for nothing.
     *
     * @param unwritten whether the messages that are being written count too
     */
    @Nullable
    Claim claim(GlobalId source, long upTo, boolean unwritten) {
        Map<StoredSession, Long> lacking = new HashMap<>();
        recorded.keySet()
                .forEach(
                        session -> lacking.put(session, session.backlog.lacked().getOrDefault(source, upTo)));
        for (StoredSessions.Row row : unwritten ? owner.unwritten() : List.<StoredSessions.Row>of()) {
            if (row.claimed() && row.item().origin.member().equals(source)) {
                lacking.merge(row.session(), row.item().entry.mark().getPrevious(), Math::min);
            }
        }
        lacking.values().removeIf(after -> after >= upTo);
        return lacking.isEmpty()
                ? null
                : new Claim(
                        Collections.min(lacking.values()),
                        lacking.keySet().stream()
                                .flatMap(session -> session.claimingFilters().stream())
                                .collect(Collectors.toSet()));
    }

    /**
     * Must be called once a second, and before the last checkpoint.
     *
     * @param settled whether all checkpoints so far are known to be on the disk
     */
    void poll(boolean settled) {
        recorded.forEach((session, lacked) -> {
            session.backlog.poll();
            if (!lacked.equals(session.backlog.lacked())) {
                changed.add(session);
            }
        });
        if (settled) {
            recorded.entrySet().removeIf(one -> one.getValue().isEmpty() && !changed.contains(one.getKey()));
        }
    }
}
