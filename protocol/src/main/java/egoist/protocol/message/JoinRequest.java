package egoist.protocol.message;

/**
 * Asks the roster (the bootstrap server) or a member for the member list of the overlay, and registers the sender as a
 * member.
 *
 * @param newcomer whether the sender wants the list in reply; existing members send false when they repeat the request
 *     to stay registered
 */
public record JoinRequest(boolean newcomer) implements Message {
    @Override
    public void deliver(int from, MessageHandler handler) {
        handler.onJoinRequest(from, this);
    }

    @Override
    public Kind kind() {
        return Kind.JOIN_REQUEST;
    }
}
