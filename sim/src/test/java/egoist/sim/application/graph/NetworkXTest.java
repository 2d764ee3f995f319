package egoist.sim.application.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import egoist.sim.cli.Run;
import egoist.sim.random.SeedStreams;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports the overlays of small runs as GraphML, and compares every graph measure with what NetworkX computes from them. */
@Tag("slow")
class NetworkXTest {
    private static final String SCENARIO = """
        peers: 20
        k: 4
        seeds: 1
        seed: 7
        policies: [best-response, {policy: perigee-vanilla, in-links: 1}, k-random]
        groups:
          attackers: {names: 0-3, policy: {policy: eclipse-attacker, victims: 0.5}, k: 8}
        applications: [graph, eclipse]
        """;
    private static final Set<String> OTHER_MEASURES = Set.of(
            "directed-links",
            "in-degree",
            "links-without-room",
            "ring-links",
            "path-cost",
            "stretch",
            "graph-sample",
            "liars-cost-to-honest",
            "others-cost-to-honest",
            "undelivered-share",
            "churn-per-s",
            "mean-present",
            "efficiency-per-ms",
            "routed-efficiency-per-ms",
            "unreachable-share",
            "originated-bits-per-s",
            "forwarded-bits-per-s",
            "paper-bits-per-s");

    @TempDir
    private Path folder;

    private final List<String> overlays = new ArrayList<>();
    /** Egoist's values, by file, measure and {@code at} field, separated by tabs. */
    private final Map<String, Double> ours = new LinkedHashMap<>();

    private int fewestPresent = Integer.MAX_VALUE;

    @Test
    void everyMeasureAgrees() throws Exception {
        String python = Stream.of("python3", "/usr/bin/python3")
                .filter(NetworkXTest::hasNetworkX)
                .findFirst()
                .orElse("");
        assumeTrue(!python.isEmpty(), "needs Python with NetworkX");
        // With the metric load, all links of a peer cost the same, so that many routes tie.
        export(
                "game",
                0.25,
                10,
                "game.epochs=3",
                "metric=[delay, load]",
                "groups.attackers.misbehaviour.cost-factor=0.25");
        export(
                "arrays",
                1,
                1,
                "game.epochs=8",
                "groups.attackers.policy={policy: eclipse-attacker, opens: all}",
                "applications=[{application: graph, exact-up-to: 0}, eclipse]");
        export(
                "protocol",
                1,
                10,
                "mode=protocol",
                "duration=100s",
                "warmup=50s",
                "sample=50s",
                "policies=[k-random]",
                "churn={model: exponential, session: 200s, absence: 1h}");
        assertTrue(fewestPresent < 20, "some peers are offline");

        Path list = Files.write(folder.resolve("overlays.txt"), overlays);
        Path errors = folder.resolve("errors.txt");
        Process process = new ProcessBuilder(python, "src/test/resources/graph/measures.py", list.toString())
                .redirectError(errors.toFile())
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), Files.readString(errors));
        Map<String, Double> theirs = new HashMap<>();
        for (String line : output.lines().toList()) {
            int tab = line.lastIndexOf('\t');
            theirs.put(
                    line.substring(0, tab),
                    Double.parseDouble(line.substring(tab + 1).replace("nan", "NaN")));
        }
        Set<String> measures = new TreeSet<>();
        ours.forEach((key, value) -> {
            String measure = key.split("\t")[1];
            measures.add(measure);
            Double expected = theirs.get(key);
            assertNotNull(expected, key + " is not checked");
            boolean sampled = measure.equals("clustering") && key.contains("arrays");
            // Outside games, this share is a mean over time, which the final overlay cannot give.
            boolean overTime = measure.equals("unreachable-to-share")
                    && key.startsWith(folder.resolve("protocol").toString());
            if (!expected.isNaN() && !overTime) {
                assertEquals(expected, value, sampled ? 0.002 : 1e-6, key);
            }
        });
        assertEquals(24, measures.size(), measures.toString());
        assertTrue(ours.entrySet().stream()
                .anyMatch(each -> each.getKey().endsWith("\teclipsed\t") && each.getValue() > 0));
    }

    private static boolean hasNetworkX(String python) {
        try {
            String finds = "import importlib.util, sys; sys.exit(not importlib.util.find_spec('networkx'))";
            return new ProcessBuilder(python, "-c", finds).start().waitFor() == 0;
        } catch (IOException | InterruptedException e) {
            return false;
        }
    }

    /**
     * Runs the scenario and notes its overlays and measures.
     *
     * @param factor the factor of the attackers' announced costs
     * @param orders the number of random orders of removal
     */
    private void export(String name, double factor, int orders, String... settings) throws IOException {
        Path run = folder.resolve(name);
        Path scenario = Files.writeString(folder.resolve("scenario.yaml"), SCENARIO);
        List<String> arguments =
                new ArrayList<>(List.of("run", scenario.toString(), "--out", run.toString(), "--quiet"));
        Stream.of(settings).forEach(setting -> arguments.addAll(List.of("--set", setting)));
        egoist(arguments.toArray(String[]::new));
        egoist("plot", run.toString(), "--format", "graphml");
        long seed = new SeedStreams(7).replication(0).seed("applications", 0);
        rowsByOverlay(run, "wirings.csv").forEach((file, links) -> {
            // A link to a peer that has just gone offline has no cost.
            int[] ends = links.stream()
                    .filter(link -> !link.getField("link_cost").isEmpty())
                    .flatMap(link -> Stream.of(link.getField("peer"), link.getField("neighbour")))
                    .mapToInt(Integer::parseInt)
                    .toArray();
            int[] present = IntStream.of(ends).distinct().sorted().toArray();
            fewestPresent = Math.min(fewestPresent, present.length);
            List<String> fields = new ArrayList<>(List.of(file, text(present), "0 1 2 3", "" + factor, text(ends)));
            IntStream.range(0, orders)
                    .forEach(trial -> fields.add(text(GraphMeasures.randomOrder(present, seed, trial))));
            overlays.add(String.join("\t", fields));
        });
        rowsByOverlay(run, "measures.csv")
                .forEach((file, rows) -> rows.stream()
                        .filter(row -> !OTHER_MEASURES.contains(row.getField("measure")))
                        .forEach(row -> ours.put(
                                String.join("\t", file, row.getField("measure"), row.getField("at")),
                                Double.parseDouble(row.getField("value")))));
    }

    private static Map<String, List<NamedCsvRecord>> rowsByOverlay(Path run, String file) throws IOException {
        try (CsvReader<NamedCsvRecord> reader = CsvReader.builder().ofNamedCsvRecord(run.resolve(file))) {
            return reader.stream()
                    .collect(Collectors.groupingBy(row -> run.resolve("plots/links." + row.getField("metric")
                                    + ".n20.k4." + row.getField("policy") + ".seed-0.graphml")
                            .toString()));
        }
    }

    private static String text(int[] numbers) {
        return IntStream.of(numbers).mapToObj(Integer::toString).collect(Collectors.joining(" "));
    }

    private static void egoist(String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        assertEquals(0, Run.parserFor(arguments).setOut(writer).setErr(writer).execute(arguments), output::toString);
    }
}
