package egoist.sim.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import egoist.sim.changes.PlainChanges.Score;
import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands on files of a seeded network, and replays the named changes with JGraphT's Dijkstra. */
@Tag("slow")
class BestChangesRunsTest {
    private static final int PEERS = 18;

    @TempDir
    private Path folder;

    /** Writes {@code mine.csv} with the one-way delays, and {@code mine.links.csv} with each link once. */
    private PlainChanges write(boolean bothWays, int islands, double unknown) throws IOException {
        PlainChanges network = new PlainChanges(PEERS, bothWays, islands, unknown, 3);
        StringBuilder delays = new StringBuilder("from,to,one_way_ms\n");
        StringBuilder links = new StringBuilder("from,to\n");
        for (int from = 0; from < PEERS; from++) {
            for (int to = 0; to < PEERS; to++) {
                String pair = "n" + from + ",n" + to;
                int micros = network.costs[from][to];
                delays.append(from == to ? "" : pair + "," + (micros < 0 ? "nan" : micros / 1000.0) + "\n");
                links.append(network.linked[from][to] && (!bothWays || from < to) ? pair + "\n" : "");
            }
        }
        Files.writeString(folder.resolve("mine.csv"), delays);
        Files.writeString(folder.resolve("mine.links.csv"), links);
        return network;
    }

    private String out() {
        return folder.resolve("out").toString();
    }

    private Run run(boolean bothWays, String more, String... options) throws IOException {
        String text = "seeds: 2\npenalty: " + PlainChanges.PENALTY / 1000 + "\n"
                + "network.latency: {file: mine.csv, coverage: 0, mirror: false}\n"
                + "start: {file: mine.links.csv, links: " + (bothWays ? "both-ways" : "one-way") + "}\n" + more;
        Path scenario = Files.writeString(folder.resolve("s.yaml"), text);
        return Run.egoist(Stream.concat(Stream.of("run", scenario.toString(), "--out=" + out()), Stream.of(options))
                .toArray(String[]::new));
    }

    private Run whatIf(String... settings) {
        Stream<String> common = Stream.of(
                "run",
                "../scenarios/what-if.yaml",
                "--set=seeds=2",
                "--set=policies=close-random",
                "--set=penalty=" + PlainChanges.PENALTY / 1000,
                "--set=network.latency.mirror=false",
                "--set=network.latency.file=" + folder.resolve("mine.csv"),
                "--out=" + out());
        return Run.egoist(Stream.concat(common, Stream.of(settings)).toArray(String[]::new))
                .expect(0);
    }

    /** Returns the rows of a policy's second seed, in which the peers' ids differ from the rows of the files. */
    private List<NamedCsvRecord> rows(String file, String policy) throws IOException {
        try (CsvReader<NamedCsvRecord> reader = CsvReader.builder().ofNamedCsvRecord(Path.of(out(), file))) {
            return reader.stream()
                    .filter(row -> row.getField("policy").equals(policy)
                            && row.getField("seed").equals("1"))
                    .toList();
        }
    }

    private static double number(NamedCsvRecord row, String column) {
        return Double.parseDouble(row.getField(column));
    }

    private static int node(NamedCsvRecord row, String column) {
        return Integer.parseInt(row.getField(column).substring(1));
    }

    private static void apply(PlainChanges network, NamedCsvRecord row) {
        int peer = node(row, "peer_name");
        int neighbour = node(row, "neighbour_name");
        boolean adds = row.getField("change").equals("add");
        assertNotEquals(adds, network.linked[peer][neighbour], row.toString());
        assertEquals(network.costs[peer][neighbour] / 1000.0, number(row, "link_cost"), 1e-9);
        network.linked[peer][neighbour] = adds;
        if (row.getField("both_ways").equals("true")) {
            assertTrue(network.costs[neighbour][peer] >= 0, row.toString());
            network.linked[neighbour][peer] = adds;
        }
    }

    private static void assertCosts(PlainChanges network, NamedCsvRecord row) {
        Score truth = network.score(network.dijkstra());
        assertEquals(truth.cost() / 1000, number(row, "cost_mean"), 1e-8 * truth.cost(), row.toString());
        assertEquals(truth.missing() / (PEERS * (PEERS - 1.0)), number(row, "unreachable_share"), 1e-5);
    }

    /** Checks every listed cost and the policy's result, and returns the rows. */
    private List<NamedCsvRecord> replay(PlainChanges network, String policy) throws IOException {
        List<NamedCsvRecord> rows = rows("changes.csv", policy);
        for (NamedCsvRecord row : rows) {
            if (!row.getField("change").equals("start")) {
                apply(network, row);
            }
            if (!row.getField("step").isEmpty() && !row.getField("change").equals("remove")) {
                assertCosts(network, row);
            }
        }
        assertCosts(network, rows("runs.csv", policy).get(0));
        return rows;
    }

