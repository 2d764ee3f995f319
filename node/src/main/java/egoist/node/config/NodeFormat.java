package egoist.node.config;

import egoist.config.Format;
import egoist.config.Key;
import egoist.config.Shape;
import egoist.node.Endpoint;
import egoist.node.NodeLimits;
import egoist.node.PartialViewSettings;
import egoist.node.stream.rule.StreamRules;
import egoist.program.NodePrograms;
import egoist.protocol.PeerConfig;
import egoist.protocol.metric.Metric;
import egoist.protocol.metric.Metrics;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Defines every key of a node's configuration file, with its type, default and description. Validation, command-line
 * flags, environment variables and the documentation are all derived from this definition. The keys {@code k},
 * {@code policy} and {@code metric} and the section {@code protocol} are the same as in the simulator's experiment
 * files, so simulated settings can be copied to a real node.
 */
public final class NodeFormat {
    /**
     * Protocol settings whose defaults differ from those of a scenario, because a real node can lose neighbours and
     * cannot trust other nodes.
     */
    public static final Map<String, String> OWN_DEFAULTS = PeerConfig.nodeDefaults();

    static final Registry<WiringPolicy> POLICIES = BuiltInPolicies.registry();
    static final Registry<Metric> METRICS = Metrics.registry();

    /** The default port of the HTTP API. */
    public static final int API_PORT = 61224;

    private static final Parameter LABEL = Parameter.text("as", null, "a scenario's label, which a node ignores");

    private static final String PREFIX = "EGOIST_";

    /** The key of the view, which has the short flag {@code --view} too. */
    public static final String VIEW = "protocol.view";

    /** Settings that a running node reloads on SIGHUP. All others need a restart. */
    private static final Set<String> RELOADED = Set.of(
            "advertise",
            "links.exclude",
            "links.bias",
            "log.level",
            "log.format",
            "log.access",
            "expose",
            "forward",
            "socks",
            "relay",
            "allow-tests",
            "topics",
            "limits.streams",
            "limits.relayed",
            "limits.relay-rate",
            "limits.route-wait");

    /** The settings that accept a YAML list, each mapped to the value that an empty list means. */
    static final Map<String, String> LISTS = Map.ofEntries(
            Map.entry("advertise", ""),
            Map.entry("overlay.bootstrap", ""),
            Map.entry("http-proxy.except", ""),
            Map.entry("links.exclude", ""),
            Map.entry("links.bias", ""),
            Map.entry("expose", ""),
            Map.entry("forward", ""),
            Map.entry("relay", "nobody"),
            Map.entry("allow-tests", "nobody"),
            Map.entry("topics", ""),
            Map.entry("mqtt.listen", ""), // has one item, but a bare port must be read as text
            Map.entry("api.names", ""));

    /** The values of {@code log.level}. */
    public static final List<String> LOG_LEVELS = List.of("error", "warn", "info", "debug");

    private NodeFormat() {}

    /** Returns whether a running node reloads the setting on SIGHUP. */
    public static boolean isReloaded(String path) {
        return RELOADED.contains(path) || path.startsWith(MqttKeys.BLOCK + ".") || choosesLinks(path);
    }

    /** Returns whether a setting is k, the policy or one of its options. */
    public static boolean choosesLinks(String path) {
        return path.equals("k") || isPartOf(path, "policy");
    }

    /** Returns whether a setting is a key or lies below it. */
    static boolean isPartOf(String path, String key) {
        return (path + ".").startsWith(key + ".");
    }

    /** Returns the format of a node's configuration file. */
    public static Format format() {
        return format(NodePrograms.in(System.getenv()));
    }

    static Format format(NodePrograms programs) {
        return new Format(
                "node configuration",
                "Egoist node",
                root(programs),
                "a node needs no file: every setting has a default");
    }

