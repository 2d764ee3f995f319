package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import egoist.config.Checked;
import egoist.config.Problem;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.preference.Preference;
import egoist.sim.Effort;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.fault.FaultModels;
import egoist.sim.network.NodePreference;
import egoist.sim.network.model.Stakes;
import egoist.sim.policy.file.FixedWirings;
import egoist.sim.sweep.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Groups, faults, stakes, preferences, traces and links agree on the peer that a name or number means. */
class PeerMeaningTest {
    private static final int NODES = 6;
    private static final List<String> CITIES = List.of("Paris", "Tokyo", "NewYork", "Lima", "Gotham", "Oslo");

    @TempDir
    private Path folder;

    private IntFunction<String> name = Integer::toString;

    private void write(String file, String header, IntFunction<String> line) throws IOException {
        Files.writeString(
                folder.resolve(file),
                IntStream.range(0, NODES).mapToObj(line).collect(Collectors.joining("\n", header, "\n")));
    }

    private static String cells(IntFunction<String> cell) {
        return IntStream.range(0, NODES).mapToObj(cell).collect(Collectors.joining(","));
    }

    /** Writes a network and files that all single out the node in row 2. */
    private void files(String names) throws IOException {
        name = switch (names) {
            case "cities" -> CITIES::get;
            case "twins" -> List.of("a", "b", "A", "B", "c", "d")::get;
            case "from 1" -> row -> Integer.toString(row + 1);
            case "reversed" -> row -> Integer.toString(NODES - 1 - row);
            default -> Integer::toString;
        };
        boolean named = !names.equals("none");
        write(
                "net.csv",
                named ? "," + cells(name) + "\n" : "",
                row -> (named ? name.apply(row) + "," : "")
                        + cells(to -> to == row ? "0" : Integer.toString(20 + 7 * Math.abs(row - to))));
        write("stake.csv", "name,stake\n", row -> name.apply(5 - row) + "," + (5 - row == 2 ? 1000 : 1));
        write(
                "pairs.csv",
                "," + cells(row -> name.apply(5 - row)) + "\n",
                row -> name.apply(row) + "," + cells(to -> 5 - to == 2 ? "1000" : "1"));
        write("trace.csv", "node,up_s,down_s\n", row -> name.apply(row) + ",0," + (row == 2 ? 50 : 9000));
        write("links.csv", "from,to\n", row -> name.apply(row) + "," + name.apply((row + 1) % NODES));
    }

    private Checked<Scenario> checked(String network, int peers, String rest) throws IOException {
        String latency =
                network.equals("generated") ? "euclidean" : "{model: matrix, file: net.csv, choose: " + network + "}";
        Path file = Files.writeString(
                folder.resolve("s.yaml"),
                "mode: protocol\nk: 1\nseeds: 3\npeers: " + peers + "\nnetwork: {latency: " + latency + "}\n"
                        + (rest.startsWith("policies") ? "" : "policies: [k-random]\n") + rest);
        return Scenarios.read(new ScenarioReader(), file, List.of());
    }

    private Scenario read(String network, int peers, String rest) throws IOException {
        Checked<Scenario> checked = checked(network, peers, rest);
        return Objects.requireNonNull(checked.value(), () -> problems(checked));
    }

    private static String problems(Checked<Scenario> checked) {
        return checked.problems().stream().map(Problem::text).collect(Collectors.joining("\n"));
    }

    private static String notes(Scenario scenario) {
        return String.join("\n", PeerNotes.of(scenario, Sweep.first(scenario.axes())));
    }

    private static int[] peers(SeedNetwork network, IntPredicate test) {
        return IntStream.range(0, network.peers).filter(test).toArray();
    }

    private static int[] onRow(SeedNetwork network, int row) {
        return peers(network, peer -> network.resolver().row(peer) == row);
    }

    /** Returns the peers with a large weight, as a peer on another node sees them. */
    private static int[] heavy(SeedNetwork network, Preference preference) {
        int self = peers(network, peer -> network.resolver().row(peer) != 2)[0];
        int[] weights = preference.weights(self, peers(network, peer -> true), network.peers);
        int least = Arrays.stream(weights).filter(weight -> weight > 0).min().orElseThrow();
        return peers(network, peer -> weights[peer] > 100L * least);
    }

    /** The first cases, which the default run takes, have each kind of name and of placement. */
    static Stream<Arguments> networks() {
        return Stream.of(
                        arguments("cities", "virtual", 14, true),
                        arguments("from 1", "random", 6, true),
                        arguments("none", "random", 5, false),
                        arguments("cities", "first", 6, true),
                        arguments("cities", "random", 6, true),
                        arguments("cities", "random", 5, true),
                        arguments("from 0", "first", 6, true),
                        arguments("from 0", "random", 6, true),
                        arguments("from 0", "random", 5, true),
                        arguments("from 0", "virtual", 14, true),
                        arguments("from 1", "first", 6, true),
                        arguments("from 1", "random", 5, true),
                        arguments("from 1", "virtual", 14, true),
                        arguments("reversed", "first", 6, true),
                        arguments("reversed", "random", 6, true),
                        arguments("none", "first", 6, true),
                        arguments("none", "random", 6, true),
                        arguments("none", "virtual", 14, false),
                        arguments("none", "generated", 6, true))
                .limit(Effort.cases(3, Integer.MAX_VALUE));
    }