    private static long links(PlainChanges network) {
        return IntStream.range(0, PEERS * PEERS)
                .filter(pair -> network.linked[pair / PEERS][pair % PEERS])
                .count();
    }

    @ParameterizedTest
    @CsvSource({"true, 1, false", "true, 3, true", "false, 2, false", "false, 1, true"})
    void eachListedCostIsThatOfDijkstra(boolean bothWays, int islands, boolean moves) throws IOException {
        PlainChanges network = write(bothWays, islands, 0.3);
        long before = links(network);
        String said = run(bothWays, "policies: {policy: best-changes, changes: 4, move: " + moves + "}\n")
                .expect(0)
                .out();
        List<NamedCsvRecord> rows = replay(network, "best-changes");
        assertEquals(moves ? 9 : 5, rows.size());
        assertFalse(said.contains("fewer links"), said);
        String heading = number(rows.get(0), "unreachable_share") > 0 ? "existing paths" : "mean";
        assertTrue(said.matches("(?s).*\nstep  new link [^\n]* " + heading + " \\(ms\\).*"), said);
        assertEquals(before + (moves ? 0 : bothWays ? 8 : 4), links(network));
        NamedCsvRecord last = rows.get(rows.size() - 1);
        String ends = "(" + last.getField("peer_name") + "|" + last.getField("neighbour_name") + ")";
        assertTrue(said.matches("(?s).*\n *4  " + ends + (bothWays ? " <-> " : " -> ") + ends + " [^\n]*\n"), said);
    }

    @Test
    void aLargeGameEndsWithTheSameLinks() throws IOException {
        PlainChanges network = write(true, 2, 0);
        run(true, "policies: best-changes\ngame: {exact-up-to: 10, sources: 18}\n")
                .expect(0);
        assertEquals(11, replay(network, "best-changes").size());
    }

