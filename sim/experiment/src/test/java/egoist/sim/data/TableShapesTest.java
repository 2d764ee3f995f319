package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import egoist.sim.result.NoteKind;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Sweep;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a table is read as its author meant it, or refused for the true reason. A "~" ends a line. */
class TableShapesTest {
    @TempDir
    private Path folder;

    private static Measurements read(String text) {
        byte[] bytes = text.replace('~', '\n').getBytes(StandardCharsets.UTF_8);
        return FileFormats.read(
                DataFile.inMemory(Path.of("table.txt"), bytes),
                text.contains("'weight'") && !text.contains("latency") && !text.contains("rtt")
                        ? TestFiles.settings("kind=one-way")
                        : ReadOptions.LATENCY);
    }

    /** Returns the round trip in ms from each node to each later one by name. */
    private static String roundTrips(String text) {
        Measurements network = read(text);
        TreeSet<String> pairs = new TreeSet<>();
        for (int from = 0; from < network.size(); from++) {
            for (int to = 0; to < network.size(); to++) {
                String one = network.nodes().get(from).name();
                String other = network.nodes().get(to).name();
                if (one.compareTo(other) < 0 && network.values()[from][to] >= 0) {
                    pairs.add(one + other + "=" + network.values()[from][to] / 500);
                }
            }
        }
        return String.join(" ", pairs);
    }

    @ParameterizedTest
    @ValueSource(strings = {" <-> ", "->", " \u2192 ", "\u00a0\u2194\u00a0", " => ", "-", " - ", "\u2013", " to ", "/"})
    void bothEndsMayShareACell(String separator) {
        for (String table : List.of(
                "Pair,Round trip,One-way~a+b,10 ms,5 ms~a+c,20 ms,10 ms~b+c,24 ms,12 ms",
                "| Pair | Round trip | One-way |~|---|---|---|~| a+b | 10 | 5 |~| a+c | 20 | 10 |~| b+c | 24 | 12 |",
                "Delays in March~~sites;rtt (s)~a+b;0,010~a+c;0,020~b+c;0,024")) {
            assertEquals("ab=10 ac=20 bc=24", roundTrips(table.replace("+", separator)), table);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ,a-b,b-c~a-b,0,10~b-c,10,0                            | a-bb-c=10
            from,to,route,rtt_ms~a,b,x->y,10~b,c,y->z,20          | ab=10 bc=20
            ,A,B~x,0,10~y,10,0                                    | xy=10
            ,s,t~a,40,20~b,30,50                                  | as=40 at=20 bs=30 bt=50
            instance,target,rtt_ms~a:9427,b,10~b:9427,a,10        | ab=10
            instance,target,rtt_ms~a,b:22,10~b,a:80,10            | ab=10
            instance,target,rtt_ms~[::1]:9,::2,10~[::2]:9,::1,10  | ::1::2=10
            from,to,rtt_ms~a:1,b:1,10~b:1,a:1,10                  | a:1b:1=10
            from,to,rtt_ms~a:1,b,10~a:2,b,20~b,a,30               | a:1b=10 a:2b=20 ab=30
            """)
    void namesAreSplitOrMergedOnlyIfThatIsCertain(String table, String expected) {
        assertEquals(expected, roundTrips(table));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a b {'weight': 5}~b c {'weight': 7.0}",
                "# made today~a,b,{'weight': 5}~b,c,{'weight': 7}",
                "a b {'weight': 1, 'note': 'x, y', 'delay': np.float64(5.0)}~b c {'delay': 7}",
                "a b {'rtt_ms': 10}~c b {'rtt_ms': 14}"
            })
    void anEdgeListOfNetworkXIsAGraph(String text) {
        assertEquals("ab=10 ac=24 bc=14", roundTrips(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            site,min,avg~a,1,2~b,3,4                           ; columns of measurements (min, avg)
            site,rtt_ms~a,1~b,3~c,4                            ; columns of measurements (rtt_ms)
            | Site | Round trip |~|---|---|~| a | 1 |~| b | 3 | ; columns of measurements (Round trip)
            pair,rtt_ms~a->b,1~a->c,3~nowhere,4                ; 'nowhere' is not a pair of nodes
            ,s,t~a,1,2~b,3,4~c,5,6                             ; rows and columns have different names
            New York Paris {'weight': 5}                       ; if names contain spaces
            """)
    void aRefusalGivesTheTrueReason(String table, String reason) {
        String message = String.valueOf(
                assertThrows(DataException.class, () -> read(table)).getMessage());
        assertTrue(message.contains(reason), message);
    }

    private Sweep study(String table, String latency) throws IOException {
        Files.writeString(folder.resolve("d.txt"), table.replace('~', '\n'));
        String text = "{k: 1, policies: k-random, network: {latency: {file: d.txt" + latency + "}}}";
        return Objects.requireNonNull(new ScenarioReader()
                .readSweep(folder.resolve("s.yaml"), text, List.of(), folder)
                .value());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client,server,rtt_ms~a,s,40~a,t,20~b,s,30~b,t,50",
                ",s,t~a,40,20~b,30,50",
                "| | s | t |~|---|---|---|~| a | 40 | 20 |~| b | 30 | 50 |",
                "{\"a\": {\"s\": 40, \"t\": 20}, \"b\": {\"s\": 30, \"t\": 50}}"
            })
    void clientsAgainstServersRunWithANoteBesideTheAnswer(String table) throws IOException {
        Sweep sweep = study(table, ", coverage: 0");
        assertEquals(List.of(4), sweep.base().peers());
        assertTrue(sweep.notes().stream().anyMatch(note -> note.kind() == NoteKind.NO_COMMON_NODE));
    }

    @Test
    void theSettingThatKeepsMostNodesIsNamed() throws IOException {
        String ring = IntStream.range(0, 8)
                .mapToObj(node -> "n" + node + ",n" + (node + 1) % 8 + ",10")
                .collect(Collectors.joining("~", "from,to,rtt_ms~", ""));
        String leftOut = study(ring, "").base().network().latency().leftOut();
        assertTrue(leftOut.startsWith("most nodes, which 'network.latency.coverage: 0' keeps"), leftOut);
        String refusal = new ScenarioReader()
                .readSweep(
                        folder.resolve("s.yaml"),
                        "{k: 4, policies: k-random, network: {latency: d.txt}}",
                        List.of(),
                        folder)
                .problems()
                .get(0)
                .text();
        assertTrue(refusal.contains(leftOut), refusal);
        assertEquals(List.of(8), study(ring, ", coverage: 0").base().peers());
    }
}
