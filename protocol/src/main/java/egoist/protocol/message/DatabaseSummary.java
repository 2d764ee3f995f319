package egoist.protocol.message;

/**
 * A summary of part of the sender's link-state database: the epoch and sequence number of each origin's newest
 * announcement. The receiver requests those that are newer than its own with a {@link SyncRequest}.
 *
 * @param origins ids of the origins, at most {@link Limits#SUMMARY}
 * @param epochs the epoch for each origin
 * @param sequences the sequence number for each origin
 */
public record DatabaseSummary(int[] origins, long[] epochs, long[] sequences) implements Message {
    @Override
    public void deliver(int from, MessageHandler handler) {
        handler.onDatabaseSummary(from, this);
    }

    @Override
    public Kind kind() {
        return Kind.DATABASE_SUMMARY;
    }
}
