package egoist.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class CommandLineSetupTest {
    private final OutOfMemoryError full = new OutOfMemoryError("Java heap space");

    private static String said(int code, Runnable command) {
        StringWriter err = new StringWriter();
        CommandLine line =
                CommandLineSetup.of(CommandSpec.wrapWithoutInspection(command), CommandLine.defaultFactory(), "1");
        assertEquals(code, line.setErr(new PrintWriter(err)).execute());
        return err.toString();
    }

    private static Runnable failing(RuntimeException failure) {
        return () -> {
            throw failure;
        };
    }

    @Test
    void aFullHeapIsNoBugHoweverItIsWrapped() {
        for (Runnable command : new Runnable[] {
            () -> {
                throw full;
            },
            failing(new IllegalStateException("failed", new CompletionException(full))),
            failing(new IllegalStateException("failed: " + full))
        }) {
            String said = said(ExitCodes.USAGE, command);
            assertTrue(said.matches(".*the Java heap of \\d+ MiB is full.*-Xmx\\d+m\\R"), said);
        }
    }

    @Test
    void aLargerHeapIsNotAdvisedForAThreadThatCannotStart() {
        RuntimeException failure = new IllegalStateException(new OutOfMemoryError("unable to create native thread"));

        assertTrue(said(ExitCodes.ERROR, failing(failure)).contains("unable to create native thread"));
    }
}
