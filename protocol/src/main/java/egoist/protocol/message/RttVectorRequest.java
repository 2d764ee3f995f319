package egoist.protocol.message;

/**
 * Requests the receiver's link costs to some peers. Applications use it to find the best single relay without all n
 * squared costs being flooded.
 *
 * @param targets ids of those peers, at most {@link Limits#VECTOR}
 */
public record RttVectorRequest(int[] targets) implements Message {
    @Override
    public void deliver(int from, MessageHandler handler) {
        handler.onRttVectorRequest(from, this);
    }

    @Override
    public Kind kind() {
        return Kind.RTT_VECTOR_REQUEST;
    }
}
