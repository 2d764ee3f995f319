package egoist.node.stream.rule;

import egoist.node.Endpoint;

/**
 * A local port that is forwarded to a member's service.
 *
 * @param listen the address that applications connect to
 * @param to the member and its service
 * @param direct whether the streams must never use a relay
 */
public record Forward(Endpoint listen, Target to, boolean direct) {
    private static final String SYNTAX = "write '5432 -> db1:5432'";

    /** Creates a forward that uses the best route, whether direct or relayed. */
    public Forward(Endpoint listen, Target to) {
        this(listen, to, false);
    }

    /**
     * Parses {@code 127.0.0.1:5432 -> db1:5432}, optionally followed by {@code direct}. A port without a host is on loopback.
     *
     * @throws IllegalArgumentException if the text is invalid; the message says why
     */
    static Forward parse(String text) {
        String[] halves = text.split("->", -1);
        if (halves.length > 2) {
            throw new IllegalArgumentException("'" + text.strip()
                    + "' has more than one '->': separate rules by commas, or write them as a YAML list");
        }
        if (halves.length < 2) {
            throw new IllegalArgumentException("'" + text.strip() + "' names no service: " + SYNTAX);
        }
        String written = halves[1].strip();
        String target = Ports.withoutOption(written, "direct", text);
        return new Forward(
                Ports.endpoint(halves[0].strip(), text, SYNTAX), Target.parse(target), !target.equals(written));
    }
}
