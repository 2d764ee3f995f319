package egoist.node.view;

/**
 * Describes a connection between this node and another node that one of the two refused, for example because of an
 * invalid certificate. The node's status lists it with the reason. The connection is retried after growing pauses.
 *
 * @param address the dialled address, as {@code host:port}
 * @param reason a hyphenated code from a small fixed set
 * @param text a sentence that states which side refused and why
 * @param againSeconds the time until the next attempt
 */
public record Refusal(String address, String reason, String text, long againSeconds) {
    /** Returns whether one end has a full view, and the other a partial one. */
    public boolean isAboutView() {
        return reason.endsWith("view");
    }
}
