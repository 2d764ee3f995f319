package egoist.cli;

import egoist.io.FullHeap;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/**
 * Sets up the command-line parser (picocli) for {@code egoist sim} and {@code egoist node}, so that both programs print
 * help and errors in the same way.
 */
public final class CommandLineSetup {
    private static final Set<Class<?>> ABOUT_ALL_COMMANDS =
            Set.of(CompletionCommand.class, ManCommand.class, HelpCommand.class);

    private CommandLineSetup() {}

    /**
     * Like {@link #of}, but with only the subcommand that the arguments name, if that does not need the others. Reading
     * the annotations of all subcommands takes longer than many commands do.
     */
    public static CommandLine forArguments(Object command, IFactory factory, String version, String... arguments) {
        Command all = command.getClass().getAnnotation(Command.class);
        for (Class<?> type : all.subcommands()) {
            String name = type.getAnnotation(Command.class).name();
            if (arguments.length > 0 && name.equals(arguments[0]) && !ABOUT_ALL_COMMANDS.contains(type)) {
                CommandSpec root = CommandSpec.create().name(all.name());
                return of(root.addSubcommand(name, new CommandLine(type, factory)), factory, version);
            }
        }
        return of(command, factory, version);
    }

    /** @param version the text that {@code --version} prints */
    static CommandLine of(Object command, IFactory factory, String version) {
        CommandLine program = new CommandLine(command, factory)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpAutoWidth(true)
                .setParameterExceptionHandler(new UsageErrors())
                .setExecutionStrategy(CommandLineSetup::execute)
                .setExecutionExceptionHandler((exception, failed, parsed) -> report(exception, failed));
        program.getCommandSpec().version(version);
        WholeExamples.in(program);
        fitTerminal(program);
        return program;
    }

    /**
     * Java cannot tell the width of a terminal, so the launcher script passes the widths of standard output and
     * standard error as system properties.
     */
    private static void fitTerminal(CommandLine program) {
        int out = Integer.getInteger("egoist.columns", Terminal.NONE);
        int err = Integer.getInteger("egoist.terminal", Terminal.NONE);
        if (out > 0) {
            program.setOut(new Terminal(program.getOut(), out));
        }
        if (err > 0) {
            program.setErr(new Terminal(program.getErr(), err));
        }
    }

    /** The parser passes only exceptions to its handler, and no errors. */
    private static int execute(ParseResult parsed) {
        try {
            return new RunLast().execute(parsed);
        } catch (OutOfMemoryError e) {
            if (!FullHeap.caused(e)) {
                throw e;
            }
            return report(e, parsed.commandSpec().commandLine());
        }
    }

    private static int report(Throwable exception, CommandLine failed) {
        PrintWriter err = failed.getErr();
        String name = failed.getCommandSpec().root().name();
        if (exception instanceof UserError error) {
            err.println(name + ": " + error.getMessage());
            return error.exitCode();
        }
        if (FullHeap.caused(exception)) {
            err.println(name + ": " + FullHeap.message());
            err.flush();
            return ExitCodes.USAGE;
        }
        err.println(name + ": this is a bug in Egoist; please report the text below");
        exception.printStackTrace(err);
        err.flush();
        return ExitCodes.ERROR;
    }

    /**
     * Returns the exit code of a command that has ended. The code is {@code failure} if standard output is a file that
     * could not be written. A pipe that its reader has closed is no failure.
     */
    public static int exitCode(int code, int failure) {
        if (code != 0 || !System.out.checkError()) {
            return code;
        }
        try {
            var unused = new FileOutputStream(FileDescriptor.out).getChannel().position();
        } catch (IOException notAFile) {
            return code;
        }
        System.err.println("egoist: cannot write all of the standard output; its disk may be full");
        return failure;
    }
}
