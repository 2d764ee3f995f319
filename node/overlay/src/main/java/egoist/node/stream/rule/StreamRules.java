package egoist.node.stream.rule;

import egoist.node.Endpoint;
import java.time.Duration;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node's settings for carrying the TCP connections and UDP datagrams of applications. They say which local services
 * the node exposes, which local ports it forwards to other members, whether it runs a SOCKS proxy, and for whom it
 * relays. This record also parses those settings.
 *
 * @param expose the local services that members may use, of both protocols; see {@link #exposure}
 * @param forward the local ports that are forwarded to members' services, of both protocols; see
 *     {@link #forwardedPorts}
 * @param socks the address of the SOCKS proxy that reaches members by name, or null
 * @param relay the members that this node relays for
 * @param limits the limits on streams
 * @param allowTests the members that may run {@code egoist node test} against this node
 */
public record StreamRules(
        List<Exposure> expose,
        List<Forward> forward,
        @Nullable Endpoint socks,
        Audience relay,
        Limits limits,
        Audience allowTests) {
    /** No rules: the node carries no streams and opens no port for them. */
    public static final StreamRules NONE = new StreamRules(List.of(), List.of(), null, Audience.NOBODY, Limits.USUAL);

    /** The maximum number of ports in all forwarded ranges of one protocol. */
    private static final int MAX_RANGE_PORTS = 1024;

    public StreamRules {
        expose = List.copyOf(expose);
        forward = List.copyOf(forward);
    }

    /** Creates rules that allow no tests. */
    public StreamRules(
            List<Exposure> expose, List<Forward> forward, @Nullable Endpoint socks, Audience relay, Limits limits) {
        this(expose, forward, socks, relay, limits, Audience.NOBODY);
    }

    /**
     * Returns these rules with another value of the setting {@code allow-tests}, which is written like {@code relay}.
     *
     * @throws IllegalArgumentException if the text is invalid; the message says why
     */
    public StreamRules allowingTests(String members) {
        return new StreamRules(expose, forward, socks, relay, limits, relay(members, false));
    }

    /**
     * The limits on streams, which are forwarded TCP connections.
     *
     * @param streams the maximum number of concurrent streams that start or end at this node
     * @param relayed the maximum number of connections that this node relays at once
     * @param relayKbits the maximum rate of relayed traffic, in kbit/s
     * @param routeWait how long a stream waits for a route before it is reset
     */
    public record Limits(int streams, int relayed, int relayKbits, Duration routeWait) {
        public static final Limits USUAL = new Limits(1024, 256, 100_000);

        /** Creates limits with the default wait for a route, 15 minutes. */
        public Limits(int streams, int relayed, int relayKbits) {
            this(streams, relayed, relayKbits, Duration.ofMinutes(15));
        }
    }

    /**
     * Parses the settings {@code expose}, {@code forward}, {@code socks} and {@code relay}.
     *
     * @param relay empty for the default: a node with a forward or a proxy relays for all members
     * @throws IllegalArgumentException if a rule is invalid; the message says why
     */
    public static StreamRules of(String expose, String forward, String socks, String relay, Limits limits) {
        List<Exposure> exposed = exposed(expose);
        List<Forward> forwards = forwards(forward);
        Endpoint proxy = proxy(socks);
        return new StreamRules(exposed, forwards, proxy, relay(relay, !forwards.isEmpty() || proxy != null), limits);
    }

    /**
     * Parses the setting {@code expose}.
     *
     * @throws IllegalArgumentException if a rule is invalid; the message says why
     */
    public static List<Exposure> exposed(String text) {
        List<Exposure> all = RuleText.split(text, "\\sto(?!\\S)").stream()
                .map(Exposure::parse)
                .toList();
        Map<Protocol, BitSet> taken = new EnumMap<>(Protocol.class);
        for (Exposure one : all) {
            int twice =
                    take(taken.computeIfAbsent(one.protocol(), protocol -> new BitSet()), one.service(), one.count());
            if (twice >= 0) {
                throw new IllegalArgumentException("service " + twice
                        + one.protocol().suffix() + " is exposed twice: list all its members in one entry");
            }
        }
        return all;
    }

    /**
     * Parses the setting {@code forward}.
     *
     * @throws IllegalArgumentException if a rule is invalid; the message says why
     */
    public static List<Forward> forwards(String text) {
        List<Forward> all =
                RuleText.split(text, "->").stream().map(Forward::parse).toList();
        for (Protocol protocol : Protocol.values()) {
            long inRanges = all.stream()
                    .filter(one -> one.protocol() == protocol && one.count() > 1)
                    .mapToLong(Forward::count)
                    .sum();
            if (inRanges > MAX_RANGE_PORTS) {
                throw new IllegalArgumentException("the forwarded ranges have " + inRanges + " " + protocol
                        + " ports; at most " + MAX_RANGE_PORTS + " are allowed, because each needs its own socket"
                        + (protocol == Protocol.TCP ? ". The setting 'socks' reaches any port" : ""));
            }
        }
        Set<String> seen = new HashSet<>();
        all.stream().flatMap(Forward::eachPort).map(Forward::listenText).forEach(address -> {
            if (!seen.add(address)) {
                throw new IllegalArgumentException(
                        address
                                + " leads to two services; for a fallback, write one entry such as '5432 -> db1:5432 or db2:5432'");
            }
        });
        return all;
    }

    /**
     * Parses the setting {@code socks}; returns null if it is blank.
     *
     * @throws IllegalArgumentException if the address is invalid or not on loopback
     */
    public static @Nullable Endpoint proxy(String text) {
        if (text.isBlank()) {
            return null;
        }
        Endpoint at = new Ports(text, "write 127.0.0.1:1080").endpoint(text.strip());
        if (!isLoopback(at)) {
            throw new IllegalArgumentException("'" + text.strip()
                    + "' is not this machine's loopback: anyone who reaches that port would have this node's"
                    + " access to members' services");
        }
        return at;
    }

    /**
     * Parses the setting {@code relay}.
     *
     * @param usesOthers whether the node has a forward or a proxy, in which case a blank text means all members
     * @throws IllegalArgumentException if the text is invalid; the message says why
     */
    public static Audience relay(String text, boolean usesOthers) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "" -> usesOthers ? Audience.ALL : Audience.NOBODY;
            case "yes", "true", "on" -> Audience.ALL;
            case "no", "false", "off" -> Audience.NOBODY;
            default -> Audience.parse(text);
        };
    }

    /** Returns whether the address is a loopback address, which only local programs can reach. */
    public static boolean isLoopback(Endpoint at) {
        return at.host().equals("localhost")
                || at.host().equals("::1")
                || at.host().matches("127(\\.[0-9]{1,3}){3}");
    }

    /** Marks a range of ports as taken. Returns the first of them that was already taken, or -1. */
    private static int take(BitSet taken, int first, int count) {
        int next = taken.nextSetBit(first);
        taken.set(first, first + count);
        return next < first + count ? next : -1;
    }

    /**
     * Returns the rule for one service, narrowed to that service's port. The caller must still check that the rule's
     * {@link Exposure#to() audience} admits the member.
     */
    public Optional<Exposure> exposure(Protocol protocol, int service) {
        return expose.stream()
                .filter(one -> one.covers(protocol, service))
                .findFirst()
                .map(one -> one.only(service));
    }

    /** Returns the forwards of one protocol, with each range replaced by one forward for each of its ports. */
    public List<Forward> forwardedPorts(Protocol protocol) {
        return forward.stream()
                .filter(one -> one.protocol() == protocol)
                .flatMap(Forward::eachPort)
                .toList();
    }

    /** Returns whether the node exposes, forwards, proxies and relays nothing, and allows no tests. */
    public boolean isEmpty() {
        return expose.isEmpty()
                && forward.isEmpty()
                && socks == null
                && relay.equals(Audience.NOBODY)
                && allowTests.equals(Audience.NOBODY);
    }
}
