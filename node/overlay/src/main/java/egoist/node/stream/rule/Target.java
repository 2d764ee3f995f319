package egoist.node.stream.rule;

/**
 * The destination of a forwarded port or of a SOCKS request: a member of the overlay, and the port number of a service
 * that this member exposes. It is written like {@code db1:5432}.
 *
 * @param member the member's name or id prefix
 * @param service the port number under which the member exposes the service
 */
public record Target(String member, int service) {
    private static final String SYNTAX = "a member and a port it exposes, like db1:5432";

    /**
     * Parses {@code member:port}.
     *
     * @throws IllegalArgumentException if the text is invalid; the message says why
     */
    public static Target parse(String text) {
        String member = member(text);
        return new Target(member, new Ports(text, SYNTAX).port(text.substring(text.lastIndexOf(':') + 1)));
    }

    /** Returns the part of {@code member:port} before the port. */
    static String member(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1 || text.substring(0, colon).isBlank()) {
            throw new IllegalArgumentException("'" + text + "' should be " + SYNTAX);
        }
        return text.substring(0, colon).strip();
    }

    @Override
    public String toString() {
        return member + ":" + service;
    }
}
