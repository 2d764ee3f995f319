package egoist.sim.churn.model;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.PublicData;
import egoist.sim.data.Selection;
import egoist.sim.input.DataException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Churn traces are read in the formats of archives and other programs. */
class TraceFormatsTest {

    @TempDir
    private Path folder;

    private static SessionTrace readTrace(Path file, Selection selection) {
        return TraceFile.read(file, new TraceSettings(selection, null, null, StateWords.of("", "", ""), null, null));
    }

    @ParameterizedTest
    @CsvSource({
        "data-forms/failure-trace-archive-cut-60.tab, 60, 520170, 0.95",
        "data-forms/peersim-sessions-phones-cut-60.txt, 60, 713, 0.29"
    })
    @Tag("public-data")
    void archivesGiveTheirDocumentedSessions(String file, int nodes, double median, double present) {
        SessionTrace trace = readTrace(PublicData.path(file), Selection.AUTO);
        assertEquals(nodes, trace.nodes().size());
        List<Long> lengths = new ArrayList<>();
        double up = 0;
        double all = 0;
        for (SessionTrace.Node node : trace.nodes()) {
            int last = node.upMicros().length - 1;
            boolean around = last > 0 && node.upMicros()[0] == 0 && node.downMicros()[last] == node.spanMicros();
            for (int i = 0; i <= last; i++) {
                long length = node.downMicros()[i] - node.upMicros()[i];
                up += length;
                if (!around || (i > 0 && i < last)) {
                    lengths.add(length);
                }
            }
            if (around) {
                lengths.add(node.downMicros()[0] + node.spanMicros() - node.upMicros()[last]);
            }
            all += node.spanMicros();
        }
        Collections.sort(lengths);
        assertEquals(present, up / all, 0.006);
        assertEquals(median, lengths.get(lengths.size() / 2) / 1e6, median * 0.03);
    }

    @Test
    void aByteOrderMarkIsNotPartOfTheHeader() {
        SessionTrace trace =
                readTrace(Path.of("src/test/resources/tables/churn-trace-saved-by-excel.csv"), Selection.AUTO);
        assertEquals(6, trace.nodes().size());
        assertArrayEquals(new long[] {500_000_000L}, trace.nodes().get(5).upMicros());
    }

    @ParameterizedTest
    @CsvSource({
        "sessions-from-postgresql.csv, 3600, 7200",
        "trace-offset.csv, 28800, 39600",
        "xlsx-dates.xlsx, 43200, 43200"
    })
    void offsetsAndSpreadsheetDatesGiveTheRightSessions(String file, double shortest, double longest) {
        SessionTrace trace = readTrace(Path.of("src/test/resources/tables", file), Selection.AUTO);
        assertEquals(shortest, trace.summary().understood().range().minimum());
        assertEquals(longest, trace.summary().understood().range().maximum());
    }

