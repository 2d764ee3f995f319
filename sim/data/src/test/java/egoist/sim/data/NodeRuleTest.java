package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.LinkFile;
import egoist.sim.input.DataException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file's nodes are the hosts that it declares, and its links have the directions that it states. */
class NodeRuleTest {
    private static final String GRAPHML = """
            <graphml><key id="d" for="edge" attr.name="delay_ms"/><graph edgedefault="undirected">
            <node id="site"><graph><node id="a"/><node id="rack"><graph><node id="b"/></graph></node></graph></node>
            <node id="empty" yfiles.foldertype="folder"/><node id="c"/>
            <edge source="a" target="b"><data key="d">5</data></edge></graph></graphml>""";

    private static final String GML = """
            graph [ node [ id 0 label "site" isGroup 1 ] node [ id 1 label "a" gid 0 ] node [ id 2 label "b" gid 0 ]
            node [ id 3 label "c" ] edge [ source 1 target 2 delay_ms 5 ] ]""";

    private static final String CYTOSCAPE = """
            {"elements": {"nodes": [{"data": {"id": "site"}}, {"data": {"id": "a", "parent": "site"}},
            {"data": {"id": "b", "parent": "site"}}, {"data": {"id": "c"}}],
            "edges": [{"data": {"source": "a", "target": "b", "delay_ms": 5}}]}}""";

    @TempDir
    private Path folder;

    private LinkFile links(String text) throws IOException {
        return LinkFile.read(Files.writeString(folder.resolve("links"), text.replace("/ ", "\n")), Selection.AUTO);
    }

    @ParameterizedTest
    @ValueSource(strings = {GRAPHML, GML, CYTOSCAPE})
    void aBoxIsNoNodeAndAHostWithoutLinksIsOne(String graph) throws IOException {
        assertEquals(List.of("a", "b", "c"), TestFiles.names(TestFiles.text(graph)));
        assertEquals(3, links(graph).summary().nodes());
        assertTrue(links(graph).summary().line().contains("1 node without a link: c"));
    }

    @Test
    void aLinkToABoxIsRefused() {
        TestFiles.assertRejected("'rack', which is a group", GRAPHML.replace("target=\"b\"", "target=\"rack\""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node,neighbours/ a,b/ c,",
                "{\"a\": [\"b\"], \"b\": [null], \"c\": []}",
                "from,to/ a,b/ c,NA/ b,null"
            })
    void anEmptyCellIsNoNeighbour(String text) throws IOException {
        assertEquals(3, links(text).summary().nodes());
        assertEquals("a>b", directions(links(text)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "from,to,rtt_ms/ a,b,10/ b,c,20/ a,c,30/ c,NA,/ b,null,",
                ",a,b,c,/ a,0,10,20,/ b,10,0,30,/ c,20,30,0,/ ,,,,",
                "{\"a\": {\"b\": 10, \"c\": 20, \"\": null}, \"b\": {\"a\": 10, \"c\": 5}, \"c\": {\"a\": 20, \"b\": 5}}"
            })
    void anEmptyCellIsNoHost(String text) {
        Measurements network = TestFiles.text(text);

        assertEquals(List.of("a", "b", "c"), TestFiles.names(network));
        assertEquals(3, network.summary().nodes());
        assertEquals(0, network.summary().missing());
    }

    @Test
    void aHostMayBeCalledLikeAnEmptyCellOrAnAttribute() {
        assertEquals(3, TestFiles.text("from,to,rtt_ms/ EU,NA,90/ memory,EU,10").size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            stake, cores  | ,a,b,stake,cores/ a,0,10,100,4/ b,10,0,20,4
            stake         | {"a": {"stake": 9000000000, "b": 10}, "b": {"stake": 7, "a": 10}}
            port          | {"a": {"b": 10, "port": 80}, "b": {"a": 10}, "c": {}}
            region        | {"a": {"slots": 9, "region": "eu"}, "b": {"slots": 7, "region": "us"}}
            peers         | {"a": {"slots": 9, "peers": ["b"]}, "b": {"slots": 7, "peers": ["a"]}}
            """)
    void anAttributeIsNoHost(String names, String text) {
        TestFiles.assertRejected("has attributes of its nodes in place of receivers: " + names + ";", text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            neighbours under 'up' | {"nodes": {"a": {"stake": 9e9, "up": {"b": {"ms": 5}}}, "b": {"stake": 1, "up": {"a": {"ms": 5}}}}}
            neighbours under 'to' | {"a": {"to": {"b": 5}}, "b": {"to": {"a": 6}}}
            neighbours under 'up' | [{"name": "a", "stake": 9, "up": {"b": 5}}, {"name": "b", "stake": 1, "up": {"a": 5}}]
            Pajek                 | *Vertices 2/ 1 "a"/ 2 "b"/ *Edges/ 1 2
            GDF                   | nodedef>name VARCHAR/ a/ b/ edgedef>node1 VARCHAR,node2 VARCHAR/ a,b
            GEXF                  | <?xml version="1.0"?><gexf><graph/></gexf>
            TGF                   | 1 a/ 2 b/ 3 c/ #/ 1 2/ 2 3
            """)
    void aFormThatIsNotReadIsNamedWithoutAdviceOnSettings(String form, String text) {
        TestFiles.assertRejected(form, text);
        String message = assertThrows(DataException.class, () -> links(text)).getMessage();
        assertTrue(message.contains(form), message);
        assertFalse(message.contains("set '") || message.contains("with '"), message);
    }

    private static String directions(LinkFile file) {
        return file.links().values().iterator().next().stream()
                .map(link -> link.from() + ">" + link.to())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Type          | Mutual   | Directed
            direction     | both     | one-way
            bidirectional | true     | false
            one_way       | 0        | 1
            arrows        | to, from | to
            """)
    void aTwoWayLinkNeedsNoSettingAndStaysTwoWay(String heading, String twoWay, String oneWay) throws IOException {
        String table = "from;to;%s/ a;b;%s/ b;c;%s".formatted(heading, twoWay, oneWay);
        String graph = """
                {"nodes": ["a", "b", "c"], "edges": [{"from": "a", "to": "b", "%1$s": "%2$s"},
                {"from": "b", "to": "c", "%1$s": "%3$s"}]}""".formatted(heading, twoWay, oneWay);

        assertFalse(links(graph).summary().line().contains("left out"));
        assertEquals("a>b b>a b>c", directions(links(table)));
        assertEquals("a>b b>a b>c", directions(links(graph)));
        assertEquals("", links(graph).doubt());
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
            <graphml><key id="g" for="edge" yfiles.type="edgegraphics"/><graph edgedefault="directed">
            <node id="a"/><node id="b"/><node id="c"/>
            <edge source="a" target="b"><data key="g"><Arrows source="standard" target="standard"/></data></edge>
            <edge source="b" target="c"><data key="g"><Arrows source="none" target="standard"/></data></edge>
            </graph></graphml>""", """
            Creator "yFiles" graph [ directed 1 node [ id "a" ] node [ id "b" ] node [ id "c" ]
            edge [ source "a" target "b" graphics [ sourceArrow "standard" targetArrow "standard" ] ]
            edge [ source "b" target "c" graphics [ targetArrow "standard" ] ] ]""", """
            {"directed": false, "hosts": ["a", "b", "c"],
            "connections": [{"source": "a", "target": "b"}, {"source": "b", "target": "c", "directed": true}]}"""})
    void aGraphKeepsItsTwoWayLinksBesideItsOneWayLinks(String graph) throws IOException {
        assertEquals("a>b b>a b>c", directions(links(graph)));
        assertEquals("", links(graph).doubt());
    }
}
