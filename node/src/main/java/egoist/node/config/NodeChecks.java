package egoist.node.config;

import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.io.HostPatterns;
import egoist.node.Endpoint;
import egoist.node.HttpProxy;
import egoist.node.LinkRules;
import egoist.node.address.OwnEndpoints;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.rule.TopicRules;
import egoist.protocol.parameter.Parameters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks a node's configuration for errors that the type and range of each single setting do not reveal. It checks the
 * syntax of text values, such as addresses and port forwards. It also checks combinations of settings, for example that
 * a key store comes with its password file.
 */
final class NodeChecks {
    private static final String OVERLAY_NAME = "[A-Za-z0-9._-]{1,64}";
    private static final int MAX_NAME_LENGTH = 64;

    private final List<Problem> problems = new ArrayList<>();

    private NodeChecks() {}

    static List<Problem> problems(Section root) {
        NodeChecks checks = new NodeChecks();
        checks.names(root);
        checks.addresses(root);
        checks.httpProxy(root);
        checks.listener(root, "api", Endpoint::parse, "anyone who can reach this address can see the overlay");
        checks.listener(
                root,
                MqttKeys.BLOCK,
                MqttKeys::address,
                "the password and the messages would cross the network unencrypted");
        checks.security(root);
        checks.links(root);
        checks.problems.addAll(PartialViewChecks.problems(root));
        checks.stream(root, "expose", StreamRules::exposed);
        checks.stream(root, "forward", StreamRules::forwards);
        checks.stream(root, "socks", StreamRules::proxy);
        checks.stream(root, "relay", text -> StreamRules.relay(text, false));
        checks.stream(root, "allow-tests", StreamRules.NONE::allowingTests);
        checks.stream(root, "topics", TopicRules::parse);
        checks.problems.addAll(MessageKeys.problems(root));
        return checks.problems;
    }

