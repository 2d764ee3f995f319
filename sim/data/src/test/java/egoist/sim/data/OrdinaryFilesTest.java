package egoist.sim.data;

import static egoist.sim.data.TestFiles.assertRejected;
import static egoist.sim.data.TestFiles.names;
import static egoist.sim.data.TestFiles.roundTrips;
import static egoist.sim.data.TestFiles.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.churn.model.ChurnModels;
import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import egoist.sim.input.ReadSummary;
import egoist.sim.network.model.DataSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as operators keep them are read, or refused with everything that they need. */
class OrdinaryFilesTest {
    private static final String CABLES = "from,to,length_km/ a,b,610/ b,c,460/ c,a,2060";

    @TempDir
    private Path folder;

    @Test
    void aUnitInEachCellChangesNothing() {
        Map<String, Double> plain = roundTrips(text(CABLES, "paths=best"));
        String typed = CABLES.replaceAll("0(/|$)", "0 km$1");
        assertEquals(plain, roundTrips(text(typed, "paths=best")));
        assertEquals(plain, roundTrips(text(typed.replace("length_km", "span"), "paths=best")));
        assertRejected("set 'paths: best'", typed.replace("length_km", "span"));
    }

    @Test
    void aLinkWithoutItsLengthIsNoMissingLink() {
        String table = CABLES.replace("460", "");
        String graph = "a b {'length_km': 610}/ b c {}/ c a {'length_km': 2060}";
        for (String cables : List.of(table, graph)) {
            assertRejected("'where: length_km!='", cables, "paths=best");
            assertEquals(
                    roundTrips(text(CABLES.replace("460", "2670"), "paths=best"))
                            .get("b>c"),
                    roundTrips(text(cables, "paths=best", "where=length_km!=")).get("b>c"),
                    0.003);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\""})
    void longTextInAnUnusedColumnIsLeftOut(String quote) {
        String remark = quote + "The power failed. ".repeat(200) + quote;
        assertEquals(
                roundTrips(text("from,to,rtt_ms/ a,b,5/ b,c,7")),
                roundTrips(text("remark,from,to,rtt_ms/ none,a,b,5/ " + remark + ",b,c,7")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        type=wifi|cable       ; a b c
        type!=vpn             ; a b c
        type != vpn | cable   ; a b
        type!=wifi,rtt_ms!=9  ; b c
        """)
    void aConditionMayListOrExcludeValues(String where, String nodes) {
        String table = "from,to,rtt_ms,type/ a,b,5,wifi/ b,c,7,cable/ c,d,9,vpn";
        assertEquals(nodes, String.join(" ", names(text(table, "where=" + where))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Sites,,/ ,,/ %s", "```csv/ %s/ ```", "%s/ Total,102.5,21", "%s/ ,,"})
    void aTableOfPlacesIsReadLikeOtherTables(String form) {
        String places = "name,lat,lon/ a,52.5,13/ b,50,8";
        assertEquals(names(text(places, "format=places")), names(text(form.formatted(places), "format=places")));
        assertRejected("has 4 fields", form.formatted(places + "/ c,48,1,11/ d,47,9"), "format=places");
    }

    @Test
    void linksToNodesThatAMapLacksCanBeLeftOut() {
        String map = "graph [ node [ id 1 ] node [ id 2 ] edge [ source 1 target 2 delay 4 ] %s ]";
        String cut = map.formatted("edge [ source 2 target 7 delay 5 ] edge [ source 9 target 1 delay 5 ]");
        assertRejected("set 'where: source!=7|9,target!=7|9'", cut);
        assertEquals(roundTrips(text(map.formatted(""))), roundTrips(text(cut, "where=source!=7|9,target!=7|9")));
    }

    @Test
    void aRefusalBuildsOnNoColumnThatWasPickedBlindly() throws IOException {
        Path file = Files.writeString(folder.resolve("channels.gml"), """
                graph [ node [ id 1 ] node [ id 2 ] node [ id 3 ]
                  edge [ source 1 target 2 fee 9e15 status "up" ] edge [ source 2 target 3 fee 8e15 status "down" ] ]
                """);
        String message = refusal(file);
        assertTrue(message.contains("'where: status=up'") && message.contains("has links without delays"), message);
        assertFalse(message.contains("'unit: "), message);
    }

    private static String refusal(Path delays) {
        return assertThrows(
                        DataException.class,
                        () -> NeededSettings.read(
                                delays,
                                more -> FileFormats.read(
                                        DataFile.of(delays), DataSettings.parse(Quantity.LATENCY, more))))
                .getMessage();
    }

    @Test
    void theIdsOfAGridAreLists() {
        String grid =
                "{'nodes': [{'id': [0, 0]}, {'id': [0, 1]}], 'edges': [{'source': [0, 0], 'target': [0, 1], 'delay': 4}]}";
        assertEquals(8, roundTrips(text(grid.replace('\'', '"'))).get("(0, 1)>(0, 0)"));
    }

    @Test
    void aFlagMayDescribeANodeButNotMixItsAccounts() throws IOException {
        String sessions = "node,start,end,is_gateway\na,0,90,true\nb,0,50,false\nb,60,90,false\n";
        assertEquals(2, trace(sessions, Map.of()).nodes());
        for (String mixed : List.of(sessions + "a,95,99,false\n", sessions.replace("is_gateway", "is_down"))) {
            assertThrows(DataException.class, () -> trace(mixed, Map.of()));
        }
    }

    private ReadSummary trace(String text, Map<String, String> settings) throws IOException {
        Map<String, String> values = new HashMap<>(settings);
        values.put("file", Files.writeString(folder.resolve("log.csv"), text).toString());
        return ChurnModels.registry().get("trace").create(values).data().get(0).understood();
    }

    @Test
    void oneRefusalNamesAllSettingsOfATrace() throws IOException {
        String log = "time,node,event,mode,verified\n46000.5,a,gone,x,yes\n46001.5,a,back,y,no\n";
        String message =
                assertThrows(DataException.class, () -> trace(log, Map.of())).getMessage();
        for (String part : List.of("'where: mode=*,verified=*'", "'online: gone, back'", "'unit: d'")) {
            assertTrue(message.contains(part), message);
        }
        Map<String, String> settings =
                Map.of("where", "mode=*,verified=*", "online", "back", "offline", "gone", "unit", "d");
        assertEquals(1, trace(log, settings).nodes());
    }

    @Test
    void oneRefusalNamesAllSettingsOfDelays() throws IOException {
        Path file = Files.writeString(
                folder.resolve("pings.csv"), "from,to,weight,phase\na,b,5000,dns\na,b,9000,ping\nb,c,8000,ping\n");
        String message = refusal(file);
        for (String part : List.of("'where: phase=ping'", "'unit: us'")) {
            assertTrue(message.contains(part), message);
        }
    }
}
