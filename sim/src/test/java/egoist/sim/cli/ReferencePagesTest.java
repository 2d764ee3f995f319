package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Modules;
import egoist.sim.scenario.KeyListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps the reference pages in {@code sim/docs/reference} complete. {@code -Degoist.golden=write} regenerates their generated parts. */
class ReferencePagesTest {
    private static final String MARK = "<!-- ReferencePagesTest generates the rest of this page. -->\n";
    private static final Pattern NAMED_MEASURE = Pattern.compile("new Measured\\(\\s*\"([a-z0-9-]+)\",");

    @Test
    void scenarioKeysAndPoliciesAreCurrent() throws IOException {
        for (Map.Entry<String, String> page :
                new KeyPages(KeyListing.markdown()).pages().entrySet()) {
            assertGenerated(page.getKey(), page.getValue());
        }
    }

    private static void assertGenerated(String name, String generated) throws IOException {
        Path page = Path.of("docs/reference", name);
        String text = Files.readString(page);
        assertTrue(text.contains(MARK), name);
        String expected = text.substring(0, text.indexOf(MARK)) + MARK + "\n" + generated;
        if ("write".equals(System.getProperty("egoist.golden"))) {
            Files.writeString(page, expected);
        }
        assertTrue(
                expected.equals(Files.readString(page)),
                page + " is out of date; run ReferencePagesTest with -Degoist.golden=write");
    }

    @Test
    void everyResultFileColumnAndMeasureIsDescribed(@TempDir Path folder) throws IOException {
        Path scenario = Files.writeString(folder.resolve("all.yaml"), """
            peers: 8
            k: 2
            seeds: 1
            policies: [best-response]
            applications: [propagation, updates, disjoint-paths, multipath, broadcast, graph]
            game: {epochs: 2, newcomers: 2, source: coordinates}
            """);
        Path results = folder.resolve("results");
        Run.egoist("run", scenario.toString(), "--out", results.toString()).expect(0);
        String page = Files.readString(Path.of("docs/reference/result-files.md"));
        Set<String> missing = new TreeSet<>();
        try (Stream<Path> files = Files.list(results)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(".csv")) {
                    String text = section(page, "Format and common columns")
                            + section(page, name)
                            + (name.equals("summary.csv") ? section(page, "runs.csv") : "");
                    absent(text, Stream.of(Files.readAllLines(file).get(0).split(",", -1)))
                            .forEach(column -> missing.add(name + ": " + column));
                } else {
                    missing.addAll(absent(page, Stream.of(Files.isDirectory(file) ? name + "/" : name)));
                }
            }
        }
        missing.addAll(absent(Files.readString(Path.of("docs/reference/measures.md")), measures(results).stream()));
        assertEquals(Set.of(), missing);
    }

    /**
     * Returns the names of all measures: those in a run's {@code measures.csv}, which include names built at run time,
     * and those that appear as literals in the source code.
     */
    private static Set<String> measures(Path results) throws IOException {
        Set<String> measures = new TreeSet<>();
        Files.readAllLines(results.resolve("measures.csv")).stream()
                .skip(1)
                .forEach(line -> measures.add(line.split(",", -1)[5]));
        for (Path source : Modules.mainSources("sim")) {
            NAMED_MEASURE.matcher(Files.readString(source)).results().forEach(name -> measures.add(name.group(1)));
        }
        assertTrue(measures.containsAll(Set.of("propagation-p90-ms", "churn-per-s")), measures.toString());
        return measures;
    }

    private static List<String> absent(String text, Stream<String> names) {
        return names.filter(name -> !text.contains("`" + name + "`")).toList();
    }

    private static String section(String page, String heading) {
        int from = page.indexOf("\n## " + heading + "\n");
        assertTrue(from >= 0, "no section " + heading);
        int to = page.indexOf("\n## ", from + 1);
        return page.substring(from, to < 0 ? page.length() : to);
    }
}
