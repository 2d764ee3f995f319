package egoist.node.stream.rule;

import egoist.node.Endpoint;
import egoist.node.address.NameMatching;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a node's {@code forward} setting: a local port whose traffic the node forwards to a service of another
 * member. Instead of one port, an entry can have a range of ports or a Unix socket.
 *
 * @param listen the (first) address that applications connect to; a placeholder if {@code socket} is set
 * @param to the preferred member and its (first) service
 * @param direct whether the streams must never use a relay
 * @param protocol the protocol of both the local port and the service
 * @param count the number of consecutive ports, at least 1
 * @param socket the Unix socket that applications connect to, or null
 * @param fallbacks the services to use, in this order, when {@code to} is not available
 * @param via the name or id prefix of the only relay that the streams may use, {@link #OVERLAY}, or null
 */
public record Forward(
        Endpoint listen,
        Target to,
        boolean direct,
        Protocol protocol,
        int count,
        @Nullable UnixSocket socket,
        List<Target> fallbacks,
        @Nullable String via) {
    /** The value of {@link #via} for a rule that ends with {@code overlay}. No rule can give a relay that name. */
    public static final String OVERLAY = ":overlay";

    private static final String SYNTAX = "write '5432 -> db1:5432'";
    private static final String ONE_PIN = "write only one of 'direct', 'overlay' and 'via RELAY'";
    private static final int MAX_TARGETS = 8;
    private static final Pattern MODE = Pattern.compile("(.*\\S)\\s+mode=(\\S*)");
    private static final Pattern TWO_TARGETS = Pattern.compile(":[0-9-]+(/...)?[\\s|;]");
    private static final Pattern VIA =
            Pattern.compile("(?s)(.*?:\\s*[0-9-]+(?:/...)?(?:\\s+(?:direct|overlay))?)\\s+via(\\s.*|)");

    /**
     * A Unix socket that the node creates.
     *
     * @param mode the file's permission bits, as for {@code chmod}; connecting needs write permission
     */
    public record UnixSocket(Path path, int mode) {
        /** The default mode, 600 in octal: only the node's own user may connect. */
        public static final int OWNER_ONLY = 0b110_000_000;
    }

    public Forward {
        fallbacks = List.copyOf(fallbacks);
        if (direct && via != null) {
            throw new IllegalArgumentException("a forward cannot be both direct and pinned to a relay");
        }
    }

    /** Creates a forward that is not pinned to a relay. */
    public Forward(
            Endpoint listen,
            Target to,
            boolean direct,
            Protocol protocol,
            int count,
            @Nullable UnixSocket socket,
            List<Target> fallbacks) {
        this(listen, to, direct, protocol, count, socket, fallbacks, null);
    }

    /** Creates a forward of one TCP port that uses the best route, whether direct or relayed. */
    public Forward(Endpoint listen, Target to) {
        this(listen, to, false);
    }

    /** Creates a forward of one TCP port to one member. */
    public Forward(Endpoint listen, Target to, boolean direct) {
        this(listen, to, direct, Protocol.TCP, 1, null, List.of());
    }

    /**
     * Parses {@code 127.0.0.1:5432 -> db1:5432 or db2:5432}, {@code 5353/udp -> nas:53},
     * {@code 6000-6010 -> nas:7000-7010} or {@code /run/db.sock mode=660 -> db1:5432}, each optionally followed by
     * {@code direct}, {@code overlay} or {@code via vps}. A port without a host is on loopback.
     *
     * @throws IllegalArgumentException if the text is invalid; the message says why
     */
    static Forward parse(String text) {
        String[] halves = text.split("->", -1);
        if (halves.length > 2) {
            throw new IllegalArgumentException("'" + text.strip()
                    + "' has more than one '->': separate entries by commas, or write them as a YAML list");
        }
        if (halves.length < 2) {
            throw new IllegalArgumentException("'" + text.strip() + "' names no service: " + SYNTAX
                    + ", or with a fallback '5432 -> db1:5432 or db2:5432'");
        }
        Ports parser = new Ports(text, SYNTAX);
        UnixSocket socket = socket(halves[0].strip(), parser);
        Ports.Range local =
                socket == null ? parser.addresses(halves[0].strip()) : new Ports.Range(Ports.NO_ADDRESS, 1, null);
        Matcher pinned = VIA.matcher(halves[1].strip());
        String via = pinned.matches() ? relay(pinned.group(1), pinned.group(2).strip(), parser) : null;
        String written = via == null ? halves[1].strip() : pinned.group(1);
        if (written.matches("(?s).*\\sor")) {
            throw parser.error("a member and its port must follow 'or'");
        }
        if (written.matches("(?s).*\\s(direct\\s+overlay|overlay\\s+direct)")) {
            throw parser.error(ONE_PIN);
        }
        boolean overlay = written.endsWith("overlay");
        String services = parser.withoutOption(
                written, overlay ? "overlay" : "direct", "write 'direct', 'overlay' or 'via RELAY'");
        List<Target> targets = targets(services, local, parser);
        if (via != null && targets.stream().allMatch(target -> NameMatching.same(target.member(), via))) {
            throw parser.error(via + " cannot relay to itself: write 'direct' instead of 'via " + via + "'");
        }
        return new Forward(
                local.first(),
                targets.get(0),
                !overlay && !services.equals(written),
                local.protocolOrTcp(),
                local.count(),
                socket,
                targets.subList(1, targets.size()),
                overlay ? OVERLAY : via);
    }

    /** Checks the text that follows {@code via}, and returns it. */
    private static String relay(String before, String name, Ports parser) {
        if (before.endsWith("direct") || name.matches("(?s)(.*\\s)?direct")) {
            throw parser.error("'direct' forbids relays and 'via' demands one: write only one of them");
        }
        if (before.endsWith("overlay") || name.matches("(?s).*\\soverlay")) {
            throw parser.error(ONE_PIN);
        }
        if (name.isEmpty()) {
            throw parser.error("a relay's name or id must follow 'via', as in '2222 -> nas:22 via vps'");
        }
        if (name.matches("(?s).*(:|\\s(or|via)(\\s|$)).*")) {
            throw parser.error("'via' takes one member, without a port, and ends the entry, as in"
                    + " '5432 -> db1:5432 or db2:5432 via vps'");
        }
        return name;
    }

    private static @Nullable UnixSocket socket(String text, Ports parser) {
        Matcher mode = MODE.matcher(text);
        if (!mode.matches()) {
            Path path = parser.socket(text);
            return path == null ? null : new UnixSocket(path, UnixSocket.OWNER_ONLY);
        }
        Path path = parser.socket(mode.group(1));
        if (path == null) {
            throw parser.error("only a Unix socket has a mode");
        }
        if (!mode.group(2).matches("0?(600|660|666)")) {
            throw parser.error("the mode must be 600 (this user), 660 (also the group) or 666 (all users)");
        }
        return new UnixSocket(path, Integer.parseInt(mode.group(2), 8));
    }

    private static List<Target> targets(String text, Ports.Range local, Ports parser) {
        List<Target> targets = new ArrayList<>();
        for (String one : text.split("\\s+or\\s+", -1)) {
            String member = Target.member(one);
            if (TWO_TARGETS.matcher(member).find()) {
                throw parser.error("separate fallbacks by 'or', as in '5432 -> db1:5432 or db2:5432'");
            }
            String ports = one.substring(one.lastIndexOf(':') + 1);
            if (ports.matches("(?s)\\s*[0-9-]+(/...)?\\s+\\p{L}.*")) {
                throw parser.error(
                        "only 'direct', 'overlay', 'via RELAY' or 'or MEMBER:PORT' may follow a member's port");
            }
            if (ports.startsWith("/")) {
                throw parser.error("name a member's Unix socket by the port number in that member's setting 'expose'");
            }
            Ports.Range services = parser.range(ports);
            parser.checkMatch(local.protocolOrTcp(), local.count(), services);
            Target target = new Target(member, services.first().port());
            if (targets.contains(target)) {
                throw parser.error(target + " is listed twice");
            }
            targets.add(target);
            if (targets.size() > MAX_TARGETS) {
                throw parser.error("a forward has at most " + MAX_TARGETS + " members");
            }
        }
        return targets;
    }

    /** Returns the preferred service followed by the fallbacks. */
    public List<Target> targets() {
        return Stream.concat(Stream.of(to), fallbacks.stream()).toList();
    }

    /** Returns one forward for each port of this rule. */
    Stream<Forward> eachPort() {
        return IntStream.range(0, count).mapToObj(offset -> {
            List<Target> shifted = targets().stream()
                    .map(target -> new Target(target.member(), target.service() + offset))
                    .toList();
            Endpoint address = new Endpoint(listen.host(), listen.port() + offset);
            return new Forward(
                    address, shifted.get(0), direct, protocol, 1, socket, shifted.subList(1, shifted.size()), via);
        });
    }

    /** Returns where the node listens: an address with its port or range of ports, or the path of a Unix socket. */
    public String listenText() {
        return socket != null
                ? socket.path().toString()
                : listen + Ports.rangeEnd(listen.port(), count) + protocol.suffix();
    }

    /** Returns whether the streams take only the shortest path over the overlay's links. */
    public boolean followsLinks() {
        return OVERLAY.equals(via);
    }

    /** Returns the restriction of the route as a rule writes it: {@code direct}, {@code overlay}, {@code via vps} or nothing. */
    public String routeText() {
        return direct ? "direct" : via == null ? "" : followsLinks() ? "overlay" : "via " + via;
    }

    /** Returns the services as a rule writes them, such as {@code db1:5432 or db2:5432}. */
    public String targetsText() {
        return targets().stream()
                .map(target -> target + Ports.rangeEnd(target.service(), count) + protocol.suffix())
                .collect(Collectors.joining(" or "));
    }
}
