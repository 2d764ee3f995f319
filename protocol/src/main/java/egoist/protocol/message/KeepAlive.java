package egoist.protocol.message;

/**
 * A periodic message that shows a link partner that the sender is alive.
 *
 * @param linked whether the sender has an open link to the receiver; a receiver that knows of no such link replies
 *     with {@link LinkClose}
 * @param digest digest of the sender's link-state database; a lasting difference reveals a lost announcement
 */
public record KeepAlive(boolean linked, long digest) implements Message {
    @Override
    public void deliver(int from, MessageHandler handler) {
        handler.onKeepAlive(from, this);
    }

    @Override
    public Kind kind() {
        return Kind.KEEP_ALIVE;
    }
}
