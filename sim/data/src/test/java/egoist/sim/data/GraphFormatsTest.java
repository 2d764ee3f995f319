package egoist.sim.data;

import static egoist.sim.data.TestFiles.assertRejected;
import static egoist.sim.data.TestFiles.names;
import static egoist.sim.data.TestFiles.resource;
import static egoist.sim.data.TestFiles.roundTrips;
import static egoist.sim.data.TestFiles.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Graph files are read as their specifications define them. */
class GraphFormatsTest {
    private static final String NODES =
            "node [ id 0 label \"a\" ] node [ id 1 label \"b\" ] node [ id 2 label \"c\" ] ";
    private static final String RING =
            "edge [ source 0 target 1 latency 10 ] edge [ latency 20 target 2 source 1 ] edge [ source 2 target 0 latency 70 ] ";
    private static final String BRITE =
            "Topology: ( 2 Nodes, 1 Edges )/ Nodes: ( 2 )/ 0 0 0 1 1 0 AS_NODE/ 1 0 0 1 1 1 AS_NODE/ Edges: ( 1 )/ ";

    @Test
    void gmlKeysMayComeInAnyOrder() {
        Map<String, Double> directed = roundTrips(text("graph [ " + RING + NODES + "directed 1 ]"));
        assertEquals(20, directed.get("a>b"));
        assertEquals(180, directed.get("b>a"));
        assertEquals(
                20,
                roundTrips(text("Creator \"x\" graph [ # ] comment/ " + RING + NODES + "]"))
                        .get("b>a"));
    }

    @Test
    void gmlStringsHaveCharacterReferencesAndNoEscapes() {
        assertEquals(List.of("Z\u00fcrich", "AT&T", "lab\\north"), names(resource("gml-names.gml")));
        String nodes = NODES.replace("\"a\"", "\"&Aring;&yuml;&#x41;&amp;&x;\"");
        assertEquals(
                "\u00c5\u00ffA&&x;",
                names(text("graph [ " + nodes + RING + "]")).get(0));
    }

    @Test
    void graphMlEdgesHaveTheirOwnDirection() {
        Map<String, Double> roundTrips = roundTrips(text("""
            <graphml><key id="d" for="all" attr.name="latency" attr.type="integer"><default>45</default></key>
            <graph edgedefault="undirected"><node id="a"/><node id="b"/><node id="c"/>
            <edge source="a" target="b" directed="true"><data key="d">10</data></edge>
            <edge source="b" target="c"/><edge source="a" target="c"/></graph></graphml>
            """));
        assertEquals(20, roundTrips.get("a>b"));
        assertEquals(180, roundTrips.get("b>a"));
    }

    @Test
    void shadowTakesShortestPathsEvenInACompleteGraph() {
        String shadow = "graph [ " + NODES.replace("label", "host_bandwidth_up \"1 Gbit\" label") + RING + "]";
        assertEquals(60, roundTrips(text(shadow, "unit=ms")).get("a>c"));
        assertEquals(140, roundTrips(text(shadow, "unit=ms", "paths=direct")).get("a>c"));
        assertEquals(140, roundTrips(text("graph [ " + NODES + RING + "]")).get("a>c"));
        assertEquals(
                60,
                roundTrips(text("graph [ " + NODES + RING + "]", "paths=best")).get("a>c"));
    }

    @Test
    void junctionsWithoutALocationKeepTheirLinks() {
        Measurements map = resource("zoo-junction.gml");
        assertEquals(List.of("Oslo", "Bergen", "Rome", "Naples"), names(map));
        assertEquals(0, map.summary().missing());
        Double direct = roundTrips(resource("zoo-edge-id.gml")).get("Oslo>Rome");
        assertEquals(20.1, direct, 0.05);
        assertEquals(direct, roundTrips(map).get("Oslo>Rome"));
        assertEquals(direct, roundTrips(resource("zoo-twins.gml")).get("Oslo>Rome"));
    }

    @Test
    void edgeAttributesFollowTheRulesForColumns() {
        String weights = "graph [ " + NODES + RING.replace("latency", "weight") + "]";
        assertRejected("'value: weight'", weights);
        assertEquals(
                20, roundTrips(text(weights, "value=weight", "kind=one-way")).get("a>b"));
        assertRejected(
                "'value: rtt' or 'value: latency'",
                "graph [ " + NODES + RING.replace("latency", "rtt 5 latency") + "]");
    }

    @Test
    void briteLinksWithoutADelayGetOneFromTheirLength() {
        assertEquals(
                2,
                roundTrips(text(BRITE + "0 0 1 299.792458 -1.0 10.0 0 1 E_AS U"))
                        .get("1>0"));
    }

    @Test
    void filesWithFewerLinksThanDeclaredAreRejected() {
        assertRejected("is cut short", BRITE);
        assertRejected("is cut short", "3 2/ 0 1 1/ 1 2 2/ 2 3 3/ 0 1 5", "unit=ms");
        assertRejected(
                "is cut short",
                "GRAPH (#nodes #edges id):/ 3 4 geo/ VERTICES (index name):/ 0 a/ 1 b/ 2 c/ EDGES (from-node to-node length):/ 0 1 5",
                "unit=ms");
        assertRejected("is cut short", "graph [ " + NODES + RING);
    }

    @Test
    void rocketfuelWeightsAreNotDelays() {
        DataFile weights = DataFile.inMemory(
                Path.of("weights.intra"), "Oslo,+NO1 Rome,+IT2 3.5\n".getBytes(StandardCharsets.UTF_8));
        String message = assertThrows(DataException.class, () -> FileFormats.read(weights, ReadOptions.LATENCY))
                .getMessage();
        assertTrue(message.contains("use latencies.intra"), message);
    }

    @Test
    void xmlEntitiesAreRejected() {
        assertRejected("<!DOCTYPE ... [", "<!DOCTYPE graphml [<!ENTITY x \"y\">]><graphml>&x;</graphml>");
    }
}
