package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.LinkFile;
import egoist.sim.data.format.WholeLinkFileTest;
import egoist.sim.input.DataException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LinkFileTest {
    @TempDir
    private Path folder;

    private String read(String text, Selection selection) throws IOException {
        Path file = Files.writeString(
                folder.resolve("links.txt"), text.replace('/', '\n').replace('\'', '"'));
        return LinkFile.read(file, selection).links().values().stream()
                .flatMap(List::stream)
                .map(link -> link.from() + ">" + link.to())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 1/1 2/2 0",
                "# Directed graph: p2p.txt/# Nodes: 3 Edges: 3/# FromNodeId\tToNodeId/0\t1/1\t2/2\t0",
                "# ToNodeId FromNodeId/1 0/2 1/0 2",
                "% asym posweighted/0 1 1/1 2 7/2 0 2",
                "% asym unweighted/% 3 3 3/0\t1/1\t2/2\t0",
                "%%MatrixMarket matrix coordinate pattern general/% a ring/3 3 3/0 1/1 2/2 0",
                "0 1 {}/1 2 {}/2 0 {}",
                "node_1,node_2/0,1/1,2/2,0",
                "Crawl of May/target;source/1;0/2;1/0;2",
                "from,to/0,1/#1,0/1,2/2,0",
                "u,v/0,1/1,2/2,0",
                "0;1;/1;2;/2;0;",
                "0 1 # the first/1 2 # the next/2 0",
                ",source,target/0,0,1/1,1,2/2,2,0",
                "Overlay links/from,to,weight/0,1,5/1,2,7/2,0,9",
                "[[0,1],[1,2],[2,0]]",
                "{'edges':[{'src':0,'dst':1},{'src':1,'dst':2},{'src':2,'dst':0}],'peers':[{'id':0}]}",
                "{'directed':true,'nodes':[{'id':0},{'id':1},{'id':2}],"
                        + "'links':[{'source':0,'target':1},{'source':1,'target':2},{'source':2,'target':0}]}",
                "graph [ directed 1 node [ id 0 ] node [ id 1 ] node [ id 2 ]"
                        + " edge [ source 0 target 1 ] edge [ source 1 target 2 ] edge [ source 2 target 0 ] ]",
                "| from | to |/| --- | --- |/| 0 | 1 |/| 1 | 2 |/| 2 | 0 |"
            })
    void usualLayoutsGiveTheSameRing(String text) throws IOException {
        assertEquals("0>1 1>2 2>0", read(text, Selection.AUTO));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'key':'d','seen':null}/{'key':'a','seen':['b','c'],'ip':'x'}/{'key':'b','seen':['d']}/{'key':'c','seen':[]}",
                "{'crawl':[{'key':'c','seen':[]},{'key':'a','seen':['b','c']},{'key':'b','seen':['d']}]}",
                "{'a':{'ip':'x','seen':['b','c']},'b':{'ip':'y','seen':['d']},'c':{'ip':'z','seen':[]}}"
            })
    void aRecordMayListItsNeighbours(String text) throws IOException {
        assertEquals("a>b a>c b>d", read(text, Selection.AUTO.withDefaultEnds("key", "seen")));
        String refusal = assertThrows(DataException.class, () -> read(text, Selection.AUTO))
                .getMessage();
        assertTrue(refusal.contains("the key of that list"), refusal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '=', quoteCharacter = '~', textBlock = """
        3 3/0 1/1 2/2 0                     = 'header: true'                           = 0>1 1>2 2>0
        3 2/2 1/1 3                         = 'header: true'                           = 2>1 1>3
        3 2/2 1/1 3                         = 'header: false'                          = 3>2 2>1 1>3
        u,v/a,b/b,c                         = 'header: true'                           = a>b b>c
        node_id,peer_id/a,b/node_id,peer_id/b,c = 'header: true'                       = a>b b>c
        a,b/c,d/d,c                         = 'header: false'                          = a>b c>d d>c
        a,b/c,d/d,1                         = 'header: false'                          = a>b c>d d>1
        0,1/a,b/b,c                         = 'header: true'                           = a>b b>c
        ,0,1/0,0,1/1,1,2/2,2,3/3,3,0/4,3,1  = 'from: 2' and 'to: 3'                    = 0>1 1>2 2>3 3>0 3>1
        0 1 2/1 2 0/2 0 1                   = 'from: 1' and 'to: 2'                    = 0>1 1>2 2>0
        0 1 2/1 2 0/2 0 1                   = 'format: adjacency'                      = 0>1 0>2 1>2 1>0 2>0 2>1
        3 3/0 1 0.5/1 2 0.25/2 0 7.5        = 'from: 1' and 'to: 2' and 'header: true' = 0>1 1>2 2>0
        a b c/b c/c a                       = 'format: adjacency'                      = a>b a>c b>c c>a
        a,b,c/b,c,/c,a,                     = 'format: adjacency'                      = a>b a>c b>c c>a
        router links/a b c/b c/c a          = 'format: adjacency' and 'header: true'   = a>b a>c b>c c>a
        id,peer1,peer2/1,a,b/2,b,c/3,c,a    = 'from: peer1' and 'to: peer2'            = a>b b>c c>a
        id,peer1,peer2/a,b,c/d,e,f          = 'format: adjacency' and 'header: true'   = a>b a>c d>e d>f
        source,target/a,b;c/b,a;c           = 'format: adjacency' and 'header: true'   = a>b a>c b>a b>c
        from,to/0,1/1,2/2,0,spare           = 'from: from' and 'to: to'                = 0>1 1>2 2>0
        ~#a b c/b c # the last/c b #a~      = 'format: adjacency'                      = #a>b #a>c b>c c>b c>#a
        gi|1 gi|2 gi|3/gi|2 gi|1/gi|3 gi|1  = 'format: adjacency'                      = gi|1>gi|2 gi|1>gi|3 gi|2>gi|1 gi|3>gi|1
        """)
    void aFileThatDoesNotSayWhatItIsNeedsTheSettingsOfAReading(String text, String settings, String links)
            throws IOException {
        String message = refusal(text, Selection.AUTO);
        String first = links.split(" ", -1)[0].replace(">", " -> ");
        assertTrue(
                message.contains("with " + settings + ", it has " + links.split(" ", -1).length + " links (" + first),
                message);
        assertEquals(links, read(text, WholeLinkFileTest.selection(settings)));
    }

    @Test
    void theHeaderOfPandasAboveNumbersIsNoLinkInSilence() throws IOException {
        String text = "0,1/0,1/1,2/2,0";
        assertEquals("0>1 0>1 1>2 2>0", read(text, Selection.AUTO));
        String warnings =
                LinkFile.read(folder.resolve("links.txt")).summary().warnings().toString();
        assertTrue(warnings.contains("set 'header: true'"), warnings);
        assertEquals("0>1 1>2 2>0", read(text, Selection.AUTO.withHeader(true)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '=', quoteCharacter = '~', textBlock = """
        0,1,0/0,0,1/1,0,0                                   = adjacency matrix
        ,a,b,c/a,0,1,1/b,0,0,1/c,1,0,0                      = adjacency matrix
        ,0,1,2/0,0,1,1/1,0,0,1/2,1,0,0                      = adjacency matrix
        node,peer1,rtt1,peer2,rtt2/a,b,5,c,7/b,c,4,d,8      = only a node and its neighbours
        node,peer1,peer2,land/a,b,c,fr/b,c,d,de             = only a node and its neighbours
        peer,neighbours,agent/a,b c,kubo/b,a c,kubo         = only a node and its neighbours
        node,peer1,peer2/a,b,c/,d,e                         = the name of the node is empty
        from,to,from,to/a,b,c,d/b,a,d,c/a,c,b,d             = may hold nodes too
        [{'node':0,'degree':2,'peers':[1,2]},{'node':1,'degree':1,'peers':[2]}] = does not say which of its columns
        a b c/b c d #e/c d a/d a b                          = :2: '#e' may be a node or start a comment
        0 1 2 3/#hubs/1 2 3/2 0/3 1                         = :2: '#hubs' may be a node or start a comment
        from,to/a,#b/#c,a/#b,a                              = :3:1: '#c' may be a node or start a comment
        from to/a b/#c a/b a                                = :3:1: '#c' may be a node or start a comment
        ~#-c/# GMT Mon/# /0 2/1 {}/3 {}/1 1/2 {}/3 0~       = :5:1: has a neighbour without its node
        ~#-c/# GMT Mon/# /(0, 0) 1/(0, 1) {}/(0, 1) 0~      = :5:1: has a neighbour without its node
        ~# a/b 2/c 3/# b/c 5/d 7~                           = :1:1: names the node of the neighbours below it
        ~#-c/# GMT Mon/# /(0, 0)|(1, 0)|(0, 1)/(0, 1)|(1, 0)/(1, 0)~ = :4: '(0' is not a whole name
        ~#-c/# GMT Mon/# /Rome New York/New York~           = :4: 'York' is not a whole name
        node,neighbours/a,b c,kubo/b,a c,kubo               = :2: 'b c' may be several names
        node,neighbours/a b,c/b c,d/c a,e                   = :2: 'a b' may be several names
        from,to/a,b c/b,a c                                 = :2: 'b c' may be several names
        node,neighbours/Rome,New York/Paris,Rome            = :2: 'New York' may be several names
        from,to,status/a,b,open/b,c,closed                  = 'where: status=open' or 'where: status=closed'
        from,to,x/a,b,added/b,c,removed                     = 'where: x=added' or 'where: x=removed'
        from,to,crawl/a,b,may/b,c,may/a,b,june/c,a,june     = 'where: crawl=may' or 'where: crawl=june'
        """)
    void whatWouldBeMisreadIsRefusedWithTheCause(String text, String cause) {
        String message = refusal(text, Selection.AUTO);
        assertTrue(message.contains(cause), message);
    }

    private String refusal(String text, Selection selection) {
        return String.valueOf(
                assertThrows(DataException.class, () -> read(text, selection)).getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '=', quoteCharacter = '~', textBlock = """
        ~#-c/# GMT Mon/#/#a b #c/b/#c~                      = #a>b #a>#c
        a b '#c d'/b a                                      = a>b a>#c d b>a
        node,neighbours/{a},{b}/{b},{a}                     = {a}>{b} {b}>{a}
        node,neighbours/New York\tRome\t(0, 1)/Rome\tNew York = New York>Rome New York>(0, 1) Rome>New York
        ~# 0/0 1/0 2/# 1/1 2/# 2/2 0~                       = 0>1 0>2 1>2 2>0
        ~# core/0 1/1 2/# edge/2 3~                         = 0>1 1>2 2>3
        a b/b c # backup link/b a/c a                       = a>b b>c b>a c>a
        from,to,land,rtt/a,b,fr,5/a,c,de,5/b,c,de,7        = a>b a>c b>c
        """)
    void filesThatResembleRefusedOnesAreRead(String text, String links) throws IOException {
        assertEquals(links, read(text, text.contains("'") ? Selection.AUTO.withFormat("adjacency") : Selection.AUTO));
    }

    @Test
    void aFileWithoutSettingsIsOfferedHeaders() throws IOException {
        Path file = Files.writeString(folder.resolve("links.txt"), "a b c\nb c a\nb a c\n");
        String plain = String.valueOf(
                assertThrows(DataException.class, () -> LinkFile.read(file)).getMessage());
        assertTrue(
                plain.contains("the header 'node,neighbours', it has 6 links")
                        && plain.contains("'from' and 'to' for the columns 1 and 2, it has 3 links"),
                plain);
        assertEquals("a>b a>c b>c b>a", read("node,neighbours/a b c/b c a", Selection.AUTO));
        assertEquals("a>b b>c", read("from to land/a b fr/b c de", Selection.AUTO));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '=', quoteCharacter = '~', textBlock = """
        %%MatrixMarket matrix coordinate pattern symmetric/3 3 3/2 1/3 2/3 3 = 2>1 3>2 3>3 1>2 2>3
        % sym unweighted/1 2/2 3/2 1                        = 1>2 2>3 2>1 3>2
        ~# Undirected graph: dblp.txt/0 1/1 2~              = 0>1 1>2 1>0 2>1
        Source,Target,Type/a,b,Undirected/b,c,Directed      = a>b b>c b>a
        """)
    void anUndirectedLinkIsALinkInEachDirection(String text, String links) throws IOException {
        assertEquals(links, read(text, Selection.AUTO));
        List<LinkFile.Ends> twoWay = LinkFile.readTwoWay(folder.resolve("links.txt"), Selection.AUTO)
                .links()
                .values()
                .iterator()
                .next();
        assertEquals(
                twoWay.size(),
                twoWay.stream().map(LinkFile.Ends::place).distinct().count(),
                "one link for each row");
    }

    @Test
    void paddingIsNoNeighbour() throws IOException {
        String text = "a,b,c,-1/b,c,d,-1/c,a,e,-1";
        assertEquals("a>b a>c b>c b>d c>a c>e", read(text, Selection.AUTO.withFormat("adjacency")));
    }

    @Test
    void repeatedLinksAndLoopsDoNotCountTowardsANodesLinks() throws IOException {
        Path file = Files.writeString(folder.resolve("crawl.txt"), "0 1\n0 1\n0 0\n1 0\n");
        String summary = LinkFile.read(file).summary().line();
        assertTrue(summary.contains("1.00 to 1.00") && summary.contains("4 links, including 1 repeated"), summary);
    }

    @Test
    void namesThatDifferOnlyInCaseAreOneNode() throws IOException {
        LinkFile file = LinkFile.read(Files.writeString(folder.resolve("links.txt"), "h1,H2\nh2,h3\nH3,H1\n"));
        assertEquals(3, file.summary().nodes());
        assertEquals("first nodes: 'h1', 'H2', 'h3'", file.preview().get(0));
        assertEquals(
                List.of("first nodes: 'h1', 'H2', 'h3'", "first links: 'h1' -> 'H2', 'H2' -> 'h3', 'h3' -> 'h1'"),
                file.spelledAlike().preview());
    }

    @Test
    void theNumberedHeaderOfPandasIsNoLineOfAnAdjacencyList() throws IOException {
        assertEquals("1>2 1>0 2>0 2>1", read("\t0\t1/1\t2\t0/2\t0\t1", Selection.AUTO.withFormat("adjacency")));
    }

    @Test
    void aNameMayStartWithAHash() throws IOException {
        assertEquals("a>#b #b>a", read("from,to/a,#b/#b,a", Selection.AUTO));
    }

    @Test
    void columnsAndRowsCanBeSelected() throws IOException {
        Selection selection = new Selection(null, "one", "3", null, Map.of("state", "open"), null, null, null, null);
        assertEquals("a>b b>a", read("one,state,two/a,open,b/a,closed,c/b,open,a", selection));
    }

    @Test
    void theAttributesOfAnEdgeListAreNoNodes() throws IOException {
        String edges = "0 1 {'weight': 1, 'latency': 9}\n1 2 {'weight': 1, 'latency': 8}\n";
        assertEquals(
                3,
                LinkFile.read(Files.writeString(folder.resolve("edges.txt"), edges))
                        .summary()
                        .nodes());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#export.py/# GMT Thu Jan  1 00:00:00 2026/# /a b c/b c/c a",
                "node,peer1,peer2/a,b,c\t/b,c/c,a",
                "a: b, c/b: c/c: a/d:",
                "a: [b, c]/b: [c]/c: [a]",
                "My links/node,neighbours/a,\"b,c\"/b,c/c,a",
                "node;neighbors/a;b c/b;c/c;a",
                "{\"a\": [\"b\", \"c\"], \"b\": [\"c\"], \"c\": [\"a\"]}"
            })
    void anAdjacencyListHasALinkToEachNeighbour(String text) throws IOException {
        assertEquals("a>b a>c b>c c>a", read(text, Selection.AUTO));
    }

    @Test
    @Tag("slow")
    void randomGraphsAreTheSameAsAdjacencyListsAndAsWeightedEdgeLists() throws IOException {
        Random random = new Random(1);
        for (int graph = 0; graph < 100; graph++) {
            int nodes = 5 + random.nextInt(20);
            List<String> rows = new ArrayList<>();
            List<String> edges = new ArrayList<>();
            for (int node = 0; node < nodes; node++) {
                StringBuilder row = new StringBuilder().append(node);
                for (int step = 1; step < nodes; step++) {
                    if ((node == 0 && step < 4) || random.nextInt(4) == 0) {
                        row.append(' ').append((node + step) % nodes);
                        edges.add(node + " " + (node + step) % nodes + " " + (1 + random.nextInt(nodes - 1)));
                    }
                }
                rows.add(row.toString());
            }
            String expected = String.join(
                    " ",
                    edges.stream()
                            .map(edge -> edge.replaceFirst(" (\\d+) .*", ">$1"))
                            .toList());
            assertEquals(
                    expected,
                    read(
                            String.join("/", rows),
                            Selection.AUTO.withFormat("adjacency").withHeader(false)));
            assertEquals(
                    expected,
                    read(
                            String.join("/", edges),
                            Selection.AUTO.withDefaultEnds("1", "2").withHeader(false)));
        }
    }
}
