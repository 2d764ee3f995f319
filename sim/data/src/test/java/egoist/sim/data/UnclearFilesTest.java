package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.FileFormats;
import egoist.sim.data.format.LinkFile;
import egoist.sim.data.format.TableSettings;
import egoist.sim.input.DataException;
import egoist.sim.network.model.DataSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Graphs and conditions that leave a doubt are refused, and the refusal carries the setting that ends it. */
class UnclearFilesTest {
    private static final String RING = """
            'nodes': [{'id': 'a'}, {'id': 'b'}, {'id': 'c'}], 'edges': [{'source': 'a', 'target': 'b', 'delay': 2},
              {'source': 'b', 'target': 'c', 'delay': 2}, {'source': 'c', 'target': 'a', 'delay': 2}]""";

    @TempDir
    private Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("file.txt"), text.replace('\'', '"'));
    }

    private static Measurements network(Path file, Map<String, String> settings) {
        return FileFormats.read(DataFile.of(file), DataSettings.parse(Quantity.LATENCY, settings));
    }

    private static String links(Path file, Selection selection) {
        return LinkFile.read(file, selection).links().values().iterator().next().stream()
                .map(link -> link.from() + link.to())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static Map<String, String> refused(Executable reading, String cause) {
        DataException refusal = assertThrows(DataException.class, reading);
        assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal.getMessage());
        return DataException.proposal(refusal).settings();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "graph {\n a -- b\n b -- c\n}\n",
                "// a map\nstrict digraph 'G 1'\n{\n graph [rankdir=LR];\n a -> b;\n}\n"
            })
    void dotIsNamed(String text) throws IOException {
        Path file = file(text);
        refused(() -> network(file, Map.of()), "DOT, which is not read");
        refused(() -> LinkFile.read(file), "DOT, which is not read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'graph': {" + RING + "}}", """
            {'nodes': [{'id': 1}, {'id': 2}, {'id': 3}], 'edges': [{'from': 1, 'to': 2, 'delay': 2},
              {'from': 2, 'to': 3, 'delay': 2}, {'from': 3, 'to': 1, 'delay': 2}]}""", """
            Creator 'yFiles' graph [ directed 1 node [ id 0 ] node [ id 1 ] node [ id 2 ] edge [ source 0 target 1 delay 2 ]
              edge [ source 1 target 2 delay 2 ] edge [ source 2 target 0 delay 2 ] ]"""})
    void aDirectionThatStaysUnclearNeedsASetting(String text) throws IOException {
        Path file = file(text);
        Map<String, String> proposed = refused(() -> network(file, Map.of()), "'mirror: true'");
        assertEquals(2_000, network(file, proposed).values()[1][0]);
        assertEquals(4_000, network(file, Map.of("mirror", "false")).values()[1][0]);
        assertFalse(LinkFile.read(file).doubt().isEmpty());
    }

    @Test
    void oneOfSeveralGraphsIsChosen() throws IOException {
        Path file = file("{'old': {'directed': true, " + RING + "}, 'new': {'directed': false, " + RING + "}}");
        Map<String, String> proposed = refused(() -> network(file, Map.of()), "'sheet: old' or 'sheet: new'");
        assertEquals(4_000, network(file, proposed).values()[1][0]);
        assertEquals(2_000, network(file, Map.of("sheet", "new.edges")).values()[1][0]);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'directed': false, 'edges': [{'from': 'a', 'to': 'b'}]}                                      | ab ba
            {'directed': true, 'vertices': ['a', 'b', 'c'], 'edges': [[0, 2], [2, 1]]}                    | ac cb
            {'nodes': [{'id': 7, 'name': 'a'}, {'id': 8, 'name': 'b'}], 'links': [{'source': 'a', 'target': 'b'}]} | ab ba
            {'nodes': [{'id': 'a'}, {'id': 'b'}], 'links': [{'source': {'id': 'a', 'x': 3}, 'target': {'id': 'b', 'x': 4}}]} | ab ba
            graph [ node [ id 1 ] node [ id 2 ] edge [ source 1 target 2 directed 1 ] ]                   | 12
            """)
    void theStatementsOfAGraphCount(String text, String links) throws IOException {
        assertEquals(links, links(file(text), Selection.AUTO));
    }

    /** The first links may count from 0 or lead to a missing node, and the second may count from 1. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            [1, 2, 3]       | [[0, 1], [1, 2]]
            ['a', 'b', 'c'] | [[1, 2], [2, 3]]
            ['a', 'b', 'c'] | [[0, 1], [1, 3]]
            """)
    void endsThatMayBePositionsAreRefused(String nodes, String links) throws IOException {
        Path file = file("{'nodes': " + nodes + ", 'links': " + links + "}");
        assertTrue(refused(() -> LinkFile.read(file), "if the links give positions")
                .containsKey("where"));
    }

    @Test
    void twoLinksIntoAJunctionJoinTheirOtherEnds() throws IOException {
        Path file = file("""
                graph [ directed 1
                  node [ id 0 lat 50 lon 8 ] node [ id 1 lat 51 lon 8 ] node [ id 2 lat 50.5 lon 20 ]
                  node [ id 3 hyperedge 1 ] edge [ source 0 target 3 ] edge [ source 1 target 3 ]
                  edge [ source 0 target 2 ] edge [ source 1 target 2 ] ]""");
        assertEquals(556, network(file, Map.of()).values()[1][0], 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            status!=dwon            ; status=*
            status!=down|solw       ; status!=down
            status=up|solw          ; status=up
            status=*,from!=zurich   ; status=*,from=*
            status!=down            ;
            status!=down|slow|gone  ;
            status=up|planned       ;
            status=*,rtt_ms!=999    ;
            status=*,from!=e,to!=e  ;
            """)
    void aValueThatNoRowHasIsRefusedIfItMayStandForAnother(String where, String proposed) throws IOException {
        Path file = file("from,to,rtt_ms,status\na,b,5,up\nb,c,6,up\nc,d,7,slow\nd,e,8,down\nc,a,9,up\n");
        Executable asLinks = () -> links(file, Selection.AUTO.withWhere(TableSettings.conditions(where)));
        Executable asDelays = () -> network(file, Map.of("where", where));
        if (proposed == null) {
            assertDoesNotThrow(asLinks);
            assertDoesNotThrow(asDelays);
        } else {
            assertEquals(Map.of("where", proposed), refused(asLinks, "no row has"));
            assertEquals(Map.of("where", proposed), refused(asDelays, "no row has"));
        }
    }

    /** A message shortens a long heading, and cannot quote one with an apostrophe unambiguously. */
    @Test
    void aProposalDoesNotDependOnItsWording() throws IOException {
        String heading = "the operator's own delay " + "x".repeat(60);
        Path file = Files.writeString(
                folder.resolve("file.csv"), "from,to," + heading + ",other delay\na,b,5,7\nb,c,6,9\n");
        assertEquals(Map.of("value", heading), refused(() -> network(file, Map.of()), "several columns"));
    }
}
