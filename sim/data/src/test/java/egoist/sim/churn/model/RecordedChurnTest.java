package egoist.sim.churn.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.parameter.RefusalException;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.churn.ChurnModel;
import egoist.sim.random.SeedStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Logs of events, periods with a state and lists of outages put the same peers online as a plain replay. */
class RecordedChurnTest {
    private static final int PEERS = 7;
    private static final int LAST = 60;
    private static final int SEEDS = 12;
    private static final long SECOND = 1_000_000;
    private static final long UNIX = 1_800_000_000;

    @TempDir
    private Path folder;

    private record Row(int node, int start, int end, boolean online) {}

    enum Layout {
        CSV,
        JSON,
        JSON_LINES;

        String text(List<String> header, List<List<String>> rows) {
            if (this == CSV) {
                return String.join(",", header) + "\n"
                        + rows.stream().map(row -> String.join(",", row) + "\n").collect(Collectors.joining());
            }
            List<String> records = rows.stream()
                    .map(row -> IntStream.range(0, row.size())
                            .mapToObj(i -> '"' + header.get(i) + "\": "
                                    + (row.get(i).matches("\\d+") ? row.get(i) : '"' + row.get(i) + '"'))
                            .collect(Collectors.joining(", ", "{", "}")))
                    .toList();
            return this == JSON ? "{\"log\": [" + String.join(",\n", records) + "]}" : String.join("\n", records);
        }
    }

    /** Few distinct times make repeated events, ties and overlaps common. The first row fixes both ends of the trace. */
    private static List<Row> rows(int seed) {
        Random random = new Random(seed);
        List<Row> rows = new ArrayList<>(List.of(new Row(0, 0, LAST, true)));
        for (int i = 0; i < 40; i++) {
            int start = random.nextInt(LAST / 3) * 3;
            rows.add(new Row(i % PEERS, start, Math.min(LAST, start + random.nextInt(20)), random.nextBoolean()));
        }
        return rows;
    }

    private static String time(int seconds, int seed) {
        return switch (seed % 3) {
            case 0 -> "" + seconds;
            case 1 -> "" + (UNIX + seconds);
            default -> Instant.ofEpochSecond(UNIX + seconds).toString();
        };
    }

    private ChurnModel model(String text, Map<String, ?> settings) throws IOException {
        Map<String, Object> values = new HashMap<>(settings);
        values.put("file", Files.writeString(folder.resolve("trace.txt"), text).toString());
        values.put("assign", "by-name");
        return ChurnModels.registry().get("trace").create(values);
    }

    private static void assertReplays(ChurnModel model, int seconds, BiPredicate<Integer, Integer> online) {
        List<ChurnEvent> events = model.events(PEERS, seconds * SECOND, new SeedStreams(1));
        for (int peer = 0; peer < PEERS; peer++) {
            int id = peer;
            List<ChurnEvent> own =
                    events.stream().filter(event -> event.peer() == id).toList();
            for (int second = 0; second < seconds; second++) {
                boolean present = own.isEmpty() || own.get(0).kind() != ChurnEvent.Kind.JOIN;
                for (ChurnEvent event : own) {
                    present = event.atMicros() <= second * SECOND ? event.kind() == ChurnEvent.Kind.JOIN : present;
                }
                assertEquals(online.test(peer, second), present, "peer " + peer + " at " + second + " s");
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Layout.class)
    @Tag("slow")
    void aLogOfEventsIsReplayedAndKeepsItsLastState(Layout layout) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Row> log = rows(seed);
            List<Row> ordered =
                    log.stream().sorted(Comparator.comparingInt(Row::start)).toList();
            List<Row> written = new ArrayList<>(seed % 2 == 0 ? log : ordered);
            if (seed % 4 == 3) {
                Collections.reverse(written);
            }
            List<List<String>> cells = new ArrayList<>();
            for (Row row : written) {
                cells.add(List.of(time(row.start, seed), "" + row.node, row.online ? "ADD" : "remove"));
            }
            assertReplays(
                    model(layout.text(List.of("time", "node", "event"), cells), Map.of()), 3 * LAST, (peer, at) -> {
                        List<Row> own =
                                ordered.stream().filter(row -> row.node == peer).toList();
                        boolean online = !own.get(0).online;
                        for (Row row : own) {
                            online = row.start <= at ? row.online : online;
                        }
                        return online;
                    });
        }
    }

