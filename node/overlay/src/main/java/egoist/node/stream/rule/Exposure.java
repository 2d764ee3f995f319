package egoist.node.stream.rule;

import egoist.node.Endpoint;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a node's {@code expose} setting: a local service, and the members that may connect to it through the
 * overlay. An entry can also cover a range of consecutive ports.
 *
 * @param service the port number under which members request the (first) service
 * @param at the address that the (first) service listens on; a placeholder if {@code socket} is set
 * @param to the members that may use the service
 * @param proxyProtocol whether each connection starts with a PROXY protocol header that identifies the member
 * @param protocol the only protocol for which the rule grants access
 * @param count the number of consecutive ports, at least 1
 * @param socket the Unix socket that the service listens on, or null
 */
public record Exposure(
        int service,
        Endpoint at,
        Audience to,
        boolean proxyProtocol,
        Protocol protocol,
        int count,
        @Nullable Path socket) {
    private static final String PROXY_PROTOCOL = "proxy-protocol";
    private static final String SYNTAX = "write '5432 to n1 n2' or '80=127.0.0.1:8080 to all'";

    /** Creates a rule that exposes a TCP service without sending it a PROXY protocol header. */
    public Exposure(int service, Endpoint at, Audience to) {
        this(service, at, to, false);
    }

    /** Creates a rule that exposes one TCP port. */
    public Exposure(int service, Endpoint at, Audience to, boolean proxyProtocol) {
        this(service, at, to, proxyProtocol, Protocol.TCP, 1, null);
    }

    /**
     * Parses {@code 5432 to n1 n2}, {@code 80=10.0.0.7:8080 proxy-protocol to n1}, {@code 53/udp to all},
     * {@code 6000-6010=7000-7010 to all} or {@code 80=/run/app.sock to all}. A port without a host is on loopback.
     *
     * @throws IllegalArgumentException if the text is invalid; the message says why
     */
    static Exposure parse(String text) {
        String[] halves = text.strip().split("\\s+to(\\s+|$)", 2);
        if (halves.length < 2 || halves[1].isBlank()) {
            throw new IllegalArgumentException("'" + text.strip() + "' names no members: " + SYNTAX);
        }
        Ports parser = new Ports(text, SYNTAX);
        String ports = parser.withoutOption(halves[0], PROXY_PROTOCOL);
        boolean header = !ports.equals(halves[0]);
        if (parser.socket(ports) != null) {
            throw parser.error("members request a Unix socket by a port number: write '80=" + ports + " to ...'");
        }
        String[] sides = ports.split("=", 2);
        Ports.Range services = parser.range(sides[0]);
        Protocol protocol = services.protocolOrTcp();
        Path socket = sides.length < 2 ? null : parser.socket(sides[1].strip());
        Endpoint at = socket == null ? services.first() : Ports.NO_ADDRESS;
        if (socket != null && (protocol != Protocol.TCP || services.count() > 1)) {
            throw parser.error("a Unix socket is exposed as one TCP port");
        }
        if (socket == null && sides.length == 2) {
            Ports.Range local = parser.addresses(sides[1].strip());
            parser.checkMatch(protocol, services.count(), local);
            at = local.first();
        }
        if (header && protocol != Protocol.TCP) {
            throw parser.error("'" + PROXY_PROTOCOL + "' works only with TCP");
        }
        Audience to = Audience.parse(halves[1]);
        if (to.members().contains(PROXY_PROTOCOL)) {
            throw parser.error("write '" + PROXY_PROTOCOL + "' before 'to'");
        }
        return new Exposure(services.first().port(), at, to, header, protocol, services.count(), socket);
    }

    /** Returns whether this rule is about the service with that protocol and number. */
    boolean covers(Protocol requested, int number) {
        return protocol == requested && number >= service && number < service + count;
    }

    /** Returns the part of this rule for one of the services that it covers. */
    Exposure only(int number) {
        Endpoint address = new Endpoint(at.host(), at.port() + number - service);
        return new Exposure(number, address, to, proxyProtocol, protocol, 1, socket);
    }

    /** Returns the service as a rule writes it: {@code 22}, {@code 53/udp} or {@code 6000-6010}. */
    public String serviceText() {
        return service + Ports.rangeEnd(service, count) + protocol.suffix();
    }

    /** Returns where the service listens: an address with its port or range of ports, or the path of a Unix socket. */
    public String atText() {
        return socket != null ? socket.toString() : at + Ports.rangeEnd(at.port(), count) + protocol.suffix();
    }
}
