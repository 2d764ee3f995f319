package egoist.sim.dataset;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.sim.PublicData;
import egoist.sim.Shipped;
import egoist.sim.cli.SimCli;
import egoist.sim.data.DataFile;
import egoist.sim.data.Measurements;
import egoist.sim.data.Quantity;
import egoist.sim.data.format.FileFormats;
import egoist.sim.dataset.DataSet.RemoteFile;
import egoist.sim.input.ReadSummary;
import egoist.sim.network.Place;
import egoist.sim.network.Placement;
import egoist.sim.network.model.DataSettings;
import egoist.sim.network.model.LatencyModels;
import egoist.sim.random.SeedStreams;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.ScenarioRegistries;
import egoist.sim.scenario.Scenarios;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the catalogue of public data sets against copies of the published files, which a web server on the loopback
 * address serves.
 */
@Tag("public-data")
class PublishedDataSetsTest {
    @TempDir
    private Path folder;

    private LocalMirror server;

    @BeforeEach
    void publish() throws IOException {
        server = new LocalMirror();
        for (DataSet set : Catalogue.ALL) {
            for (RemoteFile file : set.files().stream().limit(2).toList()) {
                String path = file.address().getPath();
                try (InputStream in =
                        new GZIPInputStream(Files.newInputStream(PublicData.path("public-data" + path + ".gz")))) {
                    server.publish(path, in.readAllBytes());
                }
            }
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Scenario read(String scenario, String... overrides) {
        Checked<Scenario> checked = Scenarios.read(
                new ScenarioReader(ScenarioRegistries.standard(server.sets(Catalogue.ALL, folder, Map.of()))),
                Shipped.file(scenario),
                List.of(overrides));
        assertEquals(List.of(), checked.problems());
        return Objects.requireNonNull(checked.value());
    }

    @ParameterizedTest
    @CsvSource({"wonderproxy, 216, Antwerp, europe", "aws, 21, ap-southeast-2, oceania", "clouds, 69, uaenorth, asia"})
    void everyNamedNodeIsInARegion(String set, int nodes, String example, String region) {
        Placement placement = LatencyModels.registry(server.sets(Catalogue.ALL, folder, Map.of()))
                .get("matrix")
                .create(Map.of("data", set, "choose", "first"))
                .place(nodes, new SeedStreams(1));
        List<Place> places =
                IntStream.range(0, nodes).mapToObj(placement::place).toList();
        assertEquals(
                List.of(),
                places.stream().filter(place -> place.region().isEmpty()).toList());
        assertEquals(
                List.of(region),
                places.stream()
                        .filter(place -> place.name().endsWith(example))
                        .map(Place::region)
                        .toList());
    }

    @Test
    void theCatalogueHasTheRecordedFacts() throws IOException {
        List<String> rows = new ArrayList<>(List.of("name,repository,commit,path,bytes,sha256,licence"));
        for (DataSet set : Catalogue.ALL) {
            for (RemoteFile file : set.files()) {
                String source = file.address().getPath().replaceFirst("/([^/]+/[^/]+)/([^/]+)/", "$1,$2,");
                rows.add(String.join(",", set.name(), source, "" + file.bytes(), file.sha256(), set.licence()));
            }
        }
        assertEquals(Files.readAllLines(PublicData.path("public-data/catalogue.csv")), rows);
    }

    @ParameterizedTest
    @CsvSource({"planetlab,490,135,0", "seattle,99,210,0", "wonderproxy,216,137,6", "aws,21,155,0", "clouds,69,153,0"})
    void delaysAreReadAsPublished(String name, int nodes, double median, int missingPairs) {
        ReadSummary read =
                read("planetlab", "network.latency.data=" + name).data().get(0).understood();
        assertEquals(nodes, read.nodes());
        assertEquals(median, read.range().median(), 0.5);
        assertEquals(missingPairs, read.missing() * nodes * (nodes - 1), 0.01);
        assertEquals(List.of(), read.warnings());
    }

    @Test
    void noPairOfCitiesIsFarFasterThanLight() {
        DataSets sets = server.sets(Catalogue.ALL, folder, Map.of());
        DataSet cities = sets.find("wonderproxy").orElseThrow();
        Measurements published = FileFormats.read(
                DataFile.of(sets.fetch(cities, cities.files().get(0))),
                DataSettings.parse(Quantity.LATENCY, cities.settings()));
        assertEquals(24, shortcuts(published.values()));
        assertEquals(0, shortcuts(published.without(cities.faulty()).values()));
    }

    /** Counts the one-way delays below 5 ms between nodes whose delays to most others differ by over 20 ms. */
    private static long shortcuts(int[][] micros) {
        return Arrays.stream(micros)
                .mapToLong(from -> IntStream.range(0, micros.length)
                        .filter(to -> from[to] > 0 && from[to] < 5_000)
                        .filter(to -> 2
                                        * IntStream.range(0, micros.length)
                                                .filter(other -> Math.abs(from[other] - micros[to][other]) > 20_000)
                                                .count()
                                > micros.length)
                        .count())
                .sum();
    }

    @Test
    void planetLabHasSnapshots() {
        Scenario scenario = read("planetlab", "network.latency.model=snapshots", "network.latency.last=2");
        assertTrue(scenario.data().get(0).line().contains("first of 2 snapshots"));
    }

    /** The reference matrices were extracted from the same files by other code. */
    @Test
    void theCloudScenarioHasTheReceivedThroughputOfSixtyRegions() {
        var named = read("cloud-measured", "peers=all").network();
        var reference = read(
                        "cloud-measured",
                        "network.latency.file=" + PublicData.path("data/cloud3-60-rtt.csv.gz"),
                        "network.bandwidth.file=" + PublicData.path("data/cloud3-60-bw-mbps.csv.gz"))
                .network();
        assertEquals(60, named.latency().maxPeers());
        SeedStreams seeds = new SeedStreams(1);
        var widths = named.bandwidth().start(named.latency().place(60, seeds), seeds);
        var expected = reference.bandwidth().start(reference.latency().place(60, seeds), seeds);
        for (int from = 0; from < 60; from++) {
            for (int to = 0; to < from; to++) {
                assertEquals(expected.kbps(from, to, 0), widths.kbps(from, to, 0), 1000, from + " to " + to);
            }
        }
    }

    @Test
    void oneCommandGivesTheRatiosOfTheReadmeAndCreditsTheData() throws IOException, InterruptedException {
        Path results = folder.resolve("results");
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-Degoist.home=..",
                        SimCli.class.getName(),
                        "run",
                        "planetlab",
                        "--set",
                        "k=2,8",
                        "--out",
                        results.toString())
                .redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "EGOIST_DATA_MIRROR", server.address(), "XDG_CACHE_HOME", folder.toString(), "no_proxy", "*"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        List<List<String>> summary = Files.readAllLines(results.resolve("summary.csv")).stream()
                .map(line -> List.of(line.split(",", -1)))
                .toList();
        String finding = Files.readString(Path.of("../scenarios/findings/papers.md"));
        for (String policy : List.of("k-random", "k-closest", "full-mesh")) {
            String row = String.format(
                    Locale.ROOT,
                    "`%s` .* %.2f ± .* %.2f ± ",
                    policy,
                    ratio(summary, policy, 2),
                    ratio(summary, policy, 8));
            assertTrue(Pattern.compile(row).matcher(finding).find(), row);
        }
        String readme = Files.readString(Path.of("../README.md"));
        for (String figure : List.of(
                "`best-response` has " + Math.round(100 * (1 / ratio(summary, "full-mesh", 8) - 1)) + " % longer",
                String.format(Locale.ROOT, "Random links give %.2f times its delay", ratio(summary, "k-random", 8)))) {
            assertTrue(readme.contains(figure), figure);
        }
        for (String file : List.of("manifest.json", "report.html")) {
            assertTrue(Files.readString(results.resolve(file)).contains("R. Zhu"), file);
        }
    }

    private static double ratio(List<List<String>> summary, String policy, int degree) {
        List<String> header = summary.get(0);
        return summary.stream()
                .filter(row ->
                        row.contains(policy) && row.get(header.indexOf("k")).equals(Integer.toString(degree)))
                .mapToDouble(row -> Double.parseDouble(row.get(header.indexOf("ratio_to_br"))))
                .findFirst()
                .orElseThrow();
    }
}
