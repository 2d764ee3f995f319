package egoist.node.config;

import egoist.config.Checked;
import egoist.config.ConfigCodes;
import egoist.config.ConfigReader;
import egoist.config.GivenSetting;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.config.Setting;
import egoist.config.Source;
import egoist.io.HostPatterns;
import egoist.node.Endpoint;
import egoist.node.HttpProxy;
import egoist.node.LinkRules;
import egoist.node.NodeLimits;
import egoist.node.NodeSettings;
import egoist.node.address.MachineName;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.MessageSettings;
import egoist.program.NodePrograms;
import egoist.protocol.PeerRecipe;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.runtime.StudyPolicies;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads and validates a node's configuration, and returns either a {@link NodeConfig} or all errors found. A setting
 * can come from a command-line flag, an environment variable, the YAML file or a default, in that order of precedence.
 */
public final class NodeConfigReader {
    private final Map<String, String> environment;
    private final ConfigReader reader;

    /**
     * Creates a reader.
     *
     * @param environment the process's environment; only the variables named by {@link NodeFormat.Setting#variable()}
     *     are read
     */
    public NodeConfigReader(Map<String, String> environment) {
        this(environment, NodePrograms.in(environment));
    }

    private NodeConfigReader(Map<String, String> environment, NodePrograms programs) {
        this.environment = Map.copyOf(environment);
        this.reader = new ConfigReader(NodeFormat.format(programs), new Checks()).withShorthands(NodeFormat.LISTS);
    }

    private static final class Checks implements ConfigReader.CrossCheck {
        @Override
        public List<Problem> problems(Section root) {
            return NodeChecks.problems(root);
        }

        @Override
        public Map<String, Object> fittedDefaults(Section root) {
            Map<String, Object> fitted = new HashMap<>(LinkDefaults.fitted(root));
            fitted.putAll(PartialViewChecks.defaults(root));
            return fitted;
        }
    }

    /** Returns a reader that does not start a user's programs. Its configurations can locate a node, but not run one. */
    public static NodeConfigReader withoutPrograms(Map<String, String> environment) {
        return new NodeConfigReader(environment, NodePrograms.none());
    }

    /**
     * Returns the effective configuration, or all errors found in it.
     *
     * @param file the YAML file, or null for none
     * @param flags settings from the command line; the last value of a key wins
     */
    public Checked<NodeConfig> read(@Nullable Path file, List<GivenSetting> flags) {
        return read(reader, file, flags);
    }

    /** Reads a configuration like {@link #read(Path, List)}, although secret files that it names are missing. */
    public Checked<NodeConfig> readWithoutSecrets(@Nullable Path file, List<GivenSetting> flags) {
        return read(reader.withoutFileChecks(), file, flags);
    }

    /** Reads a configuration that is not written yet, and whose secret files may be missing. */
    public Checked<NodeConfig> readPlanned(Source source) {
        return bind(reader.withoutFileChecks().readGiven(source, overrides(List.of(), path -> true)));
    }

    private Checked<NodeConfig> read(ConfigReader reader, @Nullable Path file, List<GivenSetting> flags) {
        List<GivenSetting> over = overrides(flags, path -> true);
        return bind(file == null ? reader.readGiven(over) : reader.readGiven(file, over));
    }

    /**
     * Reads only the settings that locate a node, its secrets and its overlay. The policy, rules and other settings have
     * their defaults, whatever errors they contain.
     */
    public Checked<NodeConfig> readEssential(Path file, List<GivenSetting> flags) {
        List<GivenSetting> given = new ArrayList<>();
        // Members refuse a command's temporary node if it has another view.
        Source source = Source.read(file).value();
        if (source != null && EssentialSettings.hasPartialView(source.text())) {
            given.add(GivenSetting.flag(file.toString(), NodeFormat.VIEW, "partial"));
        }
        given.addAll(flags);
        return bind(readOnly(path -> path.equals(NodeFormat.VIEW) || EssentialSettings.includes(path), file, given));
    }

    /** Returns whether the log is JSON. The errors of other settings and the output of programs need that format too. */
    public boolean logsJson(@Nullable Path file, List<GivenSetting> flags) {
        Section root = part(List.of("log", "log.format")::contains, file, flags);
        return root != null && root.section("log").parameters().choice("format").equals("json");
    }

    /** Returns the name of the default for the key of the policy or the forwarding rule, which depends on the view, the metric and k. */
    public String fittedDefault(String key, @Nullable Path file, List<GivenSetting> flags) {
        Section root =
                part(List.of("k", "metric", "metric.metric", "protocol", NodeFormat.VIEW)::contains, file, flags);
        Section section = root == null ? reader.readGiven(List.of()).orThrow() : root;
        int dot = key.indexOf('.');
        return (dot < 0 ? section : section.section(key.substring(0, dot)))
                .selection(key.substring(dot + 1))
                .name();
    }