    private SessionTrace read(String text) throws IOException {
        return readTrace(
                Files.write(folder.resolve("trace.csv"), text.getBytes(StandardCharsets.UTF_8)), Selection.AUTO);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node,up_s,down_s|a,0,10|a,20,30|",
                "node,up_s,down_s|#a,0,10|#a,20,30|b,0,30|",
                "node,up_s,down_s|a,0,10|#a,12,15|a,20,30|",
                "[{\"node\":\"a\",\"start\":0,\"end\":10},{\"node\":\"a\",\"start\":20,\"end\":30}]",
                "node, up_s, down_s\r|a, 0, 10\r|a, 20, 30\r|\r|",
                "node,Start (ms),End (ms)|a,0,10000|a,20000,30000|",
                "node;up_s;down_s|a;0,0;10,0|a;20,0;30,0|",
                "node\tup_ms\tdown_ms|a\t20000\t30000|a\t0\t10000|",
                "\"Node\",\"Start\",\"End\"|a,1700000000,1700000010|a,1700000020,|b,1700000000,1700000030|",
                "node,start,end|a,2023-11-14 23:00:00+01,2023-11-14T22:00:10Z|a,2023-11-14T16:30:20-0530,2023-11-14 22:00:30 UTC|",
                "node,start,end|a,1700000000000,1700000010000|a,1700000020000,1700000030000|",
                "node,start,end|a,2023-11-14T22:13:20Z,2023-11-14T22:13:30Z|a,2023-11-14 22:13:40,2023-11-14 22:13:50|"
            })
    void sessionsAreReadHoweverTheyAreWritten(String text) throws IOException {
        SessionTrace.Node node = read(text.replace('|', '\n')).nodes().get(0);
        assertArrayEquals(new long[] {0, 20_000_000}, node.upMicros());
        assertArrayEquals(new long[] {10_000_000, 30_000_000}, node.downMicros());
        assertEquals(30_000_000, node.spanMicros());
    }

    @ParameterizedTest
    @CsvSource({"8:30, 510", "12:30:00 AM, 30", "12:30 PM, 750", "1:30pm, 810", "01:30:00.0 PM +01:00, 750"})
    void aSpreadsheetsTimeOfDayIsRead(String time, long minutes) throws IOException {
        SessionTrace trace = read("node,start,end\na,2026-03-01,2026-03-01 " + time + "\n");
        assertEquals(minutes * 60_000_000, trace.nodes().get(0).spanMicros());
    }

    @ParameterizedTest
    @ValueSource(strings = {"13:30 AM", "0:30 PM", "24:30", "8:3", "830"})
    void anInvalidTimeOfDayIsRefused(String time) {
        DataException error =
                assertThrows(DataException.class, () -> read("node,start,end\na,2026-03-01,2026-03-01 " + time + "\n"));
        assertTrue(error.getMessage().contains("ISO 8601"), error.getMessage());
    }

    @ParameterizedTest
    @CsvSource({"1.34681E+12, 1.34682E+12, true", "1.346810001e+09, 1.346810009e+09, false", "1e3, 2e3, false"})
    void roundedUnixTimesAreRefused(String start, String end, boolean rounded) throws IOException {
        for (String header : List.of("node,start,end", "node,outage_start,outage_end")) {
            assertRefusedIf(rounded, "a spreadsheet has rounded", header + "\na," + start + "," + end + "\n");
        }
        assertRefusedIf(
                rounded, "a spreadsheet has rounded", "time,node,event\n" + start + ",a,down\n" + end + ",a,up\n");
    }

    private void assertRefusedIf(boolean refused, String cause, String text) throws IOException {
        if (refused) {
            String message = assertThrows(DataException.class, () -> read(text)).getMessage();
            assertTrue(message.contains(cause), message);
        } else {
            assertEquals(List.of(), read(text).summary().understood().warnings());
        }
    }

    @Test
    void aTableOfConnectionsIsReadAsSessionsOnlyOnRequest() throws IOException {
        String text = "node,partner,start,end\na,b,1,4\nb,c,3,6\nc,a,2,6\n";
        String message = String.valueOf(
                assertThrows(DataException.class, () -> read(text)).getMessage());
        assertTrue(
                message.contains("the column partner may hold nodes too") && message.contains("'name: node'"), message);
        Path file = Files.writeString(folder.resolve("connections.csv"), text);
        Selection named = new Selection(null, null, null, "node", Map.of(), null, null, null, null);
        assertEquals(3, readTrace(file, named).nodes().size());
    }

    @Test
    void columnsAndRowsCanBeSelected() throws IOException {
        Path file = Files.writeString(folder.resolve("own.csv"), "net,relay,seen,gone\ntor,a,5,9\ni2p,b,1,2\n");
        SessionTrace trace = readTrace(
                file, new Selection(null, "seen", "4", "relay", Map.of("net", "tor"), null, null, null, null));
        assertEquals(1, trace.nodes().size());
        assertArrayEquals(new long[] {9_000_000}, trace.nodes().get(0).downMicros());
    }

    @ParameterizedTest
    @CsvSource({"'', 20260301, true", "'', 20260301103000, true", "_s, 20260301, false", "'', 20261301, false"})
    void datesWithoutSeparatorsAreRefusedUnlessTheHeadingHasAUnit(String unit, long start, boolean refused)
            throws IOException {
        assertRefusedIf(
                refused,
                "look like dates",
                "node,start" + unit + ",end" + unit + "\na," + start + "," + (start + 2) + "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1772366400                     | 1772366490
        1772366400000                  | 1772366490000
        1772366400000000               | 1772366490000000
        1772366400000000000            | 1772366490000000000
        2026/03/01 12:00               | 2026/3/1 12:01:30
        1 Mar 2026 12:00               | 01-MAR-2026 12:01:30
        "March 1, 2026, 12:00 PM"      | "Sun, 01 Mar 2026 12:01:30 GMT"
        20260301T120000Z               | 20260301T130130+0100
        2026-03-01t12:00:00z           | 20260301T120130.0Z
        """)
    void usualSpellingsOfATimeAreRead(String start, String end) throws IOException {
        for (String text : List.of(
                "node,start,end\na," + start + "," + end + "\n",
                "time,node,event\n" + start + ",a,up\n" + end + ",a,down\n")) {
            SessionTrace trace = read(text);
            assertEquals(1_772_366_400_000_000L, trace.beginMicros());
            assertArrayEquals(new long[] {90_000_000}, trace.nodes().get(0).downMicros());
        }
    }

    @Test
    void aCellMayHaveItsOwnUnitOfTime() throws IOException {
        SessionTrace.Node node = read("node,start,end\na,5 min,1.5h\n").nodes().get(0);
        assertArrayEquals(new long[] {300_000_000}, node.upMicros());
        assertArrayEquals(new long[] {5_400_000_000L}, node.downMicros());
        assertRefusedIf(true, "not a length of time", "node,start,end\na,5 km,6 km\n");
    }

    @Test
    void theSizeOfATimeShowsItsUnitOnlyIfAllAgree() throws IOException {
        assertRefusedIf(true, "'unit: us'", "time,node,event\n600000000,a,down\n2000000000000,a,up\n");
        assertRefusedIf(true, "'unit: us'", "time,node,event\n200000000000,a,down\n");
    }

    @Test
    void rowsThatLeaveThreeQuartersOfflineMayBeOutages() throws IOException {
        assertRefusedIf(true, "'periods: outages'", "host,start,end\na,1000,1025\nb,1075,1100\n");
        assertRefusedIf(false, "", "host,start,end\na,1000,1026\nb,1075,1100\n");
    }

    @Test
    void spreadsheetDatesAreRefusedUnlessTheHeadingHasAUnit() throws IOException {
        String rows = "\na,45292.5,45292.75\nb,45292.25,45293.5\n";
        assertRefusedIf(true, "spreadsheet's dates", "node,start,end" + rows);
        assertEquals(
                List.of(),
                read("node,start_s,end_s" + rows).summary().understood().warnings());
        SessionTrace.Node node = read("node,start_days,end_days" + rows).nodes().get(0);
        assertArrayEquals(new long[] {6 * 3_600_000_000L}, node.upMicros());
        assertArrayEquals(new long[] {12 * 3_600_000_000L}, node.downMicros());
    }

    @Test
    void aHeadingMayGiveMinutesOrHours() throws IOException {
        Path file = Files.writeString(folder.resolve("own.csv"), "node,Joined (min),leftHours\na,30,2\n");
        SessionTrace.Node node = readTrace(file, new Selection(null, "2", "3", null, Map.of(), null, null, null, null))
                .nodes()
                .get(0);
        assertArrayEquals(new long[] {1_800_000_000L}, node.upMicros());
        assertArrayEquals(new long[] {7_200_000_000L}, node.downMicros());
    }

    @Test
    void sessionsWithoutANameAreReported() throws IOException {
        assertEquals(
                List.of("the sessions without a name are read as those of one node"),
                read("node,up_s,down_s\n,0,5\n,7,9\na,0,9\n")
                        .summary()
                        .understood()
                        .warnings());
    }

    @Test
    void caseAndRepeatedSpacesInNamesAreIgnored() throws IOException {
        SessionTrace trace = read("node,up_s,down_s\nNew York,7,9\nRome,0,9\nNEW  YORK,0,5\n");
        assertEquals(
                List.of("New York", "Rome"),
                trace.nodes().stream().map(SessionTrace.Node::name).toList());
        assertArrayEquals(new long[] {0, 7_000_000}, trace.nodes().get(0).upMicros());
        assertEquals(List.of(), trace.summary().understood().warnings());
    }

    @Test
    void twoSpellingsThatAreOnlineAtOnceAreTwoNodes() throws IOException {
        assertEquals(
                List.of(
                        "the sessions of 'Paris' and 'PARIS' overlap, so each spelling of any name is read as a separate node"),
                read("node,up_s,down_s\nRome,0,5\nROME,5,9\nParis,0,5\nPARIS,4,9\n")
                        .summary()
                        .understood()
                        .warnings());
    }

    @Test
    void aScenarioMayCountFromTheBeginningOrInUnixTime() throws IOException {
        SessionTrace trace = read("node,up_s,down_s\na,1700000000,1700000010\n");
        assertEquals(5_000_000, trace.since(5_000_000));
        assertEquals(5_000_000, trace.since(1_700_000_005_000_000L));
    }
}
