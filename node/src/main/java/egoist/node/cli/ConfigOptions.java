package egoist.node.cli;

import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.config.Checked;
import egoist.config.GivenSetting;
import egoist.node.client.ContainerNode;
import egoist.node.config.ConfigSource;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.config.NodeFormat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The command-line options that supply a node's configuration to a command such as {@code egoist node start}. The
 * option {@code -c} names the YAML file. Single settings can be overridden with {@code --set KEY=VALUE}, or with the
 * flag that each setting has, such as {@code --listen}.
 */
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class ConfigOptions implements ConfigSource {
    /** The name under which commands include this mixin. A command with this mixin gets one flag per setting. */
    static final String MIXIN = "configuration";

    private final Map<String, String> environment;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Mixin
    private ConfigFileOption file;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Overrides one setting from the file or the environment; may be repeated. Each setting"
                    + " also has a flag of its own, such as --listen or --protocol.ping: 'egoist node config"
                    + " keys' lists them.")
    private List<String> sets = new ArrayList<>();

    private boolean sourceChosen;
    private @Nullable Path source;

    ConfigOptions(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Adds a flag for every setting. Flags of nested keys, such as {@code --protocol.ping}, are hidden from the help,
     * and so are those that {@code deploy} cannot deploy.
     */
    static void addFlags(CommandSpec command) {
        Set<String> switches = NodeFormat.switches();
        for (NodeFormat.Setting setting : NodeFormat.settings()) {
            String value =
                    setting.defaultValue().isEmpty() ? "" : " (default: " + defaultIn(command.name(), setting) + ")";
            boolean isView = setting.path().equals(NodeFormat.VIEW);
            command.addOption(
                    OptionSpec.builder(isView ? new String[] {"--view", setting.flag()} : new String[] {setting.flag()})
                            .type(String.class)
                            .paramLabel("VALUE")
                            .arity(switches.contains(setting.path()) ? "0..1" : "1")
                            .fallbackValue("true")
                            .hidden((setting.path().contains(".") && !isView)
                                    || (command.name().equals("deploy") && !NodeFormat.choosesLinks(setting.path())))
                            .description((setting.description() + value).replace("%", "%%"))
                            .build());
        }
    }

    /** Describes the value that a setting gets if a command is not given its flag. */
    private static String defaultIn(String command, NodeFormat.Setting setting) {
        return switch (command + " " + setting.flag()) {
            case "join --k", "join --policy", "join --metric", "join --protocol.view" -> "the inviter's";
            case "deploy --k", "deploy --policy" -> "the overlay's present one";
            default -> setting.defaultValue();
        };
    }

    /**
     * Returns the environment variables. In a container, variables that locate the running node are added, unless the
     * command starts or configures a node of its own.
     */
    @Override
    public Map<String, String> environment() {
        boolean ownNode =
                NodeCommand.isService(command.name()) || command.name().equals("join") || describesOwnNode(Map.of());
        return ownNode ? environment : ContainerNode.addTo(environment, file.named());
    }

    @Override
    public @Nullable Path file() {
        return file.named(environment());
    }

    /** Returns whether the command line names a file. */
    boolean isFileGiven() {
        return file.isGiven();
    }

    /**
     * Returns the file to read: the named one, or else {@code node.yaml} in the working directory. That file is ignored
     * if flags or variables describe a node of their own, by giving it secrets or a data directory. The choice is made
     * once, so that a reload reads the same file.
     */
    @Nullable
    Path source() {
        if (!sourceChosen) {
            sourceChosen = true;
            source = file() == null && Files.exists(DEFAULT_FILE) && !describesOwnNode(environment)
                    ? DEFAULT_FILE
                    : file();
        }
        return source;
    }

    private boolean describesOwnNode(Map<String, String> environment) {
        Stream<String> variables = NodeFormat.settings().stream()
                .filter(setting -> environment.containsKey(setting.variable()))
                .map(NodeFormat.Setting::path);
        return Stream.concat(variables, Stream.concat(flags().keySet().stream(), sets().keySet().stream()))
                .anyMatch(key -> key.equals("data-dir") || key.startsWith("security"));
    }

    /** Returns arguments that give another process in this working directory the same configuration. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        Path from = source();
        if (from != null) {
            arguments.add("--config=" + from.toAbsolutePath());
        }
        sets.forEach(set -> arguments.add("--set=" + set));
        flags().forEach((path, value) -> arguments.add("--" + path + "=" + value));
        return arguments;
    }

    /** Returns the settings on the command line. */
    List<GivenSetting> given() {
        List<GivenSetting> given = new ArrayList<>(GivenSetting.sets(sets));
        flags().forEach((path, value) -> given.add(GivenSetting.flag("--" + path, path, value)));
        return given;
    }

    @Override
    public Map<String, String> flags() {
        Map<String, String> flags = new LinkedHashMap<>();
        for (NodeFormat.Setting setting : NodeFormat.settings()) {
            // findOption would search all options for each setting.
            String value = Objects.requireNonNull(command.optionsMap().get(setting.flag()))
                    .getValue();
            if (value != null) {
                flags.put(setting.path(), value);
            }
        }
        return flags;
    }

    @Override
    public Map<String, String> sets() {
        Map<String, String> values = new LinkedHashMap<>();
        for (String set : sets) {
            String[] parts = set.split("=", 2);
            values.put(parts[0].strip(), parts.length < 2 || parts[1].isBlank() ? "\"\"" : parts[1]);
        }
        values.keySet().removeAll(flags().keySet());
        return values;
    }

    /** Returns the configuration, or the errors found in it. */
    Checked<NodeConfig> read() {
        return reader().read(source(), given());
    }

    /**
     * Returns the configuration.
     *
     * @throws UserError if the configuration is invalid; the message lists all errors
     */
    NodeConfig config() {
        return config(source());
    }

    @Override
    public NodeConfig config(@Nullable Path from) {
        return ConfigSource.valid(reader().read(from, given()));
    }

    /**
     * Returns a configuration for managing members. Reading it starts no user's program, and tolerates errors in the
     * settings that do not locate the node or its secrets.
     */
    NodeConfig essential(@Nullable Path from) {
        NodeConfigReader reader = NodeConfigReader.withoutPrograms(environment());
        Checked<NodeConfig> whole = reader.read(from, given());
        if (whole.value() != null || from == null) {
            return ConfigSource.valid(whole);
        }
        NodeConfig config = ConfigSource.valid(reader.readEssential(from, given()));
        Terminal.say(
                command.commandLine().getErr(),
                "note: " + from
                        + " has errors in settings that this command does not need; 'egoist node config check"
                        + ConfigSource.configOption(from) + "' shows them");
        return config;
    }
}
