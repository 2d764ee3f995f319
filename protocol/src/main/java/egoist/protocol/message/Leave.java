package egoist.protocol.message;

/**
 * Notifies the roster (the bootstrap server) that the sender is leaving. Members learn of this from the sender's last
 * announcement.
 */
public record Leave() implements Message {
    @Override
    public void deliver(int from, MessageHandler handler) {
        handler.onLeave(from, this);
    }

    @Override
    public Kind kind() {
        return Kind.LEAVE;
    }
}
