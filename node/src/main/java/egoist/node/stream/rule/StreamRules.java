package egoist.node.stream.rule;

import egoist.node.Endpoint;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All rules for streams.
 *
 * @param expose services that members may use at this node
 * @param forward services of members that local applications can use
 * @param socks port of the proxy that reaches members by name, or null
 * @param relay members that this node relays for
 * @param limits bounds on streams
 */
public record StreamRules(
        List<Exposure> expose,
        List<Forward> forward,
        @Nullable Endpoint socks,
        Audience relay,
        Limits limits) {
    /** No rules: the node carries no streams and opens no port for them. */
    public static final StreamRules NONE = new StreamRules(List.of(), List.of(), null, Audience.NOBODY, Limits.USUAL);

    public StreamRules {
        expose = List.copyOf(expose);
        forward = List.copyOf(forward);
    }

    /**
     * Bounds on streams.
     *
     * @param streams streams that start or end here at a time
     * @param relayed relayed circuits at a time
     * @param relayKbits relayed kbit/s
     * @param routeWait how long a stream waits for a route before it is reset
     */
    public record Limits(int streams, int relayed, int relayKbits, Duration routeWait) {
        public static final Limits USUAL = new Limits(1024, 256, 100_000);

        /** The same with the default wait for a route, 15 minutes. */
        public Limits(int streams, int relayed, int relayKbits) {
            this(streams, relayed, relayKbits, Duration.ofMinutes(15));
        }
    }

    /**
     * Parses rules as settings contain them.
     *
     * @param relay empty for the default: nodes that use streams also relay
     * @throws IllegalArgumentException if a rule is invalid; the message says why
     */
    public static StreamRules of(String expose, String forward, String socks, String relay, Limits limits) {
        List<Exposure> exposed = exposed(expose);
        List<Forward> forwards = forwards(forward);
        Endpoint proxy = proxy(socks);
        return new StreamRules(exposed, forwards, proxy, relay(relay, !forwards.isEmpty() || proxy != null), limits);
    }

    /** @throws IllegalArgumentException if a rule is invalid; the message says why */
    public static List<Exposure> exposed(String text) {
        List<Exposure> all = RuleText.split(text, "\\sto(?!\\S)").stream()
                .map(Exposure::parse)
                .toList();
        twice(all, Exposure::service).ifPresent(twice -> {
            throw new IllegalArgumentException(
                    "service " + twice + " is exposed twice: list all its members in one rule");
        });
        return all;
    }

    /** @throws IllegalArgumentException if a rule is invalid; the message says why */
    public static List<Forward> forwards(String text) {
        List<Forward> all =
                RuleText.split(text, "->").stream().map(Forward::parse).toList();
        twice(all, Forward::listen).ifPresent(twice -> {
            throw new IllegalArgumentException(twice + " leads to two services");
        });
        return all;
    }

    /** @throws IllegalArgumentException if a rule is invalid; the message says why */
    public static @Nullable Endpoint proxy(String text) {
        if (text.isBlank()) {
            return null;
        }
        Endpoint at = Ports.endpoint(text.strip(), text, "write 127.0.0.1:1080");
        if (!isLoopback(at)) {
            throw new IllegalArgumentException("'" + text.strip()
                    + "' is not this machine's loopback: whoever reaches that port would be this node to all members");
        }
        return at;
    }

    /** @throws IllegalArgumentException if a rule is invalid; the message says why */
    public static Audience relay(String text, boolean usesOthers) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "" -> usesOthers ? Audience.ALL : Audience.NOBODY;
            case "yes", "true", "on" -> Audience.ALL;
            case "no", "false", "off" -> Audience.NOBODY;
            default -> Audience.parse(text);
        };
    }

    /** Whether only programs of this machine reach that address. */
    public static boolean isLoopback(Endpoint at) {
        return at.host().equals("localhost")
                || at.host().equals("::1")
                || at.host().matches("127(\\.[0-9]{1,3}){3}");
    }

    private static <T, K> Optional<K> twice(List<T> all, Function<T, K> key) {
        Set<K> seen = new HashSet<>();
        return all.stream().map(key).filter(one -> !seen.add(one)).findFirst();
    }

    /** Whether any rule concerns streams. */
    public boolean isEmpty() {
        return expose.isEmpty() && forward.isEmpty() && socks == null && relay.equals(Audience.NOBODY);
    }

    /**
     * The service with that number, if it is exposed to that member; otherwise empty.
     *
     * @deprecated a name of hexadecimal digits matches other members' ids as well; use {@link Audience#admits}
     */
    @Deprecated
    public Optional<Exposure> exposed(int service, String id, Predicate<String> isCalled) {
        return expose.stream()
                .filter(one -> one.service() == service && one.to().has(id, isCalled))
                .findFirst();
    }
}