    /** @param lists whether plain numbers in a list mean nodes; otherwise they are ids, and a note says so */
    @ParameterizedTest
    @MethodSource("networks")
    void everyFeatureFindsTheSameNode(String names, String network, int count, boolean lists) throws IOException {
        files(names);
        String node = (lists ? "" : "node ") + name.apply(2);
        String assign = names.equals("none") && (count != NODES || network.equals("generated")) ? "by-name" : "auto";
        Scenario scenario = read(network, count, """
            groups: {g: {names: ['%s']}}
            faults: {fault: pause, peers: '%s'}
            preferences: {model: stake, file: stake.csv}
            churn: {model: trace, file: trace.csv, assign: %s}
            """.formatted(node, node, assign));
        Scenario table = read(network, count, "preferences: {model: file, file: pairs.csv}");
        SeedNetwork.all(scenario).forEach(instance -> {
            int[] expected = onRow(instance, 2);
            assertArrayEquals(expected, instance.membership().ids(0), "group");
            assertArrayEquals(
                    expected,
                    peers(instance, FaultModels.on(scenario.faults().get(0), instance.resolver())::pauses),
                    "fault");
            assertArrayEquals(
                    expected,
                    heavy(instance, ((Stakes) scenario.preference()).placed(instance.resolver(), instance.seeds)),
                    "stakes");
            assertArrayEquals(
                    expected,
                    heavy(instance, ((NodePreference) table.preference()).placed(instance.resolver(), instance.seeds)),
                    "table");
            assertArrayEquals(expected, leaving(scenario, instance), "trace");
        });
        if (!lists) {
            Scenario ids = read(network, count, "groups: {g: {names: [2]}}\nfaults: {fault: pause, peers: 2}");
            SeedNetwork.all(ids)
                    .forEach(instance -> assertArrayEquals(
                            new int[] {2}, instance.membership().ids(0)));
            assertTrue(notes(ids).contains("the numbers in group g are read as peer ids"), notes(ids));
            assertTrue(notes(ids).contains("the numbers in faults[0] are read as peer ids"), notes(ids));
        }
        links(names, network, count);
    }

    private static int[] leaving(Scenario scenario, SeedNetwork network) {
        return network.membership().churn(scenario.churn(), network.resolver(), 100_000_000, network.seeds).stream()
                .mapToInt(ChurnEvent::peer)
                .sorted()
                .toArray();
    }

    /** A ring of all nodes needs exactly one peer on each. */
    private void links(String names, String network, int count) throws IOException {
        String policy = "policies: [{policy: wirings, file: links.csv}]";
        if (count != NODES) {
            String problems = problems(checked(network, count, policy));
            assertTrue(problems.contains("links.csv"), problems);
            return;
        }
        Scenario scenario = read(network, count, policy);
        SeedNetwork.all(scenario).forEach(instance -> {
            FixedWirings ring = ((FixedWirings) scenario.policies().get(0).made())
                    .in(instance.links("delay", 1, Point.NONE, instance.peersWith(group -> true)));
            for (int row = 0; row < NODES; row++) {
                assertArrayEquals(onRow(instance, (row + 1) % NODES), neighbours(ring, onRow(instance, row)[0]));
            }
        });
        boolean ambiguous = names.equals("reversed") || (network.equals("random") && names.matches("none|from 0"));
        assertEquals(ambiguous, notes(scenario).contains("not as peer ids"), notes(scenario));
    }

    private static int[] neighbours(FixedWirings policy, int self) {
        int[] costs = IntStream.range(0, NODES)
                .map(to -> to == self ? PathAlgebra.NO_LINK : 1)
                .toArray();
        int[] all = IntStream.range(0, NODES).toArray();
        return policy.choose(new WiringProblem(
                        new Chooser(self, 1, PathAlgebra.ADDITIVE),
                        Surroundings.of(new Overlay(NODES, 1), costs, all),
                        Wiring.EMPTY,
                        1,
                        Memory.NONE))
                .toArray();
    }

    @Test
    void theExactSpellingDecidesBetweenNodes() throws IOException {
        files("twins");
        SeedNetwork.all(read("random", 6, "groups: {g: {names: [A]}}"))
                .forEach(network -> assertArrayEquals(
                        onRow(network, 2), network.membership().ids(0)));
        links("twins", "random", 6);
    }

    @Test
    void theWordPeerSelectsIdsWithoutANote() throws IOException {
        files("from 1");
        Scenario scenario = read("random", 6, "groups: {g: {names: [peers 1-2]}}");
        SeedNetwork.all(scenario)
                .forEach(network ->
                        assertArrayEquals(new int[] {1, 2}, network.membership().ids(0)));
        assertEquals("", notes(scenario));
    }

