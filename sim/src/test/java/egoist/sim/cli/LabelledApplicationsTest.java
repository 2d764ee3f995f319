package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class LabelledApplicationsTest {
    private static final String GAME = "peers: 12\nk: 4\nseeds: 1\ngame: {epochs: 2}\npolicies: [bitcoin]\n";

    @TempDir
    private Path folder;

    private String scenario(String text) throws IOException {
        return Files.writeString(folder.resolve("scenario.yaml"), GAME + text).toString();
    }

    /** Runs a scenario, and returns its measures by name and subject. A repeated key is an error. */
    private Map<String, Double> measures(String name, String text) throws IOException {
        Run.egoist("run", scenario(text), "--out", folder.resolve(name).toString())
                .expect(ExitCodes.OK);
        return ResultFolder.open(folder.resolve(name)).measureMeans().stream()
                .collect(Collectors.toMap(
                        mean -> mean.measure() + ":" + mean.at(),
                        mean -> mean.value().mean()));
    }

    @Test
    void eachApplicationHasItsOwnMeasuresAndCharts() throws IOException {
        String groups = "groups: {a: {count: 3}, b: {count: 2}}\n";
        Map<String, Double> both = measures("both", groups + """
            applications:
              - {application: propagation, message-kbytes: 1}
              - {application: propagation, message-kbytes: 2000, quantiles: 67%, as: 2 MB}
              - {application: eclipse, group: a}
              - {application: eclipse, group: b, as: b}
            assert: measure(2 MB/propagation-p90-ms).bitcoin > 2 * measure(propagation-p90-ms).bitcoin
            """);
        Map<String, Double> alone = measures("alone", groups + """
            applications: [{application: propagation, message-kbytes: 2000, quantiles: 67%}, {application: eclipse, group: b}]
            """);
        for (String key : List.of(
                "propagation-p90-ms:", "propagation-p67-ms:", "propagation-p67-ms:group-a", "propagation-copies:")) {
            assertEquals(alone.getOrDefault(key, -1.0), both.get("2 MB/" + key), key);
        }
        assertEquals(alone.getOrDefault("links-into-group:", -1.0), both.get("b/links-into-group:"));
        assertTrue(both.containsKey("2 MB/reception-p90-ms:group-b") && both.containsKey("links-into-group:"));
        List<String> charts =
                Figures.of(ResultFolder.open(folder.resolve("both")), RankedSeries.NONE, point -> true).stream()
                        .map(Figure::id)
                        .toList();
        assertTrue(charts.containsAll(List.of("propagation", "2 MB/propagation")), charts.toString());
        assertTrue(charts.stream().anyMatch(id -> id.startsWith("2 MB/propagation-p67")), charts.toString());
    }

    @Test
    void aQuantileIsTheArrivalOfTheFirstPeerThatCompletesItsShare() throws IOException {
        // The source sends one copy per second, and nobody relays in time. Eight of twelve peers are 66.67 %.
        Map<String, Double> times = measures("mesh", """
            groups: {others: {policy: full-mesh}}
            applications:
              - {application: propagation, message-kbytes: 125, uplink-mbps: 1, validation: 1h, quantiles: "66.6%, 67 %, 50%, 100%"}
            """);
        Map.of("50", 5, "66.6", 7, "67", 8, "100", 11)
                .forEach((percent, copies) -> assertEquals(
                        1000.0 * copies,
                        times.getOrDefault("propagation-p" + percent + "-ms:", Double.NaN),
                        300,
                        percent));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [{application: propagation, message-kbytes: 1}, propagation]     | same names as those of applications[0]
        [{application: eclipse, as: x}, {application: eclipse, as: x}]   | give one of them a different label
        [graph, {application: graph, measures: hops}]                    | give one of them a different label
        [{application: graph, as: a/b}]                                  | the label of an application must be
        [{application: propagation, quantiles: 101%}]                    | shares above 0% and up to 100%
        [{application: graph, measures: hops}, {application: graph, measures: degrees}] |
        """)
    void ambiguousMeasuresAreRefused(String applications, String message) throws IOException {
        Run run = Run.egoist("validate", scenario("applications: " + applications + "\n"));
        assertEquals(message == null, run.code() == ExitCodes.OK, run.err());
        assertTrue(message == null || run.err().contains(message), run.err());
    }
}
