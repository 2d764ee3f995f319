package egoist.sim.cli.rankings;

import egoist.cli.ExitCodes;
import egoist.sim.cli.Run;
import egoist.sim.report.Summary;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code scenarios/what-if.yaml} on files in the format of {@code egoist node measurements --out}. */
abstract class WhatIfRuns {
    @TempDir
    Path folder;

    /** Writes members at random points of a line. Each opens links to the next ones by number, whatever their delays. */
    String overlay(int members, int opened, boolean bothWays) throws IOException {
        int[] places = new Random(members).ints(members, 0, 200).toArray();
        List<String> rows = new ArrayList<>();
        Set<String> links = new TreeSet<>();
        for (int from : IntStream.range(0, members).toArray()) {
            rows.add(IntStream.range(0, members)
                    .mapToObj(to -> to == from ? "0.0" : 4 + Math.abs(places[from] - places[to]) + ".5")
                    .collect(Collectors.joining(",")));
            for (int step = 1; step <= opened; step++) {
                int to = (from + step) % members;
                links.add(from + "," + to);
                if (bothWays) {
                    links.add(to + "," + from);
                }
            }
        }
        Files.writeString(folder.resolve("mine.links.csv"), "from,to\n" + String.join("\n", links) + "\n");
        return "--set=network.latency.file=" + Files.write(folder.resolve("mine.csv"), rows);
    }

    Run whatIf(String... settings) {
        List<String> arguments = new ArrayList<>(
                List.of("run", "../scenarios/what-if.yaml", "--set=seeds=2", "--out=" + folder.resolve("out")));
        // BestChangesRunsTest covers the list of new links.
        arguments.add("--set=today-changes=0");
        arguments.addAll(List.of(settings));
        return Run.egoist(arguments.toArray(String[]::new)).expect(ExitCodes.OK);
    }

    List<Summary.Row> rows() {
        return ResultFolder.open(folder.resolve("out")).summary();
    }

    Summary.Row row(String policy) {
        return rows().stream()
                .filter(row -> row.policy().equals(policy))
                .findFirst()
                .orElseThrow();
    }

    JsonNode verdict(String... settings) {
        String[] all =
                Stream.concat(Stream.of(settings), Stream.of("--format=json")).toArray(String[]::new);
        return JsonMapper.shared().readTree(whatIf(all).out()).path("verdict");
    }

    static String words(String text) {
        return text.replaceAll("\\s+", " ");
    }
}