    /** Returns the configuration with only the wanted settings, or null if they have errors. */
    private @Nullable Section part(Predicate<String> wanted, @Nullable Path file, List<GivenSetting> flags) {
        List<GivenSetting> given =
                flags.stream().filter(flag -> wanted.test(key(flag))).toList();
        // A pipe can be read only once.
        if (file != null && Files.isRegularFile(file)) {
            Checked<Section> read = readOnly(wanted, file, given);
            boolean hasNone =
                    read.problems().stream().anyMatch(problem -> problem.code().equals(ConfigCodes.EMPTY));
            if (!hasNone) {
                return read.value();
            }
        }
        return reader.readGiven(overrides(given, wanted)).value();
    }

    /** Returns the key of a setting from the command line. For {@code --set KEY=VALUE}, the key is part of the text. */
    private static String key(GivenSetting flag) {
        return flag.path().isEmpty() ? flag.source().text().split("=", 2)[0].strip() : flag.path();
    }

    private Checked<Section> readOnly(Predicate<String> wanted, Path file, List<GivenSetting> flags) {
        Checked<Source> source = Source.read(file);
        return source.value() == null
                ? Checked.failed(source.problems())
                : reader.readGiven(
                        Source.file(file, EssentialSettings.of(source.value().text(), wanted)),
                        overrides(flags, wanted));
    }

    private List<GivenSetting> overrides(List<GivenSetting> flags, Predicate<String> variables) {
        List<GivenSetting> over = new ArrayList<>();
        for (NodeFormat.Setting setting : NodeFormat.settings()) {
            String value = environment.get(setting.variable());
            if (value != null && variables.test(setting.path())) {
                over.add(GivenSetting.environment(setting.variable(), setting.path(), value));
            }
        }
        over.addAll(flags);
        return over;
    }

    /** Returns the {@code EGOIST_} environment variables that match no setting, so that typos can be reported. */
    List<String> strayVariables() {
        List<String> known = new ArrayList<>(List.of("EGOIST_API", "EGOIST_API_TOKEN_FILE", "EGOIST_CONFIG"));
        known.add("EGOIST_DATA_MIRROR"); // read by the simulator, which may run in the same shell
        known.add("EGOIST_PYTHON");
        known.add("EGOIST_RUN_DIR");
        NodeFormat.settings().forEach(setting -> known.add(setting.variable()));
        return environment.keySet().stream()
                .filter(name -> name.startsWith("EGOIST_") && !known.contains(name) && !describesService(name))
                .sorted()
                .toList();
    }

    /** Returns whether Kubernetes has set a variable, as it does for a service called {@code egoist} or {@code egoist-seeds}. */
    private boolean describesService(String variable) {
        return environment.keySet().stream()
                .filter(name -> name.endsWith("_SERVICE_HOST"))
                .map(name -> name.replaceFirst("SERVICE_HOST$", ""))
                .anyMatch(prefix -> variable.startsWith(prefix + "SERVICE_") || variable.startsWith(prefix + "PORT"));
    }

    private static Checked<NodeConfig> bind(Checked<Section> section) {
        return section.value() == null
                ? Checked.failed(section.problems().stream()
                        .map(NodeConfigReader::explained)
                        .toList())
                : bind(section.value());
    }

    /**
     * Replaces the error for a policy that exists only in the simulator's studies, so that its name does not look
     * misspelt.
     */
    private static Problem explained(Problem problem) {
        return StudyPolicies.NAMES.stream()
                .filter(name -> problem.message().startsWith("there is no policy '" + name + "'"))
                .findAny()
                .map(name -> new Problem(
                        problem.code(),
                        problem.origin(),
                        problem.path(),
                        name + " exists only in studies, because the simulator prepares it for all peers at once",
                        List.of("'egoist sim list policies' marks such policies")))
                .orElse(problem);
    }