    /** Parses a list of addresses separated by commas or line breaks. */
    static List<Endpoint> endpoints(String text) {
        return Arrays.stream(text.split(",|\\R", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .map(Endpoint::parse)
                .toList();
    }

    private void names(Section root) {
        if (root.sound("name")) {
            String name = root.parameters().text("name");
            if (name.length() > MAX_NAME_LENGTH || name.chars().anyMatch(Character::isISOControl)) {
                add(root, "name", "a name has at most " + MAX_NAME_LENGTH + " characters, on one line");
            }
        }
        if (root.sound("overlay")
                && !root.section("overlay").parameters().text("name").matches(OVERLAY_NAME)) {
            add(root.section("overlay"), "name", "must be 1 to 64 letters, digits, dots, hyphens or underscores");
        }
    }

    private void addresses(Section root) {
        address(root, Endpoint::parse);
        advertise(root);
        Section overlay = root.section("overlay");
        if (overlay.sound("bootstrap")) {
            try {
                endpoints(overlay.parameters().text("bootstrap"));
            } catch (IllegalArgumentException e) {
                add(overlay, "bootstrap", String.valueOf(e.getMessage()));
            }
        }
    }

    private void httpProxy(Section root) {
        if (!root.sound("http-proxy")) {
            return;
        }
        Section proxy = root.section("http-proxy");
        if (proxy.sound("url") && !proxy.parameters().text("url").isEmpty()) {
            stream(proxy, "url", HttpProxy::parseAddress);
        }
        stream(proxy, "except", text -> HostPatterns.split(text).forEach(HostPatterns::check));
    }

    private void advertise(Section root) {
        if (!root.sound("advertise")) {
            return;
        }
        try {
            List<Endpoint> all = endpoints(root.parameters().text("advertise"));
            all.stream()
                    .filter(one -> OwnEndpoints.isEvery(one.host()))
                    .forEach(one -> add(
                            root,
                            "advertise",
                            "'" + one.host()
                                    + "' is a wildcard address, so other nodes would connect to themselves: specify an address"
                                    + " at which they can reach this node, or omit 'advertise'"));
            if (all.size() > OwnEndpoints.MOST) {
                add(root, "advertise", "at most " + OwnEndpoints.MOST + " addresses");
            }
        } catch (IllegalArgumentException e) {
            add(root, "advertise", String.valueOf(e.getMessage()));
        }
    }

    private void stream(Section root, String key, Consumer<String> parser) {
        if (root.sound(key)) {
            try {
                parser.accept(root.parameters().text(key));
            } catch (IllegalArgumentException e) {
                add(root, key, String.valueOf(e.getMessage()));
            }
        }
    }

    private void links(Section root) {
        Section links = root.section("links");
        if (!root.sound("links") || !links.sound("exclude") || !links.sound("bias")) {
            return;
        }
        check(links, "exclude", links.parameters().text("exclude"), "");
        LinkRules rules = check(links, "bias", "", links.parameters().text("bias"));
        if (rules.addDelays()
                && root.sound("metric")
                && !root.selection("metric").name().equals("delay")) {
            add(
                    links,
                    "bias",
                    "a duration can be added only to the metric delay; with another metric use a factor such"
                            + " as x1.5");
        }
    }

    private LinkRules check(Section links, String key, String exclude, String bias) {
        try {
            return LinkRules.of(exclude, bias);
        } catch (IllegalArgumentException e) {
            add(links, key, String.valueOf(e.getMessage()));
            return LinkRules.NONE;
        }
    }

    private @Nullable Endpoint address(Section section, Function<String, Endpoint> parser) {
        if (!section.sound("listen") || section.parameters().text("listen").isEmpty()) {
            return null;
        }
        try {
            return parser.apply(section.parameters().text("listen"));
        } catch (IllegalArgumentException e) {
            add(section, "listen", String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** Checks that a block's listener is on loopback, unless its key {@code remote} accepts the risk. */
    private void listener(Section root, String name, Function<String, Endpoint> parser, String risk) {
        Section block = root.section(name);
        Endpoint listen = address(block, parser);
        if (listen != null
                && block.sound("remote")
                && !block.parameters().flag("remote")
                && !isLoopback(listen.host())) {
            problems.add(block.problem(
                    ConfigCodes.NOT_TOGETHER,
                    "listen",
                    "'" + listen.host() + "' is not this machine's loopback",
                    risk + "; to allow that, set " + name + ".remote: true"));
        }
    }

    private static boolean isLoopback(String host) {
        return host.equals("localhost") || host.equals("::1") || host.matches("127(\\.[0-9]{1,3}){3}");
    }

    private void security(Section root) {
        Section block = root.section("security");
        if (!root.sound("security")) {
            return;
        }
        Parameters given = block.parameters();
        boolean certificates = given.file("keystore") != null || given.file("truststore") != null;
        boolean sharedKey = given.file("overlay-key-file") != null;
        boolean insecure = given.flag("insecure");
        if ((certificates && sharedKey) || (insecure && (certificates || sharedKey))) {
            String key = insecure ? "insecure" : "overlay-key-file";
            String message = "choose one: certificates (keystore, truststore), an overlay-key-file, or insecure";
            problems.add(block.problem(ConfigCodes.NOT_TOGETHER, key, message));
        } else if (certificates) {
            certificates(block, given);
        }
    }

    private void certificates(Section block, Parameters given) {
        if (given.file("keystore") == null) {
            missing(
                    block,
                    "truststore",
                    "'truststore' needs 'keystore', the key of this node, and its 'password-file'");
        } else if (given.file("truststore") == null) {
            missing(block, "keystore", "'keystore' needs 'truststore', the certificate of the overlay's authority");
        } else if (given.file("password-file") == null) {
            missing(block, "keystore", "'keystore' needs 'password-file', a file with the key store's password");
        }
    }

    private void missing(Section block, String key, String message) {
        problems.add(block.problem(
                ConfigCodes.NOT_TOGETHER, key, message, "'egoist node ca create' and 'ca issue' create all three"));
    }

    private void add(Section section, String key, String message) {
        problems.add(section.problem(ConfigCodes.NOT_TOGETHER, key, message));
    }
}
