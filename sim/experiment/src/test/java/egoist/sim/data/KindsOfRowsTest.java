package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.LinkFile;
import egoist.sim.data.format.StakeFile;
import egoist.sim.data.format.WholeLinkFileTest;
import egoist.sim.input.DataException;
import egoist.sim.input.ReadSummary;
import egoist.sim.scenario.ScenarioRegistries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** In every kind of table, a column of kinds causes a refusal, whose setting gives the table of one kind. */
class KindsOfRowsTest {
    /** A heading and two labels. The last column splits the rows only because each subject has both labels. */
    private static final List<List<String>> KINDS = List.of(
            List.of("protocol", "tcp", "quic"),
            List.of("mode", "1", "2"),
            List.of("verified", "true", "false"),
            List.of("chain", "alder", "birch"));

    private enum Holds {
        STAKES("name,stake"),
        COUNTS("city,count"),
        LINKS("from,to"),
        SESSIONS("node,up_s,down_s"),
        EVENTS("node,time,event");

        final String header;

        Holds(String header) {
            this.header = header;
        }

        String row(int node, int kind, SplittableRandom random) {
            int start = 1_000 * kind + random.nextInt(100);
            return "n" + node + ","
                    + switch (this) {
                        case STAKES, COUNTS -> "" + (1 + start);
                        case LINKS -> "n" + (node == 0 ? 1 : node + 1 + kind);
                        case SESSIONS -> start + "," + (start + 1 + random.nextInt(500));
                        case EVENTS -> start + (kind == 0 ? ",join" : ",leave");
                    };
        }
    }

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void aColumnOfKindsIsNeverIgnored(Holds holds) throws IOException {
        SplittableRandom random = new SplittableRandom(holds.ordinal());
        for (List<String> kind : KINDS) {
            for (int nodes = 3; nodes < 40; nodes += 9) {
                List<String> both = new ArrayList<>(List.of(holds.header + "," + kind.get(0)));
                List<String> first = new ArrayList<>(List.of(holds.header));
                for (int node = 0; node < nodes; node++) {
                    first.add(holds.row(node, 0, random));
                    both.add(first.get(node + 1) + "," + kind.get(1));
                    both.add(holds.row(node, 1, random) + "," + kind.get(2));
                }
                String key = holds == Holds.COUNTS ? "counts-where" : "where";
                String setting = kind.get(0) + "=" + kind.get(1);
                String message = assertThrows(DataException.class, () -> read(holds, both, "auto"), both.toString())
                        .getMessage();
                assertTrue(message.contains("'" + key + ": " + setting + "'"), message);
                assertEquals(read(holds, first, "auto"), read(holds, both, setting));
                assertNotEquals(read(holds, first, "auto"), read(holds, both, kind.get(0) + "=*"));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void columnsThatDescribeANodeOrMeasureARowAreLeftOut(Holds holds) throws IOException {
        SplittableRandom random = new SplittableRandom(holds.ordinal());
        List<String> plain = new ArrayList<>(List.of(holds.header));
        List<String> wide = new ArrayList<>(List.of(holds.header + ",land,rtt_ms,status"));
        for (int row = 0; row < 40; row++) {
            plain.add(holds.row(row / 2, row % 2, random));
            wide.add(plain.get(row + 1) + (row / 2 % 3 == 0 ? ",fr," : ",de,") + random.nextInt(5) + ",ok");
        }
        if (holds == Holds.SESSIONS || holds == Holds.EVENTS) {
            // There, a column of states is read.
            wide.replaceAll(row -> row.substring(0, row.lastIndexOf(',')));
        }
        assertEquals(read(holds, plain, "auto"), read(holds, wide, "auto"));
    }

    @ParameterizedTest
    @EnumSource(names = {"STAKES", "SESSIONS", "EVENTS"})
    void aColumnOfUnitsIsNeverIgnored(Holds holds) throws IOException {
        SplittableRandom random = new SplittableRandom(holds.ordinal());
        String header = holds.header.replace("_s", "");
        List<String> plain = List.of(header, holds.row(0, 0, random), holds.row(1, 0, random));
        List<String> seconds = List.of(header + ",unit", plain.get(1) + ",s", plain.get(2) + ",s");
        assertEquals(read(holds, plain, "auto"), read(holds, seconds, "auto"));

        List<String> mixed = new ArrayList<>(seconds);
        mixed.add(holds.row(2, 0, random) + ",min");
        assertRefused("has several units", holds, mixed, "auto");
        assertEquals(read(holds, plain, "auto"), read(holds, mixed, "unit=s"));
        // Stored results of the reading that left the column out repeat with this setting.
        assertNotEquals(read(holds, plain, "auto"), read(holds, mixed, "unit=*"));
        if (holds != Holds.STAKES) {
            assertRefused("set 'unit: min'", holds, mixed, "unit=min");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STAKES", "COUNTS"})
    void theNumberedHeaderOfPandasIsNoEntry(Holds holds) throws IOException {
        for (String header : List.of("0,1", ",0")) {
            assertEquals("[5.0, 3.0]", read(holds, List.of(header, "a,5", "b,3"), "auto"));
        }
        assertEquals("[1.0, 5.0, 3.0]", read(holds, List.of("0,1", "1,5", "2,3"), "auto"));
    }

    @ParameterizedTest
    @EnumSource(names = {"STAKES", "COUNTS"})
    void zeroAndOneAreKindsUnderAnyHeading(Holds holds) throws IOException {
        List<String> flagged = List.of(holds.header + ",jailed", "a,5,0", "b,3,1", "c,2,0");
        assertRefused("where: jailed=0'", holds, flagged, "auto");
        assertEquals("[5.0, 2.0]", read(holds, flagged, "jailed=0"));
        assertEquals("[5.0, 3.0, 2.0]", read(holds, flagged, "jailed=*"));
        assertEquals("[5.0, 3.0]", read(holds, List.of("," + holds.header + ",jailed", "0,a,5,0", "1,b,3,0"), "auto"));

        // The whole file decides, not its first rows.
        List<String> late = new ArrayList<>(List.of(holds.header + ",missed"));
        for (int node = 0; node <= 5_100; node++) {
            late.add("n" + node + ",5," + node / 5_100);
        }
        assertRefused("where: missed=0'", holds, late, "auto");
        late.add("last,5,2");
        assertEquals(read(holds, late, "missed=*"), read(holds, late, "auto"));
    }

    @Test
    void noAdviceOffersADurationAsTheEndOfASession() {
        assertRefused("add a column 'end'", Holds.SESSIONS, List.of("node,start,duration", "a,10,300"), "auto");
    }

    private void assertRefused(String expected, Holds holds, List<String> lines, String where) {
        String message = assertThrows(DataException.class, () -> read(holds, lines, where))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }

    private Object read(Holds holds, List<String> lines, String where) throws IOException {
        Path file = Files.write(folder.resolve("table.csv"), lines);
        Selection selection = WholeLinkFileTest.selection(where.equals("auto") ? "" : "'where: " + where + "'");
        return switch (holds) {
            case STAKES -> Arrays.toString(StakeFile.read(file, selection, true).stakes());
            case COUNTS -> Arrays.toString(StakeFile.counts(file, selection).stakes());
            case LINKS ->
                LinkFile.read(file, selection).links().values().stream()
                        .flatMap(List::stream)
                        .map(link -> link.from() + ">" + link.to())
                        .toList();
            case SESSIONS, EVENTS -> {
                ReadSummary read = ScenarioRegistries.standard()
                        .churns()
                        .get("trace")
                        .create(Map.of("file", file.toString(), "where", where, "periods", "sessions"))
                        .data()
                        .get(0)
                        .understood();
                yield read.range().text() + read.notes();
            }
        };
    }
}