    private static Shape.Block root(NodePrograms programs) {
        return new Shape.Block(List.of(
                Key.of(Parameter.text("name", "", "name of this node; the machine's host name if empty")),
                Key.of(Parameter.text(
                        "listen",
                        "0.0.0.0:" + Endpoint.DEFAULT_PORT,
                        "address to listen on for TCP and UDP, as host:port")),
                Key.of(Parameter.text(
                        "advertise",
                        "",
                        "addresses at which other nodes reach this one, as host:port, comma separated; detected"
                                + " if empty; 'auto' in the list stands for the detected ones")),
                Key.of(
                        Parameter.choice(
                                "hidden",
                                "auto",
                                List.of("auto", "true", "false"),
                                "whether a NAT or firewall blocks incoming connections, so that this node must open them itself; auto detects it")),
                Key.of(Parameter.text(
                        "data-dir", "egoist-data", "directory for the node's key and saved state; created if missing")),
                Key.of(Parameter.text(
                        "journal",
                        "",
                        "file that records every protocol input, for 'egoist sim replay'; empty for none")),
                Key.block("overlay", overlay(), "the overlay to join"),
                Key.block("http-proxy", httpProxy(), "an HTTP proxy for the connections to other nodes"),
                Key.of(Parameter.integer(
                        "k",
                        LinkDefaults.DEGREE,
                        1,
                        64,
                        "maximum number of neighbours that this node chooses; k / 2, rounded down, if links are used both ways;"
                                + " with one-way links and a full view, the default is "
                                + LinkDefaults.ONE_WAY_DEGREE)),
                new Key(
                        "policy",
                        new Shape.Selected(POLICIES, "policy", List.of(LABEL), programs.policies()),
                        LinkDefaults.POLICY,
                        false,
                        "policy that chooses the neighbours; the default is " + LinkDefaults.ONE_WAY_POLICY
                                + " with another metric than delay or a k below " + LinkDefaults.MIN_TWO_WAY_DEGREE
                                + ", and " + PartialViewSettings.POLICY + " with a partial view"),
                Key.selected("metric", selected(METRICS, "metric"), "metric that defines the cost of a link"),
                Key.block("links", links(), "manual overrides for links to particular nodes"),
                Key.of(Parameter.text(
                        "expose",
                        "",
                        "local services that members may connect to, such as 5432 to n1 n2, 53/udp to all, 6000-6010 to n1,"
                                + " 80=/run/app.sock proxy-protocol to all")),
                Key.of(
                        Parameter.text(
                                "forward",
                                "",
                                "local ports or Unix sockets forwarded to members' services, such as 5432 -> db1:5432 or db2:5432,"
                                        + " 5353/udp -> nas:53, 2222 -> n1:22 direct, 2223 -> n1:22 via vps, 2224 -> n1:22 overlay")),
                Key.of(Parameter.textOrPort(
                        "socks",
                        "",
                        "address of a local SOCKS 5 proxy that reaches members by name, such as 127.0.0.1:1080;"
                                + " empty for none")),
                Key.of(Parameter.text(
                        "relay",
                        "",
                        "members for which this node relays streams and UDP flows: all, nobody or a list of names; if empty,"
                                + " all when forward or socks is set, otherwise nobody")),
                Key.of(
                        Parameter.text(
                                "allow-tests",
                                "nobody",
                                "members that may load the routes to this node with 'egoist node test': all, nobody or a list of names")),
                Key.of(Parameter.text(
                        "topics",
                        "",
                        "topics that local programs may subscribe to, and whose messages they get, such as news from n1 n2,"
                                + " sensors/# from all")),
                Key.block(
                        MessageKeys.BLOCK,
                        MessageKeys.block(programs.rules()),
                        "how published messages are forwarded, and their limits"),
                Key.block(MqttKeys.BLOCK, MqttKeys.block(), "the listener for MQTT clients"),
                Key.block(
                        "protocol",
                        Shape.Block.of(protocol()),
                        "protocol timers and options; a scenario accepts the same block"),
                Key.block("security", security(), "how this node authenticates itself and which nodes it admits"),
                Key.block("limits", limits(), "limits on connections, streams and bandwidth"),
                Key.block("api", api(), "the HTTP API for operators: status, metrics and live map"),
                Key.block("log", log(), "logging to standard error")));
    }

