package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.PublicData;
import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Files that an earlier version misread or rejected. Those with 40 nodes are excerpts of WonderNetwork's measurements, so they are not
 * part of the project and their tests are tagged {@code public-data}.
 */
class FaultyFilesTest {
    private static Measurements read(String name) {
        return FileFormats.read(DataFile.of(Path.of("src/test/resources/tables", name)), ReadOptions.LATENCY);
    }

    private static Measurements excerpt(String name) {
        return FileFormats.read(DataFile.of(PublicData.path("faults/data/" + name)), ReadOptions.LATENCY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SILENT-ids-in-first-row-and-column.csv",
                "WRONG-ADVICE-names-in-row-and-column-empty-corner.csv",
                "WRONG-ADVICE-pandas-to_csv-default.csv",
                "refused-edge-list-names.csv",
                "refused-every-field-quoted.csv",
                "refused-excel-german-semicolon-decimal-comma.csv",
                "refused-header-of-node-numbers.csv",
                "refused-matrix.xlsx",
                "refused-numpy-savetxt.txt",
                "refused-wondernetwork.csv"
            })
    @Tag("public-data")
    void equalTheReference(String name) {
        assertArrayEquals(
                excerpt("GOOD-reference-plain-ms.csv").values(), excerpt(name).values());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SILENT-99999-for-missing.csv",
                "SILENT-zeros-for-missing-pairs.csv",
                "refused-minus1-for-missing.csv"
            })
    @Tag("public-data")
    void equalTheReferenceWithGaps(String name) {
        assertArrayEquals(
                excerpt("unclear-nan-peers40.csv").values(), excerpt(name).values());
        assertEquals(
                name.startsWith("SILENT") ? 1 : 0,
                excerpt(name).summary().warnings().size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "matrix-as-pairs.csv",
                "matrix-tabs.tsv",
                "matrix-upper-triangle-zeros-below.csv",
                "matrix-with-region-names.csv"
            })
    void equalTheSmallMatrix(String name) {
        assertArrayEquals(read("matrix-8-complete.csv").values(), read(name).values());
    }

    @ParameterizedTest
    @ValueSource(strings = {"99999", "0", "-1"})
    void placeholdersForMissingValuesAreGaps(String placeholder, @TempDir Path folder) throws IOException {
        String complete = Files.readString(Path.of("src/test/resources/tables/matrix-8-complete.csv"));
        Path file = Files.writeString(folder.resolve("gaps.csv"), complete.replace("82.2", placeholder));
        int[][] expected = read("matrix-8-complete.csv").values();
        expected[0][3] = -1;
        expected[3][0] = -1;
        Measurements network = FileFormats.read(DataFile.of(file), ReadOptions.LATENCY);
        assertArrayEquals(expected, network.values());
        assertEquals(
                placeholder.equals("-1") ? 0 : 1, network.summary().warnings().size());
    }

    @Test
    void emptyCellsAreGaps() {
        int[][] whole = read("matrix-8-complete.csv").values();
        int[][] gaps = read("matrix-empty-cells.csv").values();
        int missing = 0;
        for (int a = 0; a < whole.length; a++) {
            for (int b = 0; b < whole.length; b++) {
                missing += a != b && gaps[a][b] < 0 ? 1 : 0;
                assertTrue(gaps[a][b] < 0 || gaps[a][b] == whole[a][b]);
            }
        }
        assertEquals(2, missing);
    }

    @Test
    @Tag("public-data")
    void roundedNumbersHaveTheSameGaps() {
        int[][] exact = excerpt("unclear-nan-peers40.csv").values();
        int[][] rounded = excerpt("refused-planetlab-whitespace-minus1.txt").values();
        for (int a = 0; a < exact.length; a++) {
            for (int b = 0; b < exact.length; b++) {
                assertEquals(exact[a][b], rounded[a][b], 25);
                assertEquals(exact[a][b] < 0, rounded[a][b] < 0);
            }
        }
    }

    @Test
    @Tag("public-data")
    void probesAndTheirTargetsAreNodes() {
        Measurements read = excerpt("refused-ripe-atlas.jsonl");
        assertEquals(40, read.size());
        List<String> names = read.nodes().stream().map(Node::name).toList();
        assertEquals(20_371, read.values()[names.indexOf("probe 6000")][names.indexOf("probe 6001")]);
    }

    @Test
    void labelsOfExcelNameTheNodes() {
        Measurements read = read("labels-saved-by-excel.csv");
        assertEquals(
                List.of("Z\u00fcrich", "S\u00e3o Paulo", "\u6771\u4eac", "Oslo", "Oslo", "NO", "a,b", ""),
                read.nodes().stream().map(Node::name).toList());
        assertEquals("file labels-saved-by-excel.nodes.csv", read.summary().names());
    }

    @ParameterizedTest
    @CsvSource({
        "churn-all-away-for-5-minutes.csv, when nodes were present",
        "churn-trace-saved-by-excel.csv, when nodes were present",
        "labels-saved-by-excel.nodes.csv, names and places of nodes"
    })
    void otherTablesAreRejectedWithTheirKind(String name, String what) {
        String message = assertThrows(DataException.class, () -> read(name)).getMessage();
        assertTrue(message.contains(what), message);
    }

    @Test
    @Tag("public-data")
    void aHalfIsMirrored() {
        int[][] whole = excerpt("GOOD-reference-plain-ms.csv").values();
        int[][] half = excerpt("SILENT-upper-triangular-lower-half-zero.csv").values();
        for (int a = 0; a < whole.length; a++) {
            for (int b = 0; b < whole.length; b++) {
                assertEquals(whole[Math.min(a, b)][Math.max(a, b)], half[a][b]);
            }
        }
    }

    @Test
    @Tag("public-data")
    void microsecondsNeedTheirUnit() {
        String name = "SILENT-microseconds-europe-18-nodes.csv";
        String message = assertThrows(DataException.class, () -> excerpt(name)).getMessage();
        assertTrue(message.contains("set 'unit: us'"), message);
        Measurements micros =
                FileFormats.read(DataFile.of(PublicData.path("faults/data/" + name)), TestFiles.settings("unit=us"));
        assertEquals(30.5, micros.summary().range().median(), 0.1);
    }
}
