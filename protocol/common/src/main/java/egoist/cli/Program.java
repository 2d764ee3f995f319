package egoist.cli;

import egoist.protocol.annotation.Internal;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/**
 * Sets up the picocli command line of the simulator and the node, so that both print help and errors alike.
 *
 * @hidden
 */
@Internal
public final class Program {
    private Program() {}

    /** @param version the text that {@code --version} prints */
    public static CommandLine of(Object command, IFactory factory, String version) {
        CommandLine program = new CommandLine(command, factory)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpAutoWidth(true)
                .setParameterExceptionHandler(new Mistakes())
                .setExecutionExceptionHandler((exception, failed, parsed) -> report(exception, failed));
        program.getCommandSpec().version(version);
        WholeExamples.in(program);
        return program;
    }

    private static int report(Exception exception, CommandLine failed) {
        PrintWriter err = failed.getErr();
        String name = failed.getCommandSpec().root().name();
        if (exception instanceof UserError error) {
            err.println(name + ": " + error.getMessage());
            return error.exitCode();
        }
        err.println(name + ": this is a bug in Egoist; please report the text below");
        exception.printStackTrace(err);
        err.flush();
        return ExitCodes.ERROR;
    }
}
