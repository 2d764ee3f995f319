package egoist.node.stream.rule;

/**
 * The transport protocol of an exposed service or a forwarded port. A TCP port and a UDP port with the same number are
 * different services.
 */
public enum Protocol {
    TCP(""),
    UDP("/udp");

    private final String suffix;

    Protocol(String suffix) {
        this.suffix = suffix;
    }

    /** Returns the text that follows the first port of a rule, which is empty for TCP. */
    public String suffix() {
        return suffix;
    }
}
