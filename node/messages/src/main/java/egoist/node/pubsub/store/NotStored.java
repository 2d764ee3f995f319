package egoist.node.pubsub.store;

/**
 * Thrown in place of confirming a change that a restart of the node would undo, because the message database cannot be
 * written. Its text gives the cause.
 */
public final class NotStored extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public NotStored(String text) {
        super(text);
    }
}
