package egoist.node.cli;

import egoist.cli.ExitCodes;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.io.FileTrouble;
import egoist.io.Shell;
import egoist.node.NodeSettings;
import egoist.node.client.ContainerNode;
import egoist.node.client.NodePresence;
import egoist.node.client.RunningNode;
import egoist.node.config.ConfigSource;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.daemon.ServiceRun;
import egoist.node.daemon.StartConfig;
import egoist.node.doctor.DegreeNotes;
import egoist.node.doctor.SecretModes;
import egoist.node.doctor.SecurityNotes;
import egoist.node.fleet.DeployedConfig;
import egoist.node.log.LogSetup;
import egoist.node.log.NodeLog;
import egoist.node.service.BackgroundNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The command-line options that {@code egoist node start} and {@code egoist node bootstrap} share, and the code that
 * carries out both commands. This class reads the configuration and runs the node in the current process. With
 * {@code --background}, it instead starts the node in a detached process that logs to a file.
 */
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class RunOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--background",
            description = "Detach from the terminal, log to node.log, and return when the node listens. To start the"
                    + " node at boot too, use 'egoist node service install'.")
    private boolean background;

    @Option(
            names = NodeLog.ROTATE_OPTION,
            paramLabel = "FILE",
            description =
                    "The file to which you append the node's output (>>FILE 2>&1). The node rotates it at 10 MiB, and"
                            + " reopens it if it is moved.")
    private @Nullable Path rotatedLog;

    /** Runs the node, or starts it in the background, and returns the exit code. */
    int start(ConfigOptions options, HangUps hangUps, NodeSettings.Role role) throws InterruptedException {
        if (rotatedLog != null && !background) {
            LogSetup.rotate(rotatedLog); // first, because a service repeats a start that fails
        }
        NodeConfigReader reader = options.reader(); // reused, because it caches the user's loaded programs
        LogSetup.useJson(!background && reader.logsJson(options.source(), options.given()));
        Supplier<StartConfig> read = () -> StartConfig.read(reader, options.source(), options.given());
        PrintWriter err = spec.commandLine().getErr();
        IgnoredSettings.warnOfFile(options, err);
        StartConfig first = read.get();
        NodeConfig config = DeployedConfig.stored(first.config());
        options.warnings().forEach(warning -> err.println("egoist node: " + warning));
        IgnoredSettings.of(config).forEach(warning -> err.println("egoist node: " + warning));
        DegreeNotes.of(config.recipe()).forEach(warning -> err.println("egoist node: " + warning));
        SecretModes.restrict(config)
                .forEach(file -> err.println("egoist node: " + file + " was open to every user, and is private again"));

        if (background) {
            detach(options, config);
            return ExitCodes.OK;
        }

        try {
            ContainerNode.publish(options.environment(), options.source(), config.dataDirectory());
        } catch (IOException e) {
            err.println(
                    "egoist node: commands in this container may need -c, because $EGOIST_RUN_DIR cannot be written: "
                            + FileTrouble.text(e));
        }
        hangUps.listen();
        new ServiceRun(
                        first,
                        read,
                        options::read,
                        hangUps::onHangUp,
                        role,
                        spec.commandLine().getOut())
                .run();
        return ExitCodes.OK;
    }

    private void detach(ConfigOptions options, NodeConfig config) throws InterruptedException {
        Path file = options.source();
        Path log = rotatedLog != null ? rotatedLog : NodeLog.beside(file == null ? ConfigSource.DEFAULT_FILE : file);
        List<String> arguments = new ArrayList<>(List.of(spec.name()));
        arguments.addAll(options.arguments());
        try {
            Path data = config.dataDirectory();
            Optional<ProcessHandle> earlier = NodePresence.process(data);
            BackgroundNode node = BackgroundNode.start(arguments, log);
            node.awaitStart();
            // Without a writable log, a node that still waits for the earlier one looks as if it had started.
            while (earlier.isPresent() && earlier.equals(NodePresence.process(data))) {
                node.pause();
            }
            PrintWriter out = spec.commandLine().getOut();
            out.println("the node runs in the background (process " + node.pid() + ") and logs to " + log);
            out.println(stopAdvice(options, config, node.pid()) + " stops it");
            SecurityNotes.exposedFiles(config).forEach(note -> out.println("warning: " + note));
            RunningNode.problems(config).forEach(problem -> Terminal.say(out, "warning: " + problem));
            out.flush();
        } catch (IOException e) {
            throw new UserError(ExitCodes.ERROR, FileTrouble.text(e));
        }
    }

    private static String stopAdvice(ConfigOptions options, NodeConfig config, long pid) {
        // Flags may have moved the token away from where the file, or the defaults, put it.
        NodeConfig written =
                options.reader().readWithoutSecrets(options.source(), List.of()).value();
        boolean found = config.api().listen() != null
                && written != null
                && written.dataDirectory().equals(config.dataDirectory())
                && written.api().tokenFile().equals(config.api().tokenFile())
                && (options.source() != null || Files.notExists(ConfigSource.DEFAULT_FILE));
        String kill = Shell.local() == Shell.POSIX ? "kill " : "taskkill /F /PID ";
        return "'" + (found ? "egoist node leave" + ConfigSource.configOption(options.source()) : kill + pid) + "'";
    }
}
