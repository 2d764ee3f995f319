package egoist.node.stream.rule;

import egoist.node.Endpoint;

/**
 * A local service that members may connect to.
 *
 * @param service the port number under which members request the service
 * @param at the address that the service listens on
 * @param to the members that may use the service
 * @param proxyProtocol whether each connection starts with a PROXY protocol header that identifies the member
 */
public record Exposure(int service, Endpoint at, Audience to, boolean proxyProtocol) {
    private static final String PROXY_PROTOCOL = "proxy-protocol";
    private static final String SYNTAX = "write '5432 to n1 n2' or '80=127.0.0.1:8080 to all'";

    /** Creates a rule that exposes a service without sending it a PROXY protocol header. */
    public Exposure(int service, Endpoint at, Audience to) {
        this(service, at, to, false);
    }

    /**
     * Parses {@code 5432 to n1 n2}, {@code 80=8080 to all} or {@code 80=10.0.0.7:8080 proxy-protocol to n1}. A port without a
     * host is on loopback.
     *
     * @throws IllegalArgumentException if the text is invalid; the message says why
     */
    static Exposure parse(String text) {
        String[] halves = text.strip().split("\\s+to(\\s+|$)", 2);
        if (halves.length < 2 || halves[1].isBlank()) {
            throw new IllegalArgumentException("'" + text.strip() + "' names no members: " + SYNTAX);
        }
        String ports = Ports.withoutOption(halves[0], PROXY_PROTOCOL, text);
        int equals = ports.indexOf('=');
        int service = Ports.port(equals < 0 ? ports : ports.substring(0, equals), text, SYNTAX);
        Endpoint at = equals < 0
                ? Ports.ofLoopback(service)
                : Ports.endpoint(ports.substring(equals + 1).strip(), text, SYNTAX);
        Audience to = Audience.parse(halves[1]);
        if (to.members().contains(PROXY_PROTOCOL)) {
            throw new IllegalArgumentException("'" + text.strip() + "': write '" + PROXY_PROTOCOL + "' before 'to'");
        }
        return new Exposure(service, at, to, !ports.equals(halves[0]));
    }
}