    private static boolean covers(List<Row> rows, int peer, int at, boolean online) {
        return rows.stream()
                .anyMatch(row -> row.node == peer && row.online == online && row.start <= at && at < row.end);
    }

    @ParameterizedTest
    @EnumSource(Layout.class)
    void periodsWithAStateRepeatAndTheirOutagesCount(Layout layout) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Row> rows = rows(seed);
            List<List<String>> cells = new ArrayList<>();
            for (Row row : rows) {
                cells.add(
                        List.of("" + row.node, time(row.start, seed), time(row.end, seed), row.online ? "up" : "down"));
            }
            assertReplays(
                    model(layout.text(List.of("node", "start", "end", "state"), cells), Map.of()),
                    2 * LAST,
                    (peer, at) -> covers(rows, peer, at % LAST, true) && !covers(rows, peer, at % LAST, false));
        }
    }

    @ParameterizedTest
    @EnumSource(Layout.class)
    @Tag("slow")
    void outagesMayOverlapAndDoNotRepeat(Layout layout) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Row> rows = rows(seed).stream()
                    .filter(row -> row.online && row.node < PEERS - 1)
                    .toList();
            List<List<String>> cells = new ArrayList<>();
            for (Row row : rows) {
                cells.add(List.of("" + row.node, time(row.start, seed), time(row.end, seed)));
            }
            BiPredicate<Integer, Integer> online = (peer, at) -> !covers(rows, peer, at, true);
            String marked = layout.text(List.of("host", "outage_start", "outage_end"), cells);
            assertReplays(model(marked, Map.of()), 3 * LAST, online);
            String plain = layout.text(List.of("node", "start", "end"), cells);
            assertReplays(model(plain, Map.of("periods", "outages")), 3 * LAST, online);
        }
    }

    /** In each file, peer 0 is offline from 60 to 120 s, and no other peer ever is. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            time,node,event/60,0,leave/120,0,join                              |
            node_id,event_time,event_type/0,60,fault_start/0,120,Fault End     |
            time,node,online/0,0,1/60,0,0/90,0,false/120,0,true                |
            id,machine,time_min,status/7,0,1,DOWN/8,0,2,UP                     |
            time,node,event/1,0,stop/2,0,start                                 | unit=min
            time,node,event/0,0,0/60,0,1/90,0,2/120,0,0                        | online=0;offline=1;ignored=2
            time,node,event/60,0,start/120,0,stop                              | online=stop;offline=start
            when,who,what/60,0,gone/100,0,lost/120,0,back                      | name=who;time=when;state=what;online=back;offline=gone, lost
            60,0,down/120,0,up                                                 | time=1;name=2;state=3
            time,node,type,status/60,0,ping,down/120,0,ping,up                 | state=status
            id,time,status/0,60,down/0,120,up                                  |
            id,monitor_id,time,status/7,0,60,down/8,0,120,up                   | name=monitor_id
            id,start,end/0,0,60/0,120,600                                      |
            id,peer_id,start,end/7,0,0,60/8,0,120,600                          | name=peer_id
            id,peer_id,start,end/0,7,0,60/0,8,120,600                          | periods=sessions;where=peer_id=*
            node,down,up/0,60,120                                              | periods=outages
            node,failed_at,recovered_at/0,60,100/0,90,120                      |
            node,start_time,end_time,status/0,60,120,down                      |
            node,start,end,state/0,0,60,up/0,60,120,down                       | where=state=down
            node,start_time,end_time/0,0,60/0,120,600                          | periods=sessions
            node,start,end,status/0,0,60,paid/0,120,600,free                   | periods=sessions;where=status=*
            node,start,end,status/0,0,60,paid/0,60,120,free/0,120,600,paid     | where=status=paid
            """)
    void headingsAndSettingsChooseTheReading(String lines, String settings) throws IOException {
        Map<String, String> given = new HashMap<>();
        for (String setting : settings == null ? new String[0] : settings.split(";", -1)) {
            given.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        assertReplays(model(lines.replace('/', '\n'), given), 400, (peer, at) -> peer > 0 || at < 60 || at >= 120);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            time,node,event/0,a,add/5,a,update          | :3:1: 'update' in the column 'event' does not say
            time,node,event/0,a,0/5,a,1                 | set 'online: 0, 1', 'offline: 0, 1' or 'ignored: 0, 1'
            time,node,event/0,a,add/5,a,                | the column 'event' is empty
            time,node,event/0,a,add/5,,remove           | the name of the node is missing
            time,node,type,status/0,a,add,up            | several columns that 'state' could mean
            date,time,node,event/2026-01-05,10,a,add    | several columns that 'time' could mean
            time,node,event/180000000000,a,add          | set 'unit: ms' or 'unit: us'
            time,node,event/20260105120000,a,add        | write a date as 2026-03-01T12:00
            node,outage_start,outage_end/a,1772366400000,1772366460000/b,1772366700000,1772366820000000 | convert all times to one unit
            time,node,event/46000.5,a,add               | set 'unit: d' if they are
            time,node,event/20260105,a,add              | look like dates
            node,start_time,end_time/a,1,2              | or 'periods: outages' if it is offline
            node,down,up/a,1,2                          | set 'periods: outages'
            node,start,end/a,1,5/a,2,6                  | set 'periods: outages'
            node,outage_start,outage_end/a,5,1          | a period ends before it begins
            id,service,outage_start,outage_end/1,a,1,2  | 'name: service'
            id,monitor_id,time,status/1,7,0,down        | 'name: monitor_id'
            id,peer_id,start,end/1,7,0,60               | 'name: peer_id'
            id,name,up_s,down_s/1,a,0,60                | 'name: name'
            time,node/1,a                               | has no column for
            """)
    void anUnclearFileIsRefusedWithTheSettingThatDecides(String lines, String message) {
        String error = assertThrows(RefusalException.class, () -> model(lines.replace('/', '\n'), Map.of()))
                .getMessage();
        assertTrue(error.contains(message), error);
    }

    @ParameterizedTest
    @CsvSource({
        "down, duration, auto",
        "down, 3, sessions",
        "down, Session duration (s), auto",
        "down, uptime, auto",
        "up, duration, outages"
    })
    void aSettingDoesNotTurnDurationsIntoEnds(String key, String column, String periods) {
        String text = "node,start," + (column.equals("3") ? "length" : column) + "\n0,10,300\n";
        String error = assertThrows(RefusalException.class, () -> model(text, Map.of(key, column, "periods", periods)))
                .getMessage();
        assertTrue(error.contains("not read as ends; add a column 'end'"), error);
    }

    @Test
    void anOutageWithoutAnEndLastsWhateverTheCompression() throws IOException {
        ChurnModel model =
                model("node,outage_start,outage_end\n0,0.00001,\n", Map.of("compression", 1e-6, "begin", "5s"));
        assertReplays(model, 100, (peer, at) -> peer > 0 || at < 15);
    }

    @Test
    void theSummaryCoversOnlyTheTimeOfTheLog() throws IOException {
        String line = model("time,node,event\n0,a,add\n25,A,remove\n50,b,remove\n100,a,add\n", Map.of())
                .data()
                .get(0)
                .line();
        assertTrue(line.contains("log of events, 2 nodes") && line.contains("present 38 % of the time"), line);
    }
}
