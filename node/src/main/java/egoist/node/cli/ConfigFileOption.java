package egoist.node.cli;

import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names a node's configuration file. */
final class ConfigFileOption {
    private final Map<String, String> environment;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Configuration file of the node (default: $EGOIST_CONFIG, else node.yaml).")
    private @Nullable Path file;

    ConfigFileOption(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Returns the file that the option or, without it, the environment names; null if neither does. */
    @Nullable
    Path named() {
        return named(environment);
    }

    /** Returns the file like {@link #named()}, for other variables. */
    @Nullable
    Path named(Map<String, String> variables) {
        String variable = variables.get("EGOIST_CONFIG");
        return file != null || variable == null ? file : Path.of(variable);
    }

    /** Returns whether the option is on the command line. */
    boolean isGiven() {
        return file != null;
    }
}