    @ParameterizedTest
    @CsvSource({"true, best-response", "false, best-response-both-ways", "true, close-random"})
    void anotherPolicyListsItsAddedAndRemovedLinks(boolean bothWays, String policy) throws IOException {
        PlainChanges network = write(bothWays, 1, 0);
        String said = run(bothWays, "game.epochs: 2\npolicies: " + policy + "\n")
                .expect(0)
                .out();
        assertTrue(replay(network, policy).size() > 10);
        assertFalse(said.contains("The changes of"), said);
        assertEquals(List.of(), rows("changes.csv", "start"));
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false"})
    void limitsAndPeersThatAcceptNoLinksAreObeyed(boolean bothWays, boolean moves) throws IOException {
        PlainChanges network = write(bothWays, 1, 0);
        run(
                        bothWays,
                        "policies: {policy: best-changes, most-links: 4, move: " + moves + "}\n"
                                + "groups: {hidden: {names: [n15, n16, n17], accepts-links: false}}\n")
                .expect(0);
        List<NamedCsvRecord> added = new ArrayList<>(rows("changes.csv", "best-changes"));
        added.removeIf(row -> row.getField("change").equals("start"));
        network.mostLinks = 4;
        int removed = -1;
        for (NamedCsvRecord row : added) {
            int peer = node(row, "peer_name");
            int other = node(row, "neighbour_name");
            if (row.getField("change").equals("remove")) {
                removed = other;
            } else {
                assertTrue(network.allows(peer, other, removed), row.toString());
                assertTrue((bothWays ? Math.min(peer, other) : other) < 15, row.toString());
                network.apply(peer, other, removed);
            }
        }
        assertTrue(added.size() >= 3, added.toString());
    }

    /** Otherwise each policy would get credit for the links that the baseline lacks. */
    @ParameterizedTest
    @CsvSource({"game, fewer-links", "game, from", "protocol, fewer-links"})
    void aPeerThatAcceptsNoLinksKeepsItsTwoWayLinks(String mode, String opener) throws IOException {
        PlainChanges network = write(true, 1, 0);
        int hub = IntStream.range(1, PEERS)
                .boxed()
                .max(Comparator.comparingLong(peer -> IntStream.range(0, peer)
                        .filter(other -> network.linked[other][peer])
                        .count()))
                .orElseThrow();
        run(
                        true,
                        "policies: close-random\ngroups: {hidden: {names: [n" + hub + "], accepts-links: false}}\n",
                        "--set=mode=" + mode,
                        "--set=start.opener=" + opener)
                .expect(0);
        assertCosts(network, rows("runs.csv", "start").get(0));
    }

    /** The delay of b and c is that of the detour over a, as in what-if. The node e has too few delays for a peer. */
    @ParameterizedTest
    @ValueSource(strings = {"both-ways", "one-way"})
    void aLinkOfTheStartWithoutADelayGetsAnEstimate(String direction) throws IOException {
        Files.writeString(
                folder.resolve("mine.csv"), "from,to,one_way_ms\na,b,10\na,c,20\na,d,40\nb,d,50\nc,d,5\nd,e,1\n");
        Files.writeString(folder.resolve("mine.links.csv"), "from,to\na,b\nb,c\nc,d\nd,a\n");
        Path scenario = Files.writeString(
                folder.resolve("s.yaml"),
                "{network.latency: {file: mine.csv, coverage: 0.5}, start: {file: mine.links.csv, links: " + direction
                        + "}, policies: best-changes, seeds: 2}");
        Run run = Run.egoist("run", scenario.toString(), "--out=" + out()).expect(0);
        assertTrue(run.err().replaceAll("\\s+", " ").contains("lacks the delay of 1 linked pair"), run.err());
        NamedCsvRecord start = rows("runs.csv", "start").get(0);
        double ring = 10 + 30 + 5 + 40;
        double mean = direction.equals("one-way") ? ring / 2 : (10 + 30 + 5 + 40 + 40 + 35) / 6.0;
        assertEquals(mean, number(start, "cost_mean"), 1e-6);
        List<NamedCsvRecord> changes = rows("changes.csv", "best-changes");
        assertEquals(mean, number(changes.get(0), "cost_mean"), 1e-6);
        changes.forEach(
                row -> assertFalse((row.getField("peer_name") + row.getField("neighbour_name")).matches("bc|cb")));
    }

    @Test
    void preferencesDecideWhichLinkIsBest() throws IOException {
        write(true, 1, 0);
        run(true, "policies: {policy: best-changes, changes: 1}\ngroups: {vip: {names: [n17], weight: 1000}}\n")
                .expect(0);
        NamedCsvRecord first = rows("changes.csv", "best-changes").get(1);
        assertTrue(node(first, "peer_name") == 17 || node(first, "neighbour_name") == 17, first.toString());
        assertEquals(rows("runs.csv", "best-changes").get(0).getField("cost_mean"), first.getField("cost_mean"));
    }

    @Test
    void everyOutputHasTheLongestListOfASweep() throws IOException {
        write(true, 1, 0);
        String study = "policies: best-changes\nsweep: {changes: {key: policies.changes, values: [1, 3]}}\n";
        String said = run(true, study).expect(0).out();
        assertEquals(
                1,
                said.lines().filter(line -> line.startsWith("The changes of")).count(),
                said);
        String list = said.substring(said.indexOf("The changes of"));
        assertTrue(Run.egoist("compare", out()).out().endsWith(list));
        JsonNode steps = JsonMapper.shared()
                .readTree(run(true, study, "--format=json").out())
                .path("changes");
        assertEquals(4, steps.size());
        String link = steps.get(3).path("added").asString();
        assertTrue(list.contains(link), list);
        assertTrue(run(true, study, "--format=markdown").out().contains(link.replace("<", "&lt;")));
        Run.egoist("verify", out()).expect(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            start=none k=2                                     | but the scenario has none
            start=none policies=k-random k=start               | 'k' must be given
            start.links=auto                                   | set 'links: both-ways' or 'links: one-way'
            mode=protocol                                      | cannot run in mode protocol
            groups.few.count=2 groups.few.policy=k-random      | no group can have a policy of its own
            network.latency=euclidean peers=6000               | up to 5000
            network.latency=euclidean peers=4000 policies.move=true | set 'changes' to at most 3, or remove 'move'
            """)
    void whatCannotWorkIsRefused(String settings, String message) throws IOException {
        write(true, 1, 0);
        String[] options = Stream.of(settings.split(" ", -1))
                .map(setting -> "--set=" + setting)
                .toArray(String[]::new);
        String said = run(true, "policies: best-changes\n", options).expect(2).err();
        assertTrue(said.replaceAll("\\s+", " ").contains(message), said);
    }

    @ParameterizedTest
    @CsvSource({"one-way", "both-ways"})
    void whatIfNamesTheListForOtherSoftware(String direction) throws IOException {
        PlainChanges network = write(direction.equals("both-ways"), 1, 0.2);
        String said = whatIf("--set=today-links=" + direction).out();
        assertTrue(said.matches("(?s).*\n *10  n\\d+ <?-> n\\d+ [^\n]*\n\n.*the 10 listed links .*"), said);
        assertCosts(network, rows("runs.csv", "today").get(0));
        assertEquals(11, replay(network, "best-changes").size());
        Files.writeString(
                folder.resolve("mine.members.csv"), "name,hidden,policy,k\n" + "n,false,k-random,4\n".repeat(PEERS));
        assertFalse(whatIf("--set=today-links=" + direction).out().contains("best-changes"));
    }

    /** The links form a ring. The delays of its last link are unknown, and its reverse would be the best new link. */
    @Test
    void whatIfAdvisesNoLinkWhoseDelayItHasEstimated() throws IOException {
        Files.writeString(folder.resolve("mine.csv"), "0,10,900,nan\n900,0,10,900\n900,900,0,10\nnan,900,900,0\n");
        Files.writeString(folder.resolve("mine.links.csv"), "from,to,announced_delay_ms\n0,1,5\n1,2,5\n2,3,5\n3,0,1\n");
        String said = whatIf("--set=policies=k-closest").out();
        assertTrue(said.contains("none, because no allowed change gains"), said);
    }

    /** Studies a map whose routers a to d form a line. */
    private Run runOnMap(String placeOfB, String... settings) throws IOException {
        String map = """
                {'nodes': [{'id': 'a', 'lat': 50, 'lon': 8}, {'id': 'b'%s}, {'id': 'c', 'lat': 51, 'lon': 20},
                           {'id': 'd', 'lat': 51, 'lon': 8}],
                 'links': [{'source': 'a', 'target': 'b'}, {'source': 'b', 'target': 'c'}, {'source': 'c', 'target': 'd'}]}
                """;
        Files.writeString(folder.resolve("map.json"), map.formatted(placeOfB).replace('\'', '"'));
        Path scenario = Files.writeString(
                folder.resolve("s.yaml"),
                "{network: {latency: {file: map.json}}, start: {file: map.json}, policies: best-changes, seeds: 2}");
        return Run.egoist(Stream.concat(Stream.of("run", scenario.toString(), "--out=" + out()), Stream.of(settings))
                .toArray(String[]::new));
    }

    @Test
    void aMapGivesTheLinksAndTheDistances() throws IOException {
        String place = ", 'lat': 50, 'lon': 20";
        assertTrue(runOnMap(place).expect(2).err().contains("format: places"));
        runOnMap(place, "--set=network.latency.format=places").expect(0);
        NamedCsvRecord first = rows("changes.csv", "best-changes").get(1);
        assertTrue((first.getField("peer_name") + first.getField("neighbour_name")).matches("ad|da"));
        assertEquals(0.556, number(first, "link_cost"), 0.001);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", 'lat': 0, 'lon': 0"})
    void noLinkIsAdvisedOnlyBecauseARelayHasNoPlace(String place) throws IOException {
        String said =
                runOnMap(place, "--set=network.latency.format=places").expect(0).out();
        assertTrue(said.replaceAll("\\s+", " ").contains("links replace a path through nodes without a place"), said);
        assertEquals("3", rows("runs.csv", "start").get(0).getField("n"));
        NamedCsvRecord first = rows("changes.csv", "best-changes").get(1);
        assertTrue((first.getField("peer_name") + first.getField("neighbour_name")).matches("ad|da"));
    }

    /** Connecting a router comes before shortening paths, so the first advice would be a link to a dead one. */
    @ParameterizedTest
    @ValueSource(strings = {"map.json", "places.csv"})
    void noLinkIsAdvisedToARouterThatIsMarkedAsOffline(String places) throws IOException {
        Files.writeString(folder.resolve("map.json"), """
                {'nodes': [{'id': 'off', 'lat': 9, 'lon': 9, 'is_online': false, 'is_gateway': false},
                           {'id': 'a', 'lat': 50, 'lon': 8, 'is_online': true, 'is_gateway': true},
                           {'id': 'b', 'lat': 50, 'lon': 20, 'is_online': true, 'is_gateway': false},
                           {'id': 'c', 'lat': 51, 'lon': 8, 'is_online': true, 'is_gateway': false}],
                 'links': [{'source': 'a', 'target': 'b'}, {'source': 'b', 'target': 'c'}]}
                """.replace('\'', '"'));
        Files.writeString(
                folder.resolve("places.csv"),
                "name,lat,lon,is_online,is_gateway\noff,9,9,false,no\na,50,8,true,yes\nb,50,20,true,no\nc,51,8,true,no\n");
        String scenario = Files.writeString(
                        folder.resolve("s.yaml"),
                        "{network.latency: {file: " + places + ", format: places}, start: map.json,"
                                + " policies: best-changes, seeds: 2}")
                .toString();
        String said = Run.egoist("run", scenario, "--out=" + out()).expect(2).err();
        assertTrue(said.contains("is_online=true") && !said.contains("is_gateway="), said);
        Run.egoist("run", scenario, "--out=" + out(), "--set=network.latency.where=is_online=true")
                .expect(0);
        List<NamedCsvRecord> changes = rows("changes.csv", "best-changes");
        assertEquals(2, changes.size());
        assertTrue((changes.get(1).getField("peer_name") + changes.get(1).getField("neighbour_name")).matches("ac|ca"));
    }

    @Test
    void whatIfAsksForTheDirectionOfLinksThatAreListedOnce() throws IOException {
        write(true, 1, 0);
        String delays = "--set=network.latency.file=" + folder.resolve("mine.csv");
        String said = Run.egoist("run", "../scenarios/what-if.yaml", delays, "--out=" + out())
                .expect(2)
                .err();
        assertTrue(said.contains("today-links=both-ways"), said);
        whatIf("--set=today-links=one-way");
    }

    @Test
    void aFileOfPlacesSuffices() throws IOException {
        Path places = Files.writeString(folder.resolve("mine.csv"), "name,lat,lon\na,0,0\nb,0,40\nc,1,40\nd,1,0\n");
        Files.writeString(folder.resolve("mine.links.csv"), "from,to\na,b\nb,c\nc,d\n");
        whatIf("--set=today-links=both-ways", "--set=network.latency={file: '" + places + "', format: places}");
        NamedCsvRecord first = rows("changes.csv", "best-changes").get(1);
        assertTrue((first.getField("peer_name") + first.getField("neighbour_name")).matches("ad|da"));
        // One degree is 111.2 km, and light in fibre takes 5 µs for a km.
        assertEquals(0.556, number(first, "link_cost"), 0.001);
    }

    /** Studies four places that the links join in a line, whose ends a and d are near each other. */
    private Run runOnTables(String heading, String places, String links, String... settings) throws IOException {
        Files.writeString(
                folder.resolve("places.csv"),
                heading + ",lat,lon\n"
                        + "%s,50,8\n%s,50,20\n%s,51,20\n%s,51,8\n".formatted((Object[]) places.split(" ", -1)));
        Files.writeString(folder.resolve("links.csv"), "Source,Target\n" + links.replace(' ', '\n') + "\n");
        Path scenario = Files.writeString(folder.resolve("s.yaml"), """
                network.latency: {file: places.csv, format: places}
                start: {file: links.csv, links: both-ways}
                policies: best-changes
                seeds: 2
                """);
        return Run.egoist(Stream.concat(Stream.of("run", scenario.toString(), "--out=" + out()), Stream.of(settings))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Id,Label     | 1,a 2,b 3,c 4,d | 1,2 2,3 3,4
            Id,Label     | 2,a 0,b 3,c 1,d | 2,0 0,3 3,1
            Id,Label     | 1,a 2,b 3,b 4,d | 1,2 2,3 3,4
            Id,Label     | 1,a 2,b 3,c 4,d | a,b b,c c,d
            name,node_id | a,w b,x c,y d,z | w,x x,y y,z
            name,id      | a,7 b,7 c, d,8  | a,b b,c c,d
            """)
    void linksFindPlacesByNameOrId(String heading, String places, String links) throws IOException {
        String said = runOnTables(heading, places, links).expect(0).out();
        assertFalse(said.contains("random peers"), said);
        NamedCsvRecord first = rows("changes.csv", "best-changes").get(1);
        assertTrue((first.getField("peer_name") + first.getField("neighbour_name")).matches("ad|da"));
        assertEquals(0.556, number(first, "link_cost"), 0.001);
    }

    @Test
    void noLinkIsAdvisedBetweenRandomPlacesUnlessAsked() throws IOException {
        String links = "a.net,b.net b.net,c.net c.net,d.net";
        String said = runOnTables("name", "a b c d", links).expect(2).err();
        assertTrue(said.contains("links.csv names no node"), said);
        runOnTables("name", "a b c d", links, "--set=start.assign=random").expect(0);
    }

    @Test
    void aTightLimitIsNotBlamedForARandomStart() throws IOException {
        String said = runOnTables("name", "a b c d", "a,b b,c c,d", "--set=policies.most-links=2")
                .expect(0)
                .out();
        assertFalse(said.contains("fills every peer"), said);
    }
}
