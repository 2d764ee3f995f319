package egoist.node.daemon;

import egoist.cli.UserError;
import egoist.config.Checked;
import egoist.config.ConfigCodes;
import egoist.config.GivenSetting;
import egoist.config.Problem;
import egoist.node.config.ConfigSource;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.doctor.SecurityNotes;
import egoist.node.view.NodeProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration that {@code egoist node start} has read, together with the errors that may go away by themselves
 * and so do not abort the start. One such error is a missing key file, for which the node waits. Another is a
 * user-supplied algorithm that fails to load, in which case the node uses the default algorithm for the time being.
 *
 * @param checked the configuration, or all errors if at least one of them is permanent
 * @param problems the temporary errors, as the node's status shows them
 */
public record StartConfig(Checked<NodeConfig> checked, List<NodeProblem> problems) {
    static final String POLICY = "policy";
    static final String RULE = "messages.forwarding";

    /** The settings that can name a program. */
    private static final List<String> PROGRAMS = List.of(POLICY, RULE);

    public static StartConfig read(NodeConfigReader reader, @Nullable Path file, List<GivenSetting> given) {
        Checked<NodeConfig> strict = reader.read(file, given);
        List<GivenSetting> settings = new ArrayList<>(given);
        List<NodeProblem> problems = new ArrayList<>();
        for (Problem error : strict.problems()) {
            if (!canPass(error)) {
                return new StartConfig(strict, List.of());
            }
            String text = Stream.concat(Stream.of(error.message()), error.help().stream())
                    .collect(Collectors.joining("; "))
                    .replaceAll("\\s+", " ");
            String key =
                    PROGRAMS.stream().filter(error.path()::startsWith).findAny().orElse(null);
            if (key == null) {
                // The proxy's password is read at each dial, and decides nothing about access to this node.
                problems.add(new NodeProblem(
                        NodeProblem.Cause.SECRETS,
                        error.path() + " " + text,
                        error.path().startsWith("security")));
            } else {
                String standIn = reader.fittedDefault(key, file, given);
                settings.add(GivenSetting.flag("stand-in", key, standIn));
                problems.add(NodeProblem.warning(
                        NodeProblem.Cause.POLICY, key + " is " + standIn + " until its program loads: " + text));
            }
        }
        return new StartConfig(strict.ok() ? strict : reader.readWithoutSecrets(file, settings), problems);
    }

    private static boolean canPass(Problem error) {
        return List.of(ConfigCodes.FILE, ConfigCodes.NOT_STARTED, ConfigCodes.PROGRAM, ConfigCodes.NO_PROGRAM)
                .contains(error.code());
    }

    /**
     * Returns the configuration.
     *
     * @throws UserError if it is invalid
     */
    public NodeConfig config() {
        NodeConfig config = ConfigSource.valid(checked);
        if (!SecurityNotes.isChosen(config)) {
            throw new UserError(SecurityNotes.choice());
        }
        return config;
    }

    boolean lacksSecrets() {
        return problems.stream().anyMatch(NodeProblem::blocking);
    }

    /** Returns whether a default stands in for the program of a setting, which is {@link #POLICY} or {@link #RULE}. */
    boolean lacks(String key) {
        return problems.stream().anyMatch(problem -> problem.text().startsWith(key + " "));
    }

    /** Returns the number of programs that were replaced by defaults. */
    long standIns() {
        return problems.stream()
                .filter(problem -> problem.cause() == NodeProblem.Cause.POLICY)
                .count();
    }
}
