package egoist.sim.data.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.DataFile;
import egoist.sim.data.Measurements;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Statistic;
import egoist.sim.data.Unit;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MatrixFormatTest {
    private static final int[][] THREE = {{-1, 10_000, 17_500}, {10_500, -1, -1}, {18_000, 4_000, -1}};

    @TempDir
    Path folder;

    private Measurements read(String text, ReadOptions options) throws IOException {
        return new MatrixFormat().read(DataFile.of(Files.writeString(folder.resolve("m.csv"), text)), options);
    }

    private Measurements read(String text) throws IOException {
        return read(text, ReadOptions.LATENCY);
    }

    private static List<String> names(Measurements network) {
        return network.nodes().stream().map(Node::name).toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0,20,35\n21,0,\n36,8,0\n",
                "0;20;35\n21;0;-\n36;8;0\n",
                "0,0;20,0;35,0\n21,0;0,0;n/a\n36,0;8,0;0,0\n",
                "0\t20\t35\n21\t0\tNA\n36\t8\t0",
                "  0 20  35\n 21  0 nan\n 36 8   0\n",
                "0,0 20,0 35,0\n21,0 0,0 -1\n36,0 8,0 0,0\n",
                "0,20,35,\n21,0,*,\n36,8,0,\n",
                "\n\n0,20,35\n\n21,0,null\n\n36,8,0\n\n\n",
                "\"0\",\"20\",\"35\"\n\"21\",\"0\",\"\"\n\"36\",\"8\",\"0\"\n",
                "0, 20, 35\n21, 0, -99\n36, 8, 0\n",
                "# round trips\n# in ms\n0,20,35\n21,0,None\n36,8,0\n",
                "Latency between our three sites, March\n\n0,20,35\n21,0,#N/A\n36,8,0\n",
                "0,2e1,3.5E+1\n21,0,inf\n36,8.000,0\n",
                "0ms,20ms,35 ms\n21ms,0ms,-\n36ms,8000 us,0ms\n",
                "x,20,35\n21,x,-\n36,8,x\n",
                "999,20,35\n21,999,\n36,8,999\n",
                "0.020,0.020,0.035\n0.021,0,\n0.036,0.008,0\n# seconds: (s)\n",
                "unit: us\n0,20000,35000\n21000,0,\n36000,8000,0\n",
                "one-way delays in ms\n0,10,17.5\n10.5,0,\n18,4,0\n",
                "0,20,35\r\n21,0,\r\n36,8,0\r\n",
                "0,20,35\r21,0,\r36,8,0\r",
            })
    void dialectsGiveTheSameMatrix(String text) throws IOException {
        ReadOptions options = text.startsWith("0.020")
                ? new ReadOptions(Quantity.LATENCY, Unit.SECONDS, null, Statistic.MEDIAN, null, null)
                : ReadOptions.LATENCY;
        assertArrayEquals(THREE, read(text, options).values());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",A,B c,D\nA,0,20,35\nB c,21,0,\nD,36,8,0\n",
                "A,B c,D\nA,0,20,35\nB c,21,0,\nD,36,8,0\n",
                "A,B c,D\n0,20,35\n21,0,\n36,8,0\n",
                "A,0,20,35\nB c,21,0,\nD,36,8,0\n",
                "ms;A;B c;D\nA;0;20;35\nB c;21;0;\nD;36;8;0\n",
                "from\\to\tA\tB c\tD\nA\t0\t20\t35\nB c\t21\t0\t\nD\t36\t8\t0\n",
                "Table 1\n\n,A,B c,D,\nA,0,20,35,\nB c,21,0,,\nD,36,8,0,\n\nSource: measured by us\n",
                ",D,A,B c\nA,35,0,20\nB c,,21,0\nD,0,36,8\n",
                "Our report,,,\n,,,\n,A,B c,D\nA,0,20,35\nB c,21,0,\nD,36,8,0\n,,,\n",
                ",A,B c,D\n,ms,ms,ms\nA,0,20,35\nB c,21,0,\nD,36,8,0\nTotal,57,28,35\n",
                ",A,B c,D,Remark\nA,0,20,35,checked\nB c,21,0,,checked\nD,36,8,0,checked\n",
                "D,B c,A,\n35,20,0,A\n,0,21,B c\n0,8,36,D\n",
            })
    void namesAreRead(String text) throws IOException {
        Measurements network = read(text);
        assertArrayEquals(THREE, network.values());
        assertEquals(List.of("A", "B c", "D"), names(network));
    }

    @Test
    void numbersOfNodesAreNames() throws IOException {
        assertEquals(List.of("0", "1", "2"), names(read(",0,1,2\n0,0,20,35\n1,21,0,\n2,36,8,0\n")));
        assertEquals(List.of("17", "4", "9"), names(read("17,4,9\n0,20,35\n21,0,\n36,8,0\n")));
        assertEquals(List.of("17", "4", "9"), names(read("17,0,20,35\n4,21,0,\n9,36,8,0\n")));
    }

    @Test
    void aMatrixWithAMissingRowIsRejected() {
        DataException rejection = assertThrows(DataException.class, () -> read("0,12,35,41\n12,0,20,44\n35,20,0,18\n"));
        assertTrue(rejection.getMessage().contains("has 3 rows of 4 values, but a matrix must be square"));
    }

    @Test
    void aSymmetricMatrixOfWholeNumbersKeepsItsFirstRow() throws IOException {
        assertEquals(4, read("0,1,2,3\n1,0,1,2\n2,1,0,1\n3,2,1,0\n").size());
        assertEquals(
                5,
                read("0,12,35,41,60\n12,0,25,33,70\n35,25,0,15,40\n41,33,15,0,36\n60,70,40,36,0\n")
                        .size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0,20,35\n,0,8\n,,0\n",
                "0,20,35\n0,0,8\n0,0,0\n",
                "0,0,0\n20,0,0\n35,8,0\n",
                "0\n20,0\n35,8,0\n",
                "0,20,35\n0,8\n0\n",
                "0,20,35\nnan,0,8\nnan,nan,0\n"
            })
    void oneHalfCountsForBoth(String text) throws IOException {
        Measurements network = read(text);
        assertArrayEquals(
                new int[][] {{-1, 10_000, 17_500}, {10_000, -1, 4_000}, {17_500, 4_000, -1}}, network.values());
        assertTrue(
                network.summary().line().contains("one half is left out"),
                network.summary().line());
    }

    @Test
    void ambiguousZerosRequireTheSettingMissing() throws IOException {
        String text = "0,0,50,80,60\n0,0,58,70,66\n50,58,0,40,30\n80,70,40,0,20\n60,66,30,20,0\n";
        DataException rejection = assertThrows(DataException.class, () -> read(text));
        assertTrue(rejection.getMessage().contains("'missing: 0'")
                && rejection.getMessage().contains("'missing: none'"));
        ReadOptions missing = new ReadOptions(Quantity.LATENCY, null, null, Statistic.MEDIAN, 0.0, null);
        ReadOptions measured = new ReadOptions(Quantity.LATENCY, null, null, Statistic.MEDIAN, Double.NaN, null);
        assertEquals(-1, read(text, missing).values()[0][1]);
        assertEquals(1, read(text, measured).values()[0][1]);
    }

    @Test
    void bandwidthsCarryTheirUnits() throws IOException {
        assertEquals(
                1_000_000,
                read("-,1 Gbit/s\n500 Mbit/s,-\n", ReadOptions.BANDWIDTH).values()[0][1]);
        assertEquals(8_000, read("-,1MB/s\n2 MB/s,-\n", ReadOptions.BANDWIDTH).values()[0][1]);
        assertEquals(2_500, read("0,2.5\n1,0\n", ReadOptions.BANDWIDTH).values()[0][1]);
    }

    @Test
    void aCellThatIsNotANumberIsReported() {
        DataException rejection = assertThrows(DataException.class, () -> read("0,20,35\n21,0,3O\n36,8,0\n"));
        assertTrue(rejection.getMessage().contains("m.csv:2: field 3: '3O' is not a number"), rejection.getMessage());
    }
}