    @Test
    void aFileOfLinksCanSayThatItsNumbersAreIds() throws IOException {
        files("from 0");
        Scenario scenario = read("random", 6, "policies: [{policy: wirings, file: links.csv, numbers: peers}]");
        SeedNetwork.all(scenario).forEach(network -> {
            FixedWirings ring = ((FixedWirings) scenario.policies().get(0).made())
                    .in(network.links("delay", 1, Point.NONE, network.peersWith(group -> true)));
            assertArrayEquals(new int[] {3}, neighbours(ring, 2));
        });
    }

    @Test
    void peersInNoRegionAreReportedWhereverARegionIsUsed() throws IOException {
        files("cities");
        Files.writeString(folder.resolve("regions.csv"), "europe,5\nasia,3\n");
        String notes = notes(read("random", 6, """
            groups: {g: {places: [north-america]}}
            faults: {fault: partition, peers: europe}
            preferences: {model: stake, file: regions.csv, unlisted: zero}
            applications: [{application: propagation, uplinks: europe 20}]
            """));
        for (String subject : List.of("group g", "faults[0]", "regions.csv", "'uplinks'")) {
            assertTrue(
                    notes.contains("1 of 6 peers have no known location ('Gotham'), so no region in " + subject),
                    notes);
        }
    }

    @Test
    void aMisspeltNameInAFaultIsRefused() throws IOException {
        files("cities");
        String problems = problems(checked("random", 6, "faults: {fault: cut, peers: 'Paris, Tokio'}"));
        assertTrue(problems.contains("no peer 'Tokio'") && problems.contains("did you mean 'Tokyo'?"), problems);
    }

    @Test
    void theTraceOfAGroupNeedsOnlyItsMembers() throws IOException {
        for (String nodes : List.of("3,0,50\n4,0,9000", "x,0,50\ny,0,9000")) {
            Files.writeString(folder.resolve("own.csv"), "node,up_s,down_s\n" + nodes);
            Scenario scenario = read("generated", 9, "groups: {g: {names: 3-4, churn: {model: trace, file: own.csv}}}");
            SeedNetwork.all(scenario).forEach(network -> {
                int[] leaving = leaving(scenario, network);
                assertTrue(leaving.length == 1 && (leaving[0] == 3 || (leaving[0] == 4 && nodes.startsWith("x"))));
            });
        }
    }

    @Test
    void aTraceOfOtherMachinesIsDrawnAtRandomIfAsked() throws IOException {
        files("cities");
        write("other.csv", "node,up_s,down_s\n", row -> "relay" + row + ",0," + (row == 2 ? 50 : 9000));
        String said = problems(checked("first", 6, "churn: {model: trace, file: other.csv}"));
        assertTrue(said.matches("(?s).*it has relay0, .* network has Paris, .*'assign: random'.*"), said);
        Scenario scenario = read("first", 6, "churn: {model: trace, file: other.csv, assign: random}");
        assertFalse(SeedNetwork.all(scenario).allMatch(network -> leaving(scenario, network)[0] == 2));
        assertEquals("", notes(scenario));
    }

    @Test
    void aCrawlOfOtherMachinesIsGivenToRandomPeers() throws IOException {
        write("crawl.txt", "key3 key3\n", row -> "key" + row + " key" + (row + 1) % NODES);
        String policy = "policies: [{policy: wirings, file: crawl.txt%s}]";
        assertTrue(problems(checked("generated", 6, policy.formatted(", assign: by-name")))
                .contains("has names such as"));
        Scenario scenario = read("generated", 6, policy.formatted(""));
        assertTrue(
                scenario.data().get(0).line().contains("random peers"),
                scenario.data().toString());
        SeedNetwork network = new SeedNetwork(scenario, NODES, 0);
        FixedWirings ring = ((FixedWirings) scenario.policies().get(0).made())
                .in(network.links("delay", 1, Point.NONE, network.peersWith(group -> true)));
        assertEquals(
                NODES,
                IntStream.iterate(0, peer -> neighbours(ring, peer)[0])
                        .limit(NODES)
                        .distinct()
                        .count());
    }

    @Test
    void virtualPeersArePlacedInProportionToCounts() throws IOException {
        files("cities");
        Files.writeString(
                folder.resolve("counts.csv"),
                "place,count,net\neurope,600,main\ntokyo,250,main\nLima,100,main\nLima,50,main\nMars,7,main\nLima,900,test");
        String counted = "virtual, counts: counts.csv, counts-where: net=main, counts-format: table";
        assertTrue(problems(checked(counted, 20, "")).contains("names: Mars;"));
        Scenario scenario = read(counted + ", counts-assign: by-name", 20, "");
        SeedNetwork.all(scenario)
                .forEach(network -> assertArrayEquals(
                        new int[] {6, 5, 0, 3, 0, 6},
                        IntStream.range(0, NODES)
                                .map(row -> onRow(network, row).length)
                                .toArray()));
        String notes = scenario.network()
                .latency()
                .place(20, new SeedNetwork(scenario, 20, 0).seeds)
                .notes()
                .toString();
        assertTrue(notes.contains("no node gets 1 of the 4 counts in counts.csv ('Mars')"), notes);
        assertTrue(problems(checked("random, counts: counts.csv", 6, "")).contains("needs 'choose: virtual'"));
    }
}
