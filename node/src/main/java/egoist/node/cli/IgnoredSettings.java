package egoist.node.cli;

import egoist.config.Setting;
import egoist.node.config.ConfigSource;
import egoist.node.config.NodeConfig;
import egoist.protocol.parameter.Percentages;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Warns an operator of configuration that the node ignores. There are three cases:
 *
 * <ul>
 *   <li>The working directory contains a file {@code node.yaml}, but the node does not read it. This happens if a flag
 *       or an environment variable sets the node's credentials or its data directory.
 *   <li>A setting applies only to delays, but the node rates its links by load or bandwidth.
 *   <li>A setting applies only to the other kind of view.
 * </ul>
 */
final class IgnoredSettings {
    private static final String ONLY_FULL =
            "protocol\\.(ping|link-ping|ping-limit|indirect-probes|distant-members|patience"
                    + "|ignore-noise|smoothing-reset|steady-costs|keep-alive-donated|announce|announce-period|announce-change"
                    + "|flooding|flood-pacing|sync|two-way|audit-tolerance|path-probe|path-memory|repair|retry-links"
                    + "|decision-pause|orphans)";

    private static final String ONLY_PARTIAL = "protocol\\.(view-size|shuffle)";

    private IgnoredSettings() {}

    /** Returns the warnings of {@link #underMetric} and {@link #underView}. */
    static List<String> of(NodeConfig config) {
        return Stream.concat(underMetric(config).stream(), underView(config).stream())
                .toList();
    }

    /** Returns a warning for each setting that only the other kind of view uses. */
    static List<String> underView(NodeConfig config) {
        boolean partial = config.recipe().hasPartialView();
        return config.settings().stream()
                .filter(setting ->
                        !setting.origin().isDefault() && setting.path().matches(partial ? ONLY_FULL : ONLY_PARTIAL))
                .map(setting -> "'" + setting.path() + ": " + setting.value() + "' is ignored: it applies only to "
                        + (partial ? "full" : "partial") + " views")
                .toList();
    }

    /** Returns a warning if the command skips the file in the working directory. */
    static List<String> file(ConfigOptions options) {
        return options.source() != null || !Files.exists(ConfigSource.DEFAULT_FILE)
                ? List.of()
                : List.of(ConfigSource.DEFAULT_FILE
                        + " is skipped, because a flag or variable sets 'data-dir' or a 'security' key; add '-c "
                        + ConfigSource.DEFAULT_FILE + "' to read it");
    }

    /**
     * Prints the warning of {@link #file}. Commands call this before they report errors, which the skipped file may
     * explain.
     */
    static void warnOfFile(ConfigOptions options, PrintWriter err) {
        file(options).forEach(warning -> err.println("egoist node: " + warning));
    }

    /**
     * Returns a warning for each setting that is ignored because it applies only to the metric delay. Also warns of a
     * fraction that was written as a bare number, if the operator may have meant per cent.
     */
    static List<String> underMetric(NodeConfig config) {
        String metric = config.recipe().metric();
        List<String> warnings = new ArrayList<>();
        for (Setting setting : config.settings()) {
            if (setting.path().matches("protocol\\.announce-change|policy\\.(epsilon|redundancy)")) {
                Percentages.ambiguity(setting.path(), setting.value()).ifPresent(warnings::add);
            }
            boolean needsDelays = switch (setting.path()) {
                case "protocol.audit" -> setting.value().equals("coordinates");
                case "policy.validation" -> config.recipe().own() == null;
                case "protocol.link-ping",
                        "protocol.path-probe",
                        "protocol.path-memory",
                        "protocol.ignore-noise",
                        "protocol.smoothing-reset",
                        "protocol.steady-costs" -> true;
                default -> false;
            };
            if (needsDelays && !metric.equals("delay") && !setting.origin().isDefault()) {
                warnings.add("'" + setting.path() + ": " + setting.value()
                        + "' is ignored: it applies only to delays, and the metric is " + metric);
            }
        }
        return warnings;
    }
}
