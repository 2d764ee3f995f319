package egoist.sim.data;

import static egoist.sim.data.TestFiles.assertRejected;
import static egoist.sim.data.TestFiles.resource;
import static egoist.sim.data.TestFiles.roundTrips;
import static egoist.sim.data.TestFiles.text;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import egoist.sim.input.ValueRange;
import egoist.sim.network.model.LoadModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports of common tools give the network from which they were made. */
class ExportsTest {
    /** The files of pandas, R and NetworkX were written by these programs; the others follow their tools' documented layouts. */
    static List<String> exports() throws IOException {
        try (Stream<Path> files = Files.list(TestFiles.TABLES.resolve("exports"))) {
            return files.map(file -> "exports/" + file.getFileName()).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("exports")
    void exportsGiveTheAsymmetricReference(String file) {
        boolean headless = file.matches("exports/(networkx.edgelist|pandas-pairs-values.json|pandas-stack.csv)");
        assertEquals(
                roundTrips(resource("exports-reference.csv")),
                roundTrips(resource(file, headless ? "kind=rtt" : "kind=auto")));
    }

    @ParameterizedTest
    @CsvSource({
        "fping-folder, fping, avg_ms",
        "json-statistics-for-each-pair.json, json, p50",
        "matrix-excel-pivot.csv, matrix, ''",
        "matrix-pivot-with-margins.csv, matrix, ''",
        "pairs-count-before-average.csv, pairs, rtt_avg",
        "pairs-from-r-with-row-numbers.csv, pairs, value",
        "pairs-grafana-time-first.csv, pairs, Value",
        "pairs-hosts-with-region-columns.csv, pairs, rtt_ms",
        "pairs-json-records.json, json, rtt_ms",
        "pairs-lost-probes-as-zero.csv, pairs, rtt_seconds",
        "pairs-pandas-describe.csv, pairs, 50%",
        "pairs-prometheus-answer.json, prometheus, value"
    })
    void formerlyMisreadFilesGiveTheFivePlaces(String file, String format, String column) {
        Measurements network = resource(file);
        assertEquals(roundTrips(resource("five-places.csv")), roundTrips(network));
        assertEquals(format, network.summary().choices().format());
        assertEquals(column, network.summary().choices().value());
        assertArrayEquals(network.values(), resource(file, "format=" + format).values());
    }

    @ParameterizedTest
    @CsvSource({
        "matrix-hash-na-on-the-diagonal.csv, 4, 10, 41",
        "pairs-device-rtt-beside-queue-delay.csv, 3, 10, 31",
        "pairs-unit-inside-the-heading.csv, 5, 0.46, 2.4",
        "shadow-no-unit.gml, 2, 2000, 2000",
        "graphml-order.graphml, 2, 20, 20",
        "graphml-unnamed-key.graphml, 2, 20, 20",
        "graphml-default.graphml, 3, 10, 100",
        "gml-exponent.gml, 3, 0.1, 60"
    })
    void formerlyMisreadFilesHaveTheirRange(String file, int nodes, double minimum, double maximum) {
        Measurements network = resource(file);
        assertEquals(nodes, network.size());
        assertEquals(minimum, network.summary().range().minimum(), 1e-9);
        assertEquals(maximum, network.summary().range().maximum(), 1e-9);
    }

    @Test
    void rowsLabelledAsReceiversAreTransposedUnlessTheUserObjects() {
        String file = "matrix-receivers-as-rows.csv";
        assertEquals(110, roundTrips(resource(file)).get("north>east"));
        assertEquals(1, resource(file).summary().warnings().size());
        assertEquals(110, roundTrips(resource(file, "transpose=true")).get("north>east"));
        assertEquals(80, roundTrips(resource(file, "transpose=false")).get("north>east"));
        assertEquals(
                12,
                roundTrips(text("{\"a\": {\"b\": 10}, \"b\": {\"a\": 12}}", "transpose=true"))
                        .get("a>b"));
    }

    @Test
    void aPivotWithDifferentNodesOnItsAxesIsMatchedByName() {
        assertEquals(
                Map.of("a>b", 10.0, "b>a", 10.0, "a>c", 20.0, "c>a", 20.0, "b>c", 30.0, "c>b", 30.0),
                roundTrips(text("src,b,c/ a,10,20/ b,,30")));
        Measurements rectangular = text("src,a,b,c/ a,,10,20/ b,11,,30");
        assertEquals(Map.of("a>b", 10.0, "a>c", 20.0, "b>a", 11.0, "b>c", 30.0), roundTrips(rectangular));
        assertTrue(rectangular.summary().warnings().get(0).contains("only a row or only a column: c"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Average,a,b,Total,/ a,,10\u00a0ms,10,/ b,12,,12,/ Total,12,10,11,",
                "Grand Total,b,a,Row Labels/ 10,10,,a/ 12,,12,b/ 11,10,12,Grand Total",
                "b,a,/ 10,0,a/ 0,12,b"
            })
    void totalsAndNamesMayBeOnEitherSide(String table) {
        assertEquals(Map.of("a>b", 10.0, "b>a", 12.0), roundTrips(text(table)));
    }

    @Test
    void theNodesOfAMatrixMayBeCalledSourceAndTarget() {
        assertEquals(
                30,
                roundTrips(text("source,target,relay/ 0,10,20/ 10,0,30/ 20,30,0"))
                        .get("target>relay"));
    }

    @Test
    void sheetsAreSelectedByNameOrNumber() {
        assertEquals(10, roundTrips(resource("two-sheets.xlsx")).get("a>b"));
        assertEquals(20, roundTrips(resource("two-sheets.xlsx", "sheet=April")).get("a>b"));
        assertTrue(resource("two-sheets.xlsx", "sheet=2").summary().line().endsWith("sheet 'April' of 2"));
        String message = assertThrows(DataException.class, () -> resource("two-sheets.xlsx", "sheet=Aprill"))
                .getMessage();
        assertTrue(message.endsWith("its sheets are March, April; did you mean 'April'?"), message);
    }

    @Test
    void percentagesAreReadAsTheSheetShowsThem() {
        String file = TestFiles.TABLES.resolve("xlsx-percent.xlsx").toString();
        ValueRange loads = LoadModels.registry()
                .get("trace")
                .create(Map.of("file", file))
                .data()
                .get(0)
                .understood()
                .range();
        assertEquals(new ValueRange(45, 60, 80, "%"), loads);
    }

    @Test
    void theKingListNeedsNoHeader() {
        Measurements network = text("1,2 40000/ 1,3 70000/ 2,3 -1/ 1,4 5000", "unit=us");
        assertEquals(80, roundTrips(network).get("2>1"));
        assertEquals(6, roundTrips(network).size());
    }

    @Test
    void lostRepliesOfFpingAreLeftOut() {
        assertEquals(Map.of("test.csv>b", 11.0, "b>test.csv", 11.0), roundTrips(text("b : 10.0 - 12.0/ c : - - -")));
    }

    @Test
    void eachFileOfAFolderHasItsOwnSenderAndUnit(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("node1.csv"), "peer,count,rtt_us\nnode10,5,900\n");
        Files.writeString(folder.resolve("node10.csv"), "peer,count,rtt_us\nnode1,5,800\n");
        assertEquals(
                Map.of("node1>node10", 0.9, "node10>node1", 0.8),
                roundTrips(FileFormats.read(DataFile.of(folder), ReadOptions.LATENCY)));
    }

    @Test
    void rejectionsNameTheTrueCause() throws IOException {
        assertRejected("is YAML", Files.readString(TestFiles.TABLES.resolve("topology-as-yaml.yaml")));
        assertRejected("code fence", "```json/ {\"a\": {\"b\": 1}}/ ```");
        assertRejected("is HTML or XML", "<!DOCTYPE html>/ <html></html>");
        assertRejected("without a column of delays", "src,dst/ a,b/ b,c");
        assertRejected("pivot table of 'Count of rtt'", "Count of rtt,Column Labels,/ Row Labels,a,b/ a,,5/ b,5,");
        assertRejected(
                "has 2 rows of 3 values, but a matrix must be square; the first rows were read as [0 | 1.5 | 2] [1.5 | 0 | 2]",
                "0;1.5;2/ 1.5;0;2");
        assertRejected("the setting 'value' does not apply", "{\"a\": {\"b\": 10}, \"b\": {\"a\": 12}}", "value=x");
        assertRejected("'sheet' does not apply", "0,1/ 1,0", "sheet=1");
    }
}
