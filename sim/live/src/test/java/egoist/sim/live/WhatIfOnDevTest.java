package egoist.sim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.shortestpath.FloydWarshallShortestPaths;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the promises of {@code what-if} against the real nodes of {@code egoist node dev}. It measures their overlay,
 * deploys a policy as a user would, and computes the paths of the new links with JGraphT. It uses the delays that
 * {@code what-if} has studied, so that a busy machine changes both sides alike.
 *
 * <p>The nodes run through the clone's launcher, or through that of the property {@code egoist.launcher}. The property
 * {@code egoist.port} chooses the port of their API.
 */
@Tag("live")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class WhatIfOnDevTest {
    private static final int NODES = 7;
    private static final int EPOCH_SECONDS = 5;
    private static final int EPOCHS = 20;

    /** The real overlay is one draw, so it is held against the worst seed, which it may exceed by this share. */
    private static final double TOLERANCE = 0.05;

    @TempDir
    private Path folder;

    /** The command finds its scenario in the clone. */
    @BeforeAll
    static void setHome() {
        System.setProperty("egoist.home", "../..");
    }

    @AfterAll
    static void clearHome() {
        System.clearProperty("egoist.home");
    }

    /** With so few links, {@code close-random} would become a bare ring, and must not be recommended. */
    @Test
    void theRecommendationComesTrue() throws Exception {
        check("full", "k-random", 2, "");
    }

    @Test
    void aPolicyWithTheRingKeepsItsPromise() throws Exception {
        check("full", "k-random", 4, "close-random");
    }

    @Test
    void theRecommendationComesTrueWithPartialViews() throws Exception {
        check("partial", "bitcoin", 4, "");
    }

    /** @param chosen the policy to deploy; empty for the recommended one */
    private void check(String view, String running, int k, String chosen) throws Exception {
        Path log = folder.resolve("dev.log");
        Process dev = node("dev --nodes=%d --view=%s --policy=%s --k=%d --epoch=%ds --api-port=%d --for=1200"
                        .formatted(NODES, view, running, k, EPOCH_SECONDS, Integer.getInteger("egoist.port", 0)))
                .redirectOutput(log.toFile())
                .start();
        try {
            String api = awaitApi(dev, log);
            // On a busy machine, the nodes need longer to measure all pairs.
            while (run("measurements --timeout=60 --wait=60 --api=" + api).contains("nan")) {
                TimeUnit.SECONDS.sleep(4 * EPOCH_SECONDS);
            }
            run("measurements --timeout=60 --out=before.csv --api=" + api);
            Path results = folder.resolve("results");
            String advice =
                    Study.egoist(0, "what-if", folder.resolve("before.csv").toString(), "--quiet", "--out=" + results);
            Matcher command = Pattern.compile("egoist node deploy --policy (\\S+) --k " + k)
                    .matcher(advice);
            assertTrue(command.find() || !chosen.isEmpty(), advice);
            String policy = chosen.isEmpty() ? command.group(1) : chosen;

            run("deploy --policy=" + policy + " --k=" + k);
            TimeUnit.SECONDS.sleep(EPOCHS * EPOCH_SECONDS);
            run("measurements --timeout=60 --wait=60 --out=after.csv --api=" + api);

            DoubleSummaryStatistics promised = pathCosts(results, policy);
            double before = meanPath("before");
            double after = meanPath("after");
            System.out.printf(
                    Locale.ROOT,
                    "%s%s views, %s to %s, k = %d: %.1f ms before, %.1f ms promised (%.1f to %.1f), %.1f ms after%n",
                    advice,
                    view,
                    running,
                    policy,
                    k,
                    before,
                    promised.getAverage(),
                    promised.getMin(),
                    promised.getMax(),
                    after);
            assertEquals(before, pathCosts(results, "today").getAverage(), 0.01 * before);
            assertTrue(after <= (1 + TOLERANCE) * promised.getMax(), after + " against " + promised);
            assertTrue(!chosen.isEmpty() || after < before, after + " against " + before);
        } finally {
            dev.destroy();
            dev.waitFor();
        }
    }

    private static String awaitApi(Process dev, Path log) throws IOException, InterruptedException {
        while (dev.isAlive() && !Files.readString(log).contains("Ctrl-C")) {
            TimeUnit.SECONDS.sleep(1);
        }
        Matcher api = Pattern.compile("live map +http://([\\d.]+:\\d+)").matcher(Files.readString(log));
        assertTrue(api.find(), Files.readString(log));
        return api.group(1);
    }

    private static DoubleSummaryStatistics pathCosts(Path results, String policy) {
        return ResultFolder.open(results).runs().stream()
                .filter(run -> run.treatment().policy().equals(policy))
                .mapToDouble(run -> run.value(ResultColumn.PATH_COST))
                .summaryStatistics();
    }

    /** Returns the mean one-way delay of the shortest paths over the links of a measurement. */
    private double meanPath(String measurement) throws IOException {
        List<String> names =
                rows("before.nodes.csv").stream().skip(1).map(row -> row[1]).toList();
        List<String[]> roundTrips = rows("before.csv");
        Graph<Integer, DefaultWeightedEdge> graph = new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        rows(measurement + ".links.csv").stream().skip(1).forEach(link -> {
            int from = names.indexOf(link[0]);
            int to = names.indexOf(link[1]);
            Graphs.addEdgeWithVertices(
                    graph, from, to, Double.parseDouble(roundTrips.get(from)[to]) / 2);
        });
        var paths = new FloydWarshallShortestPaths<>(graph);
        double sum = 0;
        for (int from = 0; from < NODES; from++) {
            for (int to = 0; to < NODES; to++) {
                sum += paths.getPathWeight(from, to);
            }
        }
        return sum / (NODES * (NODES - 1));
    }

    private List<String[]> rows(String file) throws IOException {
        return Files.readAllLines(folder.resolve(file)).stream()
                .map(line -> line.split(",", -1))
                .toList();
    }

    private String run(String arguments) throws IOException, InterruptedException {
        Process process = node(arguments).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    private ProcessBuilder node(String arguments) {
        String launcher = Path.of(System.getProperty("egoist.launcher", "../../egoist"))
                .toAbsolutePath()
                .toString();
        List<String> command = new ArrayList<>(List.of("sh", launcher, "node"));
        command.addAll(List.of(arguments.split(" ", -1)));
        return new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    }
}
