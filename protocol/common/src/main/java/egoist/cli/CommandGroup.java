package egoist.cli;

import egoist.protocol.annotation.Internal;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * A command that only groups subcommands. If no subcommand is given, the command prints its help.
 *
 * @hidden
 */
@Internal
public class CommandGroup implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }
}
