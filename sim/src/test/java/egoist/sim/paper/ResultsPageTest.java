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
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the numbers in the tables of {@code scenarios/RESULTS.md} equal the results of the commands on that
 * page.
 */
class ResultsPageTest {
    private static final Path PAGE = Path.of("../scenarios/RESULTS.md");

    @TempDir
    private Path folder;

    @Test
    void everyTableHasItsCommandAndEveryCommandATable() throws IOException {
        ResultsPage page = new ResultsPage(Files.readString(PAGE));
        Set<String> used = new TreeSet<>();
        page.filled(run -> {
            used.add(run);
            return null;
        });
        assertEquals(new TreeSet<>(page.commands().keySet()), used);
        page.commands().values().forEach(command -> {
            Path scenario = Path.of("..", command.arguments().get(1));
            assertTrue(Files.exists(scenario), scenario + " is missing");
        });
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
        ResultsPage page = new ResultsPage(Files.readString(PAGE));
        String source = System.getProperty("egoist.results");
        Map<String, Path> folders = new HashMap<>();
        page.commands().forEach((name, command) -> {
            if (!source.equals("run")) {
                folders.put(name, Path.of(source, name));
            } else if (!command.slow()) {
                folders.put(name, run(command, folder.resolve(name)));
            }
        });
        folders.values().removeIf(results -> !Files.exists(results.resolve("measures-summary.csv")));
        assertTrue(!folders.isEmpty(), "no finished run in " + source);
        String filled = page.filled(folders::get);
        if ("write".equals(System.getProperty("egoist.golden"))) {
            Files.writeString(PAGE, filled);
        } else {
            assertEquals(page.text(), filled, "-Degoist.golden=write updates the tables; then check the text");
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
