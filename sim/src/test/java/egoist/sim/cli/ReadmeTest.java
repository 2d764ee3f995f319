package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the README shows the commands' current output; {@code scenarios/readme.sh} regenerates it. */
class ReadmeTest {
    private static final Pattern FIGURE = Pattern.compile("!\\[[^]]+]\\(([^)]+)\\)");

    @TempDir
    private Path folder;

    @Test
    void commandsPrintWhatIsShown() throws IOException {
        int checked = 0;
        for (ManualPage.Block block : ManualPage.read("README.md").blocks()) {
            String[] pipe = block.command().split(" \\| head -n ", -1);
            String command = pipe[0];
            if (command.startsWith("./egoist sim ") && !command.contains("|")) {
                long count = pipe.length > 1 ? Long.parseLong(pipe[1]) : Long.MAX_VALUE;
                assertEquals(
                        block.output().lines().toList(),
                        output(command).lines().limit(count).toList(),
                        command + ": run scenarios/readme.sh");
                checked++;
            }
        }
        assertTrue(checked >= 1, checked + " blocks");
    }

    /** Returns standard output and error interleaved, with paths relative to the project's folder. */
    private String output(String command) {
        List<String> words = List.of(command.split(" "));
        List<String> arguments = new ArrayList<>(words.subList(2, words.size()));
        arguments.replaceAll(argument -> argument.startsWith("scenarios/") ? "../" + argument : argument);
        if (arguments.get(0).equals("run")) {
            arguments.addAll(List.of("--out", folder.resolve("results").toString()));
        }
        StringWriter both = new StringWriter();
        SimCli.commandLine()
                .setOut(new PrintWriter(both))
                .setErr(new PrintWriter(both))
                .execute(arguments.toArray(String[]::new));
        return both.toString().replace("../scenarios/", "scenarios/");
    }

    @Test
    void figuresAreThereAndSmall() throws IOException {
        int figures = 0;
        for (String name : List.of("README.md", "sim/docs/first-study.md", "sim/docs/churn.md")) {
            ManualPage page = ManualPage.read(name);
            Matcher figure = FIGURE.matcher(page.text());
            while (figure.find()) {
                Path file = page.path().resolveSibling(figure.group(1));
                assertTrue(Files.isRegularFile(file), file + " is missing: run scenarios/readme.sh");
                assertTrue(Files.size(file) < 200_000, file + " is too large for a repository");
                figures++;
            }
        }
        assertTrue(figures >= 3, figures + " figures");
    }
}