    /**
     * Returns the protocol settings of a scenario with a node's defaults. Unlike the peers in the EGOIST paper, a node
     * replaces a lost neighbour immediately instead of at the next epoch, probes paths instead of trusting all peers,
     * and lets its traffic drain before it leaves.
     */
    private static List<Parameter> protocol() {
        return PeerConfig.parameters().stream()
                .map(parameter -> {
                    String own = OWN_DEFAULTS.get(parameter.name());
                    return own == null ? parameter : parameter.withDefault(own);
                })
                .toList();
    }

    private static Shape.Selected selected(Registry<?> registry, String discriminator) {
        return new Shape.Selected(registry, discriminator, List.of());
    }

    private static Shape.Block overlay() {
        return Shape.Block.of(
                List.of(
                        Parameter.text("name", "egoist", "name of the overlay; only nodes with the same name can join"),
                        Parameter.text(
                                "bootstrap",
                                "",
                                "addresses of bootstrap nodes or other members to join through, as host:port, comma separated")));
    }

    private static Shape.Block httpProxy() {
        return Shape.Block.of(
                List.of(
                        Parameter.text(
                                "url",
                                "",
                                "proxy through which this node dials other nodes, as http://host:port; empty for none"),
                        Parameter.file("credentials-file", null, "file that holds USER:PASSWORD for the proxy"),
                        Parameter.text(
                                "except",
                                "",
                                "hosts that are dialled directly: domains, addresses and ranges such as 10.0.0.0/8, comma separated")));
    }

    private static Shape.Block links() {
        return Shape.Block.of(List.of(
                Parameter.text(
                        "exclude",
                        "",
                        "nodes never used as neighbours or relays, by name or id prefix, comma separated"),
                Parameter.text(
                        "bias",
                        "",
                        "cost adjustments for choosing links, not paths or routes, such as n3=+20ms, n5=x1.5")));
    }

    private static Shape.Block security() {
        return Shape.Block.of(List.of(
                Parameter.file("keystore", null, "PKCS#12 file with this node's key and certificate, from 'ca issue'"),
                Parameter.file("password-file", null, "file that holds the key store's password"),
                Parameter.file(
                        "truststore", null, "certificate of the overlay's certificate authority, from 'ca create'"),
                Parameter.file(
                        "overlay-key-file",
                        null,
                        "file with a shared overlay key (two during key rotation); an alternative to certificates"),
                Parameter.file("deny-list", null, "file with the ids of nodes to refuse, one per line"),
                Parameter.flag(
                        "insecure",
                        false,
                        "disable admission control, so that anyone can join and read; for tests only")));
    }

    private static Shape.Block limits() {
        NodeLimits defaults = NodeLimits.DEFAULT;
        return Shape.Block.of(List.of(
                Parameter.integer(
                        "members",
                        defaults.members(),
                        2,
                        1_000_000,
                        "maximum number of members whose names and addresses this node stores"),
                Parameter.integer(
                        "connections",
                        defaults.connections(),
                        4,
                        65_536,
                        "maximum number of open connections to other nodes"),
                Parameter.integer(
                        "handshakes",
                        defaults.handshakes(),
                        1,
                        10_000,
                        "maximum number of incoming handshakes in progress"),
                Parameter.integer(
                        "per-address",
                        defaults.perAddress(),
                        1,
                        65_536,
                        "maximum number of connections with one member, and of unauthenticated ones from one IP address"),
                Parameter.integer(
                        "joins",
                        defaults.joinsPerSecond(),
                        1,
                        10_000,
                        "maximum number of join requests served per second"),
                Parameter.integer(
                        "control-rate",
                        defaults.controlBitsPerSecond() / 1000,
                        16,
                        1_000_000,
                        "maximum rate of outgoing control traffic, in kbit/s"),
                Parameter.integer(
                        "streams",
                        StreamRules.Limits.USUAL.streams(),
                        1,
                        65_536,
                        "maximum number of streams that start or end at this node, and of UDP flows at each end"),
                Parameter.integer(
                        "relayed",
                        StreamRules.Limits.USUAL.relayed(),
                        1,
                        65_536,
                        "maximum number of circuits that this node relays at a time"),
                Parameter.integer(
                        "relay-rate",
                        StreamRules.Limits.USUAL.relayKbits(),
                        64,
                        2_000_000_000,
                        "maximum rate of relayed traffic, in kbit/s"),
                Parameter.duration(
                        "route-wait", "15m", "0s", "7d", "how long a stream waits for a route before it is reset")));
    }

