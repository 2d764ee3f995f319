package egoist.protocol.message;

/**
 * A batch of announcements. It is either one part, of at most {@link Limits#SYNC_PART}, of the reply to a
 * {@link SyncRequest}, or a set of announcements that a peer forwards together.
 *
 * @param announcements the sender's newest announcement from each of some origins
 * @param last whether this is the last part of a reply
 */
public record DatabaseSync(Announcement[] announcements, boolean last) implements Message {
    @Override
    public void deliver(int from, MessageHandler handler) {
        handler.onDatabaseSync(from, this);
    }

    @Override
    public Kind kind() {
        return Kind.DATABASE_SYNC;
    }
}
