package egoist.sim.paper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.SimCli;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the numbers in the tables of {@code scenarios/findings} and {@code scenarios/papers} equal the results
 * of the commands on those pages.
 */
class ResultsPageTest {
    @TempDir
    private Path folder;

    @Test
    void everyTableHasItsCommandAndEveryCommandATable() throws IOException {
        Set<String> runs = new TreeSet<>();
        Set<String> used = new TreeSet<>();
        for (ResultsPage page : pages().values()) {
            page.filled(run -> {
                used.add(run);
                return null;
            });
            page.commands().forEach((run, command) -> {
                assertTrue(runs.add(run), "two commands write results/" + run);
                Path scenario = Path.of("..", command.arguments().get(1));
                assertTrue(Files.exists(scenario), scenario + " is missing");
            });
        }
        assertTrue(runs.size() > 40, runs.toString());
        assertEquals(runs, used);
    }

    private static Map<Path, ResultsPage> pages() throws IOException {
        Map<Path, ResultsPage> pages = new TreeMap<>();
        for (String folder : List.of("../scenarios/findings", "../scenarios/papers")) {
            try (Stream<Path> files = Files.list(Path.of(folder))) {
                for (Path file : files.toList()) {
                    pages.put(file, new ResultsPage(Files.readString(file)));
                }
            }
        }
        return pages;
    }

    @Test
    void aWrongNumberIsReplacedAtItsOwnPrecision() throws IOException {
        Files.writeString(folder.resolve("summary.csv"), "policy,k,cost_mean,cost_ci95\na,2,1.26,0.11\na,3,9,9\n");
        String table = """
            <!-- run=x of=cost_mean -->
            | policy | published | ours<!-- k=2 --> |
            | --- | --- | --- |
            | `a` | 7 | %s |
            """;
        assertEquals(table.formatted("1.3 ± 0.1"), new ResultsPage(table.formatted("5.0 ± 0.5")).filled(run -> folder));
    }

    /**
     * {@code -Degoist.results=run} runs the commands that take under five minutes. With a folder instead of {@code run}, the page
     * is compared with the finished runs in it. {@code -Degoist.golden=write} writes the numbers into the page.
     */
    @Test
    @Tag("results")
    @EnabledIfSystemProperty(named = "egoist.results", matches = ".+")
    void theCommandsGiveTheNumbersOnThePage() throws IOException {
        Map<Path, ResultsPage> pages = pages();
        Map<String, ResultsPage.Command> commands = new TreeMap<>();
        pages.values().forEach(page -> commands.putAll(page.commands()));
        String source = System.getProperty("egoist.results");
        Map<String, Path> folders = new HashMap<>();
        commands.forEach((name, command) -> {
            if (!source.equals("run")) {
                folders.put(name, Path.of(source, name));
            } else if (!command.slow()) {
                folders.put(name, run(command, folder.resolve(name)));
            }
        });
        folders.values().removeIf(results -> !Files.exists(results.resolve("measures-summary.csv")));
        assertTrue(!folders.isEmpty(), "no finished run in " + source);
        for (Map.Entry<Path, ResultsPage> page : pages.entrySet()) {
            String filled = page.getValue().filled(folders::get);
            if ("write".equals(System.getProperty("egoist.golden"))) {
                Files.writeString(page.getKey(), filled);
            } else {
                assertEquals(
                        page.getValue().text(),
                        filled,
                        "-Degoist.golden=write updates the tables; then check the text");
            }
        }
    }

    private static Path run(ResultsPage.Command command, Path out) {
        String[] arguments = command.arguments().toArray(String[]::new);
        arguments[1] = "../" + arguments[1];
        arguments[arguments.length - 1] = out.toString();
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        assertEquals(0, SimCli.commandLine().setOut(writer).setErr(writer).execute(arguments), output::toString);
        return out;
    }
}