    private static Shape.Block api() {
        return Shape.Block.of(List.of(
                Parameter.text(
                        "listen",
                        "127.0.0.1:" + API_PORT,
                        "address of the HTTP API, as host:port; empty to disable it"),
                Parameter.text(
                        "token-file",
                        "",
                        "file with the token that authorises state-changing requests and subscriptions; api.token in data-dir if empty"),
                Parameter.text(
                        "names", "", "additional host names under which the API may be requested, comma separated"),
                Parameter.flag("remote", false, "allow api.listen to be an address other than loopback")));
    }

    private static Shape.Block log() {
        return Shape.Block.of(List.of(
                Parameter.choice("level", "info", LOG_LEVELS, "the lowest level that is logged"),
                Parameter.flag("access", true, "log each stream to a service of this node, regardless of log.level"),
                Parameter.choice(
                        "format", "text", List.of("text", "json"), "format of log lines: plain text or JSON objects"),
                Parameter.duration(
                        "repeat",
                        "60s",
                        "0s",
                        "1d",
                        "period within which a repeated message about the same peer is logged only once")));
    }

    /**
     * Describes one setting.
     *
     * @param path the dotted key, such as {@code protocol.ping}
     * @param expects the allowed values, worded to complete the sentence "it must be ..."
     */
    public record Setting(String path, String expects, String defaultValue, String description) {
        /** Returns the command-line flag, such as {@code --protocol.ping}. */
        public String flag() {
            return "--" + path;
        }

        /** Returns the name of the environment variable, such as {@code EGOIST_PROTOCOL_PING}. */
        public String variable() {
            return PREFIX + path.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
        }
    }

    /**
     * Returns all settings in the order of the documentation. A policy or metric with its parameters counts as one
     * setting.
     */
    public static List<Setting> settings() {
        List<Setting> settings = new ArrayList<>();
        forEachKey(
                root(NodePrograms.none()),
                "",
                (path, key) -> settings.add(new Setting(
                        path, expects(key.shape()), Objects.toString(key.defaultValue(), ""), key.description())));
        return settings;
    }

    /** Returns the paths of the settings that are true or false, whose flags need no value. */
    public static Set<String> switches() {
        Set<String> paths = new HashSet<>();
        forEachKey(root(NodePrograms.none()), "", (path, key) -> {
            if (key.shape() instanceof Shape.Scalar scalar && scalar.parameter().kind() == Parameter.Kind.FLAG) {
                paths.add(path);
            }
        });
        return paths;
    }

    private static void forEachKey(Shape.Block block, String prefix, BiConsumer<String, Key> action) {
        for (Key key : block.keys()) {
            String path = prefix + key.name();
            if (key.shape() instanceof Shape.Block inner) {
                forEachKey(inner, path + ".", action);
            } else {
                action.accept(path, key);
            }
        }
    }

    private static String expects(Shape shape) {
        return shape instanceof Shape.Selected selected
                ? "one of " + String.join(", ", selected.registry().names())
                : shape.expects();
    }
}
