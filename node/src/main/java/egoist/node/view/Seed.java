package egoist.node.view;

/**
 * One address of an entry in {@code overlay.bootstrap}, and who answers there.
 *
 * @param entry the entry as configured, whose host name may have several addresses
 * @param address the address as {@code host:port}
 * @param answer {@code self}, {@code member}, {@code stranger}, {@code refused}, {@code nobody} or {@code untried}
 * @param text the answer in words
 */
public record Seed(String entry, String address, String answer, String text) {}
