package egoist.sim.policy.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringProblem;
import egoist.sim.input.DataException;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.Place;
import egoist.sim.policy.LinkRequest;
import egoist.sim.random.SeedStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FixedWiringsTest {
    private static final List<String> NAMES = List.of("Berlin", "Paris", "Rome");

    @TempDir
    private Path folder;

    private FixedWirings read(String text, String of, int degree, int seed) throws IOException {
        return read(text, of, degree, seed, "auto");
    }

    private FixedWirings read(String text, String of, int degree, int seed, String numbers) throws IOException {
        Path file = Files.writeString(folder.resolve("mine.csv"), text);
        Object made = FixedWirings.besides(WiringPolicies.registry())
                .get("wirings")
                .create(Map.of("file", file.toString(), "of", of, "numbers", numbers));
        PeerResolver peers = PeerResolver.of(NAMES.stream().map(Place::named).toList(), List.of());
        BitSet all = new BitSet();
        all.set(0, peers.count());
        return ((FixedWirings) made)
                .in(new LinkRequest("delay", degree, seed, Map.of(), peers, all, all, new SeedStreams(seed)));
    }

    private static String links(FixedWirings policy) {
        StringBuilder text = new StringBuilder();
        for (int self = 0; self < NAMES.size(); self++) {
            int[] costs = {1, 1, 1};
            costs[self] = PathAlgebra.NO_LINK;
            WiringProblem problem = new WiringProblem(
                    new Chooser(self, 2, PathAlgebra.ADDITIVE),
                    Surroundings.of(new Overlay(3, 1), costs, new int[] {0, 1, 2}),
                    Wiring.EMPTY,
                    1,
                    Memory.NONE);
            text.append(policy.choose(problem));
        }
        return text.toString();
    }

    @Test
    void peersAreFoundByNumberOrNameInCommonSpellings() throws IOException {
        String expected = "[1][2][0, 1]";
        assertEquals(expected, links(read("from,to\n0,1\n1,2\n2,0\n2,1\n", "", 2, 0, "nodes")));
        assertEquals(
                expected,
                links(read(
                        "\uFEFFFROM;To;Remark\r\nberlin;PARIS;x\r\nParis;Rome;\r\nRome;0;\r\nRome;1;\r\n",
                        "",
                        2,
                        0,
                        "nodes")));
    }

    @Test
    void aFileOfARunHasTheLinksOfEachSetting() throws IOException {
        String text = """
                policy,k,seed,peer,neighbour,link_cost,donated,n,metric
                a,1,0,0,1,5,0,3,delay
                a,1,0,1,2,5,0,3,delay
                a,1,0,2,0,5,0,3,delay
                a,1,1,0,2,5,0,3,delay
                a,1,1,2,1,5,0,3,delay
                a,1,1,1,0,5,0,3,delay
                b,1,0,0,1,5,0,3,delay
                b,1,0,1,0,5,0,3,delay
                b,1,0,2,1,5,0,3,delay
                """;
        assertEquals("[1][2][0]", links(read(text, "a", 1, 0)));
        assertEquals("[2][0][1]", links(read(text, "a", 1, 1)));
        assertEquals("[1][0][1]", links(read(text, "b", 1, 0)));
        assertFails("has links of several policies: select one with 'of' from a, b", text, "", 1, 0);
        assertFails("has no links of policy c, only of a, b", text, "c", 1, 0);
        assertFails("has no links of k = 2, only of 1", text, "a", 2, 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "0,1;1,2;2,7 |:4: there is no peer '7'; the network has 3 nodes and names like 'Berlin'",
                "0,1;1,2;Rom,0 |:4: there is no peer 'Rom'; the network has 3 nodes; did you mean 'Rome'?",
                "0,1;0,2;1,0 |:3: peer 0 has more than k = 1 links; increase k",
                "0,1;1,0 |: has no link of peer 2 (Rome), of 3 peers",
                "0,1;1,1;2,0 |:3: peer 1 has a link to itself; delete that link",
                "0,1;1,;2,0 |:3: a link needs two ends; one is empty; with 'format: adjacency', it has 2 links (0 -> 1, 2 -> 0);"
                        + " if no reading is right, write one link in each row, below the header 'from,to'",
            })
    void errorsAreReported(String rows, String message) {
        assertFails(message, "from,to\n" + rows.strip().replace(';', '\n') + "\n", "", 1, 0);
    }

    private void assertFails(String message, String text, String of, int degree, int seed) {
        DataException error = assertThrows(DataException.class, () -> read(text, of, degree, seed, "nodes"));
        String said = String.valueOf(error.getMessage());
        assertEquals(message.replaceFirst("^has", ": has"), said.substring(said.indexOf("mine.csv") + 8));
    }

    @Test
    void graphsAreReadByTheirLabels() throws IOException {
        String node = "<node id='n%d'><data key='d'>%s</data></node>";
        String text = "<graphml xmlns='http://graphml.graphdrawing.org/xmlns'>"
                + "<key id='d' for='node' attr.name='label' attr.type='string'/><graph edgedefault='undirected'>"
                + node.formatted(1, "Rome") + node.formatted(2, "Paris") + node.formatted(3, "Berlin")
                + "<edge source='n1' target='n2'/><edge source='n2' target='n3'/></graph></graphml>";
        assertEquals("[1][0, 2][1]", links(read(text, "", 2, 0)));
    }
}
