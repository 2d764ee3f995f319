package egoist.node.cli;

import egoist.node.Await;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Creates the command line for tests. Its {@code --timeout} defaults to {@link Await#DEADLINE}, because a busy machine answers slowly. */
public final class TestCommands {
    private TestCommands() {}

    public static CommandLine commandLine(Map<String, String> environment) {
        return commandLine(environment, InputStream.nullInputStream());
    }

    public static CommandLine commandLine(Map<String, String> environment, InputStream in) {
        return commandLine(environment, in, OutputStream.nullOutputStream());
    }

    public static CommandLine commandLine(Map<String, String> environment, InputStream in, OutputStream out) {
        return NodeCommand.commandLine(environment, new HangUps(), in, out)
                .setDefaultValueProvider(argument -> argument instanceof OptionSpec option
                                && option.longestName().equals("--timeout")
                        ? Long.toString(Await.DEADLINE.toSeconds())
                        : null);
    }
}
