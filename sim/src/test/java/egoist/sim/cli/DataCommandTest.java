package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DataCommandTest {
    private static final String MATRIX = """
        from,Oslo,Rome,Lima,Accra,Perth
        Oslo,0,41.5,201.3,98.2,
        Rome,41.7,0,189.9,88.8,
        Lima,201.9,188.7,0,171.2,
        Accra,99.1,87.6,170.8,0,312.6
        Perth,300.2,281.3,255.5,311.9,0
        """;

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    @Test
    void showsTheSummaryAndSuspiciousRows() throws IOException {
        String expected =
                ("rtt.csv: matrix, 5 nodes, names from the first row and column, round trips in ms, 41.5 to 313"
                                + " ms, median 189, 15.0 %% not measured; from: rows, to: columns; unit from the default%n"
                                + "warning: the round trip is missing in one direction for 3 of 10 measured pairs; set 'mirror: true' to use it"
                                + " for both, or 'mirror: false' if the other direction carries no traffic%nunusual rows: 4 with over 10 %% of the"
                                + " pairs not measured in both directions (Oslo, Rome, Lima and 1 more)%n")
                        .formatted();
        assertEquals(
                expected,
                Run.egoist("data", file("rtt.csv", MATRIX)).expect(ExitCodes.OK).out());
    }

    @Test
    void writesThePlainFormatWithItsLabels() throws IOException {
        String pairs = file("pairs.csv", "from,to,us,lat\nOslo,Rome,41500,1\nRome,Oslo,41700,1\nOslo,Lima,201326,1\n");
        Path plain = folder.resolve("plain.csv");
        Run.egoist("data", pairs, "--out", plain.toString()).expect(ExitCodes.OK);
        assertEquals("0,201.326,nan\n201.326,0,41.5\nnan,41.7,0\n", Files.readString(plain));
        assertEquals(
                "index,name,lat,lon\n0,Lima,,\n1,Oslo,,\n2,Rome,,\n",
                Files.readString(folder.resolve("plain.nodes.csv")));
        Run again = Run.egoist("data", pairs, "--out", plain.toString()).expect(ExitCodes.USAGE);
        assertTrue(again.err().contains("already exists; it was not changed"), again.err());
        String read = Run.egoist("data", plain.toString()).expect(ExitCodes.OK).out();
        assertTrue(read.startsWith("plain.csv: matrix, 3 nodes, names from the file plain.nodes.csv"), read);
    }

    @Test
    @Tag("slow")
    void scenariosSelectColumnsAndTheManifestRecordsTheChoices() throws IOException {
        String probes = Path.of("data/src/test/resources/tables/pairs-phases-of-a-probe.csv")
                .toAbsolutePath()
                .toString();
        String summary = Run.egoist("data", probes, "--set", "where=phase=rtt")
                .expect(ExitCodes.OK)
                .out();
        assertTrue(summary.contains("46.0 to 240 ms"), summary);
        String scenario = file("probes.yaml", """
        k: 2
        policies: [k-closest]
        network:
          latency: {model: matrix, file: '%s', format: pairs, from: 1, value: duration_seconds, transpose: false, missing: 0}
        """.formatted(probes));
        Path results = folder.resolve("results");
        Run.egoist("run", scenario, "--set", "network.latency.where=phase=rtt", "--out", results.toString())
                .expect(ExitCodes.OK);
        JsonNode data = new JsonMapper()
                .readTree(results.resolve("manifest.json"))
                .get("data")
                .get(0);
        assertEquals(
                List.of("pairs", "source", "target", "duration_seconds", "the heading"),
                Stream.of("format", "from", "to", "value", "unit_origin")
                        .map(key -> data.get(key).asString())
                        .toList());
        assertEquals("40 without phase=rtt", data.get("rows_left_out").get(0).asString());
        assertEquals("phase", data.get("columns_left_out").get(0).asString());
    }

    @Test
    void rowsWithAnUnusualMedianAreReported() throws IOException {
        String matrix = file("far.csv", "0,10,10,10,10\n10,0,10,10,10\n10,10,0,10,10\n2,2,2,0,10\n10,10,40,40,0\n");
        String out = Run.egoist("data", matrix).expect(ExitCodes.OK).out();
        assertEquals(1, out.lines().filter(line -> line.contains("a median")).count(), out);
        assertTrue(
                out.contains(
                        "1 with a median over 3 times that of all (row 5); 1 with a median under a third of that of all (row 4)"),
                out);
    }

    @Test
    void settingsResolveAnAmbiguousFile() throws IOException {
        String zeros = file("zeros.csv", "0,0,50,80,60\n0,0,58,70,66\n50,58,0,40,30\n80,70,40,0,20\n60,66,30,20,0\n");
        Run refused = Run.egoist("data", zeros).expect(ExitCodes.USAGE);
        assertTrue(refused.err().contains("'missing: 0'") && refused.err().contains("'missing: none'"), refused.err());
        String gaps = Run.egoist("data", zeros, "--set", "missing=0")
                .expect(ExitCodes.OK)
                .out();
        assertTrue(gaps.contains("10.0 % not measured"), gaps);
        String unknown = Run.egoist("data", zeros, "--set", "unit=hours")
                .expect(ExitCodes.USAGE)
                .err();
        assertTrue(unknown.contains("--set: ") && unknown.contains("ms"), unknown);
    }

    @Test
    void everyDataErrorRefersToTheFormats() throws IOException {
        Run refused = Run.egoist("data", file("words.csv", "no,numbers\n")).expect(ExitCodes.USAGE);
        assertTrue(refused.err().contains("'egoist sim explain E019'"), refused.err());
        String forms = Run.egoist("explain", "E019").expect(ExitCodes.OK).out();
        for (String form : List.of("matrix", "list of pairs", "GraphML", "RIPE Atlas", "NumPy", "folder of")) {
            assertTrue(forms.contains(form), form + " in " + forms);
        }
    }
}
