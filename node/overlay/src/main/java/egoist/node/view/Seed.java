package egoist.node.view;

/**
 * One of the bootstrap addresses through which a node joins its overlay, with the result of the node's attempts to
 * contact it. The addresses come from the setting {@code overlay.bootstrap}. The result shows, for example, whether a
 * member answers there or nobody does.
 *
 * @param entry the entry as configured, whose host name may have several addresses
 * @param address the address as {@code host:port}
 * @param answer who answers at the address: {@code self}, {@code member}, {@code stranger}, {@code refused},
 *     {@code nobody} or {@code untried}
 * @param text the same result as a sentence
 */
public record Seed(String entry, String address, String answer, String text) {}
