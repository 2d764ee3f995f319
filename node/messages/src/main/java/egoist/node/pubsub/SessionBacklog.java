package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.store.Position;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets one persistent subscription fall behind the node in reading the publishers' logs of durable messages. If the
 * session has no room for a publisher's next message, this class notes the session's own position in that log, and
 * ignores the publisher's later messages. {@link BacklogFetcher} fetches them again when there is room. Callers must
 * hold the lock of {@link Subscriptions}.
 *
 * <p>While the disk fails, a connected subscriber gets its messages through memory. Until it has acknowledged them, they
 * count as lacking, so their publisher keeps them, and a restart fetches them again. No later message is written to the
 * disk meanwhile, because the session would then get it twice. A restart would also repeat the acknowledged ones, so a
 * subscriber with QoS 2 falls behind instead.
 */
final class SessionBacklog {
    /** The most that a session takes into memory in place of the disk, unless one message is larger. */
    private static final long UNSAVED_BYTES = 4 << 20;

    /** The pause between two attempts to get messages from memory to the disk doubles up to this, since each fetches them again. */
    private static final int MAX_PAUSE_SECONDS = 600;

    private final StoredSessions owner;
    private final StoredSession session;
    private final Reader reader;

    /** For each source whose messages the session ignores, the sequence up to which it has taken them. */
    private final Map<GlobalId, Long> positions = new HashMap<>();

    /** The size of the last message for which there was no room. */
    private long refusedBytes;

    private int waitSeconds;
    private int pauseSeconds = 1;

    SessionBacklog(StoredSessions owner, StoredSession session, Reader reader) {
        this.owner = owner;
        this.session = session;
        this.reader = reader;
    }

    /** Takes a durable message that the node has just received, unless the session is behind its source. */
    void offer(Delivery message) {
        if (!positions.containsKey(message.origin.member())) {
            var unused = take(message);
        }
    }

    /** Queues the next message of a source, or else stays just before it and returns false. */
    boolean take(Delivery message) {
        if (!hasRoom(message.bytes())) {
            refusedBytes = message.bytes();
            moveTo(message.origin.member(), message.entry.mark().getPrevious());
            return false;
        }
        if (usesMemory()) {
            session.queue.keepInMemory(List.of(message.unsavedAs(owner.nextId())));
        } else {
            session.queue.write(message, true);
        }
        return true;
    }

    private boolean usesMemory() {
        return owner.store.isFailing() || reader.queue.unsavedBytes() > 0;
    }

    private boolean hasRoom(long bytes) {
        long unsaved = reader.queue.unsavedBytes();
        return usesMemory()
                ? !session.isAway() && !session.avoidsDuplicates() && (unsaved == 0 || unsaved + bytes <= UNSAVED_BYTES)
                : !owner.isStalled() && owner.space.admits(session, bytes);
    }

    /** Returns whether a request is worth its cost: there is room for the next message, and for much of a page. */
    boolean hasRoomForPage() {
        return hasRoom(Math.max(refusedBytes, Math.min(PageRequests.MAX_PAGE_BYTES, owner.space.stepBytes())));
    }

    /** Returns the sequence after which the session needs a source's messages again, or {@link Position#NONE}. */
    long position(GlobalId source) {
        return positions.getOrDefault(source, Position.NONE);
    }

    Set<GlobalId> sources() {
        return Set.copyOf(positions.keySet());
    }

    void moveTo(GlobalId source, long sequence) {
        positions.put(source, sequence);
        owner.backlogs.changed(session);
    }

    /** Lets the session take a source's messages as the node receives them. */
    void rejoin(GlobalId source) {
        positions.remove(source);
        owner.backlogs.changed(session);
    }

    /** Returns, by source, the sequence after which the session has messages neither on the disk nor acknowledged. */
    Map<GlobalId, Long> lacked() {
        Map<GlobalId, Long> lacked = new HashMap<>(positions);
        if (reader.queue.unsavedBytes() > 0) {
            Stream.concat(reader.queue.kept(), reader.queue.unread())
                    .filter(item -> item.isUnsaved() && item.gap() == null)
                    .forEach(item ->
                            lacked.merge(item.origin.member(), item.entry.mark().getPrevious(), Math::min));
        }
        return lacked;
    }

    /** Removes the unread messages with ids above {@code id} that are only in memory, so that they are fetched again. */
    void dropUnsaved(long id) {
        List<Delivery> dropped = reader.queue
                .unread()
                .filter(item -> item.isUnsaved() && item.gap() == null && item.placedAfter() > id)
                .toList();
        reader.queue.removeUnread(new HashSet<>(dropped));
        dropped.forEach(
                item -> positions.merge(item.origin.member(), item.entry.mark().getPrevious(), Math::min));
    }

    /** Must be called once a second. Once the disk works again, the messages of an absent subscriber belong there. */
    void poll() {
        if (reader.queue.unsavedBytes() > 0 && session.isAway() && !owner.store.isFailing() && --waitSeconds <= 0) {
            dropUnsaved(session.queue.unsaved.sentId());
            pauseSeconds = Math.min(MAX_PAUSE_SECONDS, 2 * pauseSeconds);
            waitSeconds = pauseSeconds;
        }
    }
}
