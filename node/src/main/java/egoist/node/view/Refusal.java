package egoist.node.view;

/**
 * A connection that this node or the other end refused. It is retried with growing back-off.
 *
 * @param address the dialled address, as {@code host:port}
 * @param reason a hyphenated code from a small fixed set
 * @param text a sentence that states which side refused and why
 * @param againSeconds the time until the next attempt
 */
public record Refusal(String address, String reason, String text, long againSeconds) {}
