package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.config.Problem;
import egoist.sim.network.NetworkInstance;
import egoist.sim.network.PeerWeights;
import egoist.sim.network.Proximity;
import egoist.sim.result.GroupColumns;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A scenario whose key {@code peers} names a table with a row for each peer. */
class PeerTableTest {
    private static final String POOLS = """
        name,country,stake,provider
        alder,DE,400,aws
        birch,US,100.5,own
        SUM,de,0,AWS
        Tokyo,eu-west-1,200,gcp
        JP,US,50,own
        """;

    private static final String SCENARIO = """
        peers: pools.csv
        network: {latency: countries.csv}
        preferences: {model: stake}
        groups: {aws: {where: provider=aws}}
        k: 2
        policies: k-random
        game: {epochs: 2}
        """;

    private static final List<String> NAMES = List.of("alder", "birch", "SUM", "Tokyo", "JP");
    private static final int[] COUNTRIES = {0, 1, 0, 3, 1};
    private static final int[][] ROUND_TRIPS = {
        {6, 90, 240, 24}, {100, 30, 140, 80}, {250, 150, 8, 220}, {26, 84, 210, 2}
    };

    @TempDir
    private Path folder;

    @BeforeEach
    void writeFiles() throws IOException {
        write("pools.csv", POOLS);
        write("countries.csv", """
            ,DE,US,JP,eu-west-1
            DE,6,90,240,24
            US,100,30,140,80
            JP,250,150,8,220
            eu-west-1,26,84,210,2
            """);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    private OneSimulation study(String overrides) {
        return OneSimulation.of(folder, SCENARIO, "seeds=1; " + overrides);
    }

    private static NetworkCache.Shared shared(OneSimulation study) {
        return new NetworkCache(study.grid(), study.grid().simulations()).of(study.simulation());
    }

    private static double[] stakes(OneSimulation study) {
        return PeerWeights.byPeer(
                PlacedWirings.preference(study.grid().scenario(study.simulation()), () -> shared(study)));
    }

    private static List<String> names(NetworkInstance network) {
        return IntStream.range(0, network.peers())
                .mapToObj(peer -> network.place(peer).name())
                .toList();
    }

    private String refusal(String scenario, String... overrides) {
        Checked<Sweep> read =
                new ScenarioReader().readSweep(folder.resolve("s.yaml"), scenario, List.of(overrides), folder);
        assertNull(read.value());
        return read.problems().stream().map(Problem::text).collect(Collectors.joining("\n"));
    }

    private static void assertHas(String text, String part) {
        assertTrue(text.contains(part), text);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void eachRowIsOnePeerOnItsPlaceWithAnAccessDelay(int seed) {
        NetworkInstance network = shared(study("seed=" + seed)).network;
        assertEquals(NAMES, names(network));
        for (int from = 0; from < NAMES.size(); from++) {
            for (int to = 0; to < NAMES.size(); to++) {
                int expected = from == to
                        ? 0
                        : 500 * ROUND_TRIPS[COUNTRIES[from]][COUNTRIES[to]]
                                + access(network, from)
                                + access(network, to);
                assertEquals(expected, network.oneWayMicros(from, to));
            }
            assertTrue(access(network, from) > 0);
        }
    }

    /** Solves for one peer's access delay from what three pairs have beyond the matrix. */
    private static int access(NetworkInstance network, int peer) {
        int a = (peer + 1) % NAMES.size();
        int b = (peer + 2) % NAMES.size();
        return (surplus(network, peer, a) + surplus(network, peer, b) - surplus(network, a, b)) / 2;
    }

    private static int surplus(NetworkInstance network, int from, int to) {
        return network.oneWayMicros(from, to) - 500 * ROUND_TRIPS[COUNTRIES[from]][COUNTRIES[to]];
    }

    @ParameterizedTest
    @ValueSource(strings = {POOLS, """
        \ufeffPools\r
        \r
        Name;Country;Stake;Provider\r
        alder;DE;400;aws\r
        birch;US;100,5;own\r
        SUM;de;0;AWS\r
        Tokyo;eu-west-1;200;gcp\r
        JP;US;50;own\r
        Total;;750,5;\r
        """, """
        {"pools": [{"name": "alder", "geo": {"cc": "DE"}, "stake": 400, "provider": "aws"},
          {"name": "birch", "geo": {"cc": "US"}, "stake": 100.5, "provider": "own"},
          {"name": "SUM", "geo": {"cc": "de"}, "stake": 0, "provider": "AWS"},
          {"name": "Tokyo", "geo": {"cc": "eu-west-1"}, "stake": 200, "provider": "gcp"},
          {"name": "JP", "geo": {"cc": "US"}, "stake": 50, "provider": "own"}]}
        """})
    void everyFormOfTheTableGivesTheSamePeersStakesAndGroups(String text) throws IOException {
        int delay = shared(study("k=2")).network.oneWayMicros(1, 3);
        write("other.txt", text);
        OneSimulation study = study("peers=other.txt");
        NetworkCache.Shared shared = shared(study);
        assertEquals(NAMES, names(shared.network));
        assertEquals(delay, shared.network.oneWayMicros(1, 3));
        assertArrayEquals(new double[] {1, 100.5 / 400, 0, 0.5, 0.125}, stakes(study));
        assertArrayEquals(new int[] {0, 2}, shared.groups.ids(0));
        Map<String, String> cells =
                study.grid().scenario(study.simulation()).peerTable().columns(1);
        assertEquals(List.of("birch", "US", "100.5", "own"), List.copyOf(cells.values()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "{where: provider=aws|gcp}; 0 2 3",
                "{where: 'provider!=aws,country=US'}; 1 4",
                "{where: stake=400.0}; 0",
                "{places: US}; 1 4",
                "{places: europe}; 3",
                "{names: [JP, birch]}; 1 4"
            })
    void groupsSelectPeersByColumnsPlacesAndNames(String group, String ids) {
        int[] members = shared(study("groups.aws=" + group)).groups.ids(0);
        assertEquals(ids, IntStream.of(members).mapToObj(Integer::toString).collect(Collectors.joining(" ")));
    }

    @Test
    void aFaultHitsTheSelectedGroup() {
        SimulationResult run = study(
                        "mode=protocol; game={}; duration=3m; warmup=1m; faults={fault: crash, peers: aws, from: 90s}")
                .run();
        assertEquals(0, run.wirings()[0].size() + run.wirings()[2].size());
        assertTrue(run.wirings()[1].size() > 0);
    }

    @Test
    void filesOfStakesAndLinksMeetThePeersByName() throws IOException {
        write("stakes.csv", "name,stake\nJP,1\nTokyo,2\nalder,4\nbirch,8\n");
        write("links.csv", "from,to\nJP,alder\nalder,birch\nbirch,SUM\nSUM,Tokyo\nTokyo,JP\n");
        assertArrayEquals(
                new double[] {0.5, 1, 0, 0.25, 0.125},
                stakes(study("preferences.file=stakes.csv; preferences.unlisted=zero")));
        for (String links : List.of("policies={policy: wirings, file: links.csv}", "start=links.csv")) {
            OneSimulation study = study(links);
            List<Simulation> all = study.grid().simulations();
            SimulationResult run = new OneSimulation(study.grid(), all.get(all.size() - 1)).run();
            IntStream.range(0, 5)
                    .forEach(peer -> assertArrayEquals(new int[] {(peer + 1) % 5}, run.wirings()[peer].toArray()));
        }
    }

    @Test
    void aLinkOfTheStartBetweenUnmeasuredPlacesGetsADelay() throws IOException {
        write("countries.csv", "from,to,rtt_ms\nDE,US,90\nUS,eu-west-1,80\n");
        write("links.csv", "from,to\nalder,Tokyo\nalder,SUM\n");
        assertTrue(shared(study("k=2")).network.oneWayMicros(0, 3) < 0);
        assertTrue(shared(study("start=links.csv; network.latency.access=1us"))
                        .network
                        .oneWayMicros(0, 3)
                >= 85_000);
    }

    @Test
    void coordinatesGiveTheDelaysOfATableOfPlaces() throws IOException {
        Random random = new Random(1);
        write(
                "sites.csv",
                "name,lat,lon\n"
                        + IntStream.range(0, 40)
                                .mapToObj(row -> "s" + row + "," + random.nextDouble(-90, 90) + ","
                                        + random.nextDouble(-180, 180) + "\n")
                                .collect(Collectors.joining()));
        String text = "k: 2\npolicies: k-random\n";
        NetworkInstance table = shared(OneSimulation.of(folder, text, "peers=sites.csv")).network;
        NetworkInstance places = shared(OneSimulation.of(
                        folder, text, "network.latency={file: sites.csv, format: places, choose: first}"))
                .network;
        assertEquals(names(places), names(table));
        Proximity index = table.delays().proximity();
        assertNotNull(index);
        BitSet all = new BitSet();
        all.set(0, 40);
        for (int from = 0; from < 40; from++) {
            List<Integer> offered = new ArrayList<>();
            index.search(from, all, new Proximity.Nearest() {
                @Override
                public int worst() {
                    return 20_000;
                }

                @Override
                public void offer(int peer) {
                    offered.add(peer);
                }
            });
            for (int to = 0; to < 40; to++) {
                assertEquals(places.oneWayMicros(from, to), table.oneWayMicros(from, to));
                assertTrue(from == to || table.oneWayMicros(from, to) > 20_000 || offered.contains(to));
            }
        }
    }

    @Test
    void severalColumnsOfPlacesNeedTheSetting() throws IOException {
        write("pools.csv", "name,owner,relay,stake,provider\na,DE,US,1,aws\nb,DE,JP,2,own\nc,US,US,3,own\n");
        assertHas(refusal(SCENARIO), "choose among owner, relay, as in 'peers: {file: pools.csv, place: owner}'");
        assertEquals("JP", shared(study("peers.place=relay")).network.place(1).site());
    }

    @Test
    void anUnknownPlaceIsRefusedByNameAndTheAdviceWorks() throws IOException {
        write("pools.csv", POOLS + "oak,USA,1,own\nelm,,1,own\n");
        String refusal = refusal(SCENARIO);
        assertHas(refusal, "2 of 7 peers are in places that the delays lack (USA, an empty cell): oak, elm");
        String advice = refusal.replaceFirst("(?s).*'peers: (\\{.*?})'.*", "$1");
        assertEquals(NAMES, names(shared(study("peers=" + advice)).network));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "network.latency=geographic; would place its peers at random",
                "network={}; has no columns lat and lon",
                "peers.place=contry; did you mean 'country'?",
                "peers.name=provider; each peer needs a name of its own, but 'provider' repeats 'own'",
                "groups.aws.where=provider=awz; did you mean 'aws'?",
                "groups.aws.where=provider=aws|gpc; did you mean 'gcp'?",
                "groups.aws.where=cloud=aws; the columns are name, country, stake, provider",
                "groups.aws.share=10%; only one of share, count, names, places and where",
                "preferences.assign=random; the other settings need a 'file'",
                "game.newcomers=1; has no places for newcomers",
                "peers=3; so 'peers' must name a table",
                "peers=3; unless 'peers' names a table",
                "peers=pool.csv; did you mean 'pools.csv'?"
            })
    void aMistakeIsRefusedWithItsCause(String override, String message) {
        assertHas(refusal(SCENARIO, override), message);
    }

    @Test
    void onlyAHeadingMakesAColumnTheStakes() throws IOException {
        write("pools.csv", POOLS.replace("stake", "port"));
        assertHas(refusal(SCENARIO), "unclear which column holds the stakes");
        assertEquals(0.5, stakes(study("preferences.value=port"))[3]);
    }

    @Test
    void aMissingStakeIsZeroOnlyOnRequest() throws IOException {
        write("pools.csv", POOLS.replace("100.5", ""));
        assertHas(refusal(SCENARIO), "1 of 5 peers have no stake: birch");
        assertArrayEquals(new double[] {1, 0, 0, 0.5, 0.125}, stakes(study("preferences.unlisted=zero")));
    }

    @Test
    void nobodyIsPlacedAtRandomOrAtSea() throws IOException {
        write("sites.csv", "name,lat,lon\na,50,8\nb,40,-70\nc,0,0\nd,,\ne,35,139\n");
        write("links.csv", "from,to\nx,y\ny,z\nz,x\n");
        String text = "peers: sites.csv\nk: 1\npolicies: k-random\n";
        assertHas(refusal(text), "2 of 5 peers have no coordinates: c, d");
        assertHas(refusal(text, "peers.where=lat!=0|", "start=links.csv"), "links.csv names no node of the network");
    }

    /** A matrix of all pairs would take 40 GB. */
    @Test
    @Tag("slow")
    void aHundredThousandRowsNeedNoMatrixOfPeers() throws IOException {
        write(
                "pools.csv",
                "name,country,stake,provider\n"
                        + IntStream.range(0, 100_000)
                                .mapToObj(row -> "pool" + row + "," + (row % 3 == 0 ? "DE," : "US,") + (1 + row % 97)
                                        + (row % 4 == 0 ? ",aws\n" : ",own\n"))
                                .collect(Collectors.joining()));
        SimulationResult run = study("game.epochs=1; game.sources=4; k=4").run();
        assertEquals(100_000, run.wirings().length);
        assertEquals(25_000, run.groups().get(0).figures().get(GroupColumns.PEERS));
    }
}