    private static Checked<NodeConfig> bind(Section root) {
        PeerRecipe recipe = recipe(root);
        try {
            recipe.config();
        } catch (IllegalArgumentException e) {
            return Checked.failed(List.of(root.section("protocol").refused(e)));
        }
        MessageSettings messages;
        try {
            messages = MessageKeys.settings(root);
        } catch (IllegalArgumentException e) {
            return Checked.failed(
                    List.of(root.problem(ConfigCodes.NOT_TOGETHER, MessageKeys.BLOCK, String.valueOf(e.getMessage()))));
        }
        Parameters top = root.parameters();
        String journal = top.text("journal");
        Path data = root.origin("data-dir").source().resolve(top.text("data-dir"));
        List<Endpoint> advertised = NodeChecks.endpoints(top.text("advertise"));
        Endpoint listen = Endpoint.parse(top.text("listen"));
        Parameters log = root.section("log").parameters();
        Parameters links = root.section("links").parameters();
        return Checked.of(new NodeConfig(
                top.text("name").isEmpty() ? MachineName.get() : top.text("name"),
                root.section("overlay").parameters().text("name"),
                listen,
                advertised.isEmpty() ? null : advertised.get(0),
                advertised.isEmpty() ? List.of() : advertised.subList(1, advertised.size()),
                NodeChecks.endpoints(root.section("overlay").parameters().text("bootstrap")),
                data,
                journal.isEmpty() ? null : root.origin("journal").source().resolve(journal),
                recipe,
                LinkRules.of(links.text("exclude"), links.text("bias")),
                streams(top, root.section("limits").parameters()),
                limits(root.section("limits").parameters()),
                security(root.section("security").parameters()),
                api(root.section("api"), data),
                new NodeConfig.Log(
                        log.choice("level"),
                        log.choice("format").equals("json"),
                        log.micros("repeat"),
                        log.flag("access")),
                root.settings(),
                NodeSettings.Hidden.valueOf(top.choice("hidden").toUpperCase(Locale.ROOT)),
                httpProxy(root.section("http-proxy").parameters()),
                TopicRules.parse(top.text("topics")),
                messages,
                MessageKeys.store(root),
                MqttKeys.settings(root, data)));
    }

    private static @Nullable HttpProxy httpProxy(Parameters given) {
        String url = given.text("url");
        return url.isEmpty()
                ? null
                : new HttpProxy(
                        HttpProxy.parseAddress(url),
                        path(given, "credentials-file"),
                        HostPatterns.split(given.text("except")));
    }

    private static PeerRecipe recipe(Section root) {
        Map<String, String> protocol = new TreeMap<>();
        for (Setting setting : root.section("protocol").settings()) {
            String key = setting.path().substring("protocol.".length());
            if (!setting.origin().isDefault() || NodeFormat.OWN_DEFAULTS.containsKey(key)) {
                protocol.put(key, setting.value());
            }
        }
        Selection policy = root.selection("policy");
        Map<String, String> policyParameters = new TreeMap<>();
        policy.values().forEach((key, value) -> policyParameters.put(key, value.toString()));
        if (!root.selection("metric").name().equals("delay")) {
            // Stored configurations have these settings with any metric, so they cause only a warning.
            protocol.remove("audit", "coordinates");
            if (policy.program() == null) {
                policyParameters.remove("validation");
            }
        }
        return new PeerRecipe(
                root.parameters().integer("k"),
                policy.name(),
                policyParameters,
                root.selection("metric").name(),
                protocol,
                policy.program() == null ? null : policy.create(NodeFormat.POLICIES));
    }

    private static StreamRules streams(Parameters top, Parameters limits) {
        return StreamRules.of(
                        top.text("expose"),
                        top.text("forward"),
                        top.text("socks"),
                        top.text("relay"),
                        new StreamRules.Limits(
                                limits.integer("streams"),
                                limits.integer("relayed"),
                                limits.integer("relay-rate"),
                                Duration.of(limits.micros("route-wait"), ChronoUnit.MICROS)))
                .allowingTests(top.text("allow-tests"));
    }

    private static NodeLimits limits(Parameters given) {
        NodeLimits defaults = NodeLimits.DEFAULT;
        return new NodeLimits(
                given.integer("members"),
                given.integer("connections"),
                given.integer("handshakes"),
                given.integer("per-address"),
                defaults.outboxBytes(),
                defaults.handshakeTime(),
                defaults.frameTime(),
                defaults.silence(),
                defaults.writeTime(),
                given.integer("control-rate") * 1000,
                defaults.controlBurstBytes(),
                defaults.verificationsPerSecond(),
                given.integer("joins"),
                defaults.clockSkew());
    }

    private static NodeConfig.Security security(Parameters given) {
        return new NodeConfig.Security(
                path(given, "keystore"),
                path(given, "password-file"),
                path(given, "truststore"),
                path(given, "overlay-key-file"),
                path(given, "deny-list"),
                given.flag("insecure"));
    }

    private static @Nullable Path path(Parameters given, String key) {
        String file = given.file(key);
        return file == null ? null : Path.of(file);
    }

    private static NodeConfig.Api api(Section api, Path data) {
        String listen = api.parameters().text("listen");
        String token = api.parameters().text("token-file");
        return new NodeConfig.Api(
                listen.isEmpty() ? null : Endpoint.parse(listen, NodeFormat.API_PORT),
                token.isEmpty()
                        ? data.resolve("api.token")
                        : api.origin("token-file").source().resolve(token),
                Arrays.stream(api.parameters().text("names").split(",|\\R"))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .toList());
    }
}
