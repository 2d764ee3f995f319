package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.network.model.DataSettings;
import egoist.sim.scenario.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One backbone gives the delays of a plain Dijkstra, whether it is GML, node-link JSON or a table of links. */
class PhysicalLinksTest {
    private static final int ROUTERS = 23;

    /** Light in fibre travels at two thirds of its speed in a vacuum. */
    private static final double MICROS_PER_KM = 1e6 / (299_792.458 * 2 / 3);

    @TempDir
    private Path folder;

    private record Link(int a, int b, double km) {
        double millis() {
            return km * MICROS_PER_KM / 1000;
        }
    }

    private final double[] lat = new double[ROUTERS];
    private final double[] lon = new double[ROUTERS];
    private final List<Link> links = new ArrayList<>();

    /** The links form a ring in one direction, so nothing but the rule makes them count both ways. */
    private void draw(int seed, int chords) {
        Random random = new Random(seed);
        Arrays.setAll(lat, any -> 25 + 30 * random.nextDouble());
        Arrays.setAll(lon, any -> -120 + 130 * random.nextDouble());
        for (int i = 0; i < ROUTERS + chords; i++) {
            int a = i % ROUTERS;
            int b = (a + (i < ROUTERS ? 1 : 2 + random.nextInt(5))) % ROUTERS;
            double cosine = Math.sin(Math.toRadians(lat[a])) * Math.sin(Math.toRadians(lat[b]))
                    + Math.cos(Math.toRadians(lat[a]))
                            * Math.cos(Math.toRadians(lat[b]))
                            * Math.cos(Math.toRadians(lon[a] - lon[b]));
            links.add(new Link(a, b, 6371 * Math.acos(cosine)));
        }
    }

    private long[] dijkstra(int source) {
        long[] micros = new long[ROUTERS];
        Arrays.fill(micros, Integer.MAX_VALUE);
        micros[source] = 0;
        boolean[] done = new boolean[ROUTERS];
        for (int round = 0; round < ROUTERS; round++) {
            int next = -1;
            for (int node = 0; node < ROUTERS; node++) {
                next = !done[node] && (next < 0 || micros[node] < micros[next]) ? node : next;
            }
            done[next] = true;
            for (Link link : links) {
                if (link.a == next || link.b == next) {
                    int other = link.a + link.b - next;
                    micros[other] = Math.min(micros[other], micros[next] + Math.round(link.km * MICROS_PER_KM));
                }
            }
        }
        return micros;
    }

    private Measurements read(String text, String settings) throws IOException {
        Map<String, String> given = new HashMap<>();
        for (String setting : settings.isEmpty() ? new String[0] : settings.split(" ", -1)) {
            given.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        Path file = Files.writeString(folder.resolve("backbone.txt"), text);
        return FileFormats.read(DataFile.of(file), DataSettings.parse(Quantity.LATENCY, given));
    }

    private static int micros(Measurements network, String from, String to) {
        List<String> names = network.nodes().stream().map(Node::name).toList();
        return network.values()[names.indexOf(from)][names.indexOf(to)];
    }

    private void assertShortestPaths(String text, String settings) throws IOException {
        Measurements network = read(text, settings);
        for (int from = 0; from < ROUTERS; from++) {
            long[] truth = dijkstra(from);
            for (int to = 0; to < ROUTERS; to++) {
                if (from != to) {
                    assertEquals(truth[to], micros(network, "r" + from, "r" + to), text);
                }
            }
        }
    }

    private String each(Function<Link, String> row, String separator) {
        return links.stream().map(row).collect(Collectors.joining(separator));
    }

    private String table(String heading, Function<Link, Object> value) {
        return "source,target," + heading + "\n"
                + each(link -> "r" + link.a + ",r" + link.b + "," + value.apply(link), "\n");
    }

    private String gml(IntFunction<String> node, Function<Link, String> edge) {
        return "graph [\n"
                + IntStream.range(0, ROUTERS)
                        .mapToObj(id -> "node [ id " + id + " label \"r" + id + "\" " + node.apply(id) + " ]\n")
                        .collect(Collectors.joining())
                + each(link -> "edge [ source " + link.a + " target " + link.b + " " + edge.apply(link) + " ]", "\n")
                + "\n]";
    }

    private String records(Function<Link, String> edge) {
        return "["
                + each(
                        link -> "{\"source\": \"r" + link.a + "\", \"target\": \"r" + link.b + "\"" + edge.apply(link)
                                + "}",
                        ",\n")
                + "]";
    }

    private String json(IntFunction<String> node, Function<Link, String> edge) {
        return IntStream.range(0, ROUTERS)
                        .mapToObj(id -> "{\"id\": \"r" + id + "\"" + node.apply(id) + "}")
                        .collect(Collectors.joining(",\n", "{\"directed\": false, \"nodes\": [", "], \"edges\": "))
                + records(edge) + "}";
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 40})
    void everyFormatGivesTheShortestPaths(int chords) throws IOException {
        draw(chords, chords);
        assertShortestPaths(table("length_km", Link::km), "paths=best");
        assertShortestPaths(table("Distance (km)", Link::km), "paths=best");
        assertShortestPaths(table("length", Link::km), "paths=best unit=km");
        assertShortestPaths(table("weight", Link::km), "paths=best unit=km");
        assertShortestPaths(table("latency_ms", Link::millis), "paths=best");
        assertShortestPaths(table("rtt_ms", link -> 2 * link.millis()), "paths=best");
        assertShortestPaths(table("km,delay_ms", link -> "7," + link.millis()), "paths=best");
        assertShortestPaths(table("km,delay_ms", link -> link.km + ",7"), "paths=best unit=km");
        assertShortestPaths(records(link -> ", \"km\": " + link.km), "paths=best");

        IntFunction<String> located = id -> "Latitude " + lat[id] + " Longitude " + lon[id];
        assertShortestPaths(gml(located, link -> ""), "");
        assertShortestPaths(gml(located, link -> "length_km 7"), "");
        assertShortestPaths(gml(id -> "Latitude 1 Longitude 2", link -> "length_km " + link.km), "value=length_km");
        assertShortestPaths(gml(id -> "", link -> "length_km " + link.km), "");
        assertShortestPaths(gml(id -> "", link -> "latency " + link.millis()), "");

        IntFunction<String> pos = id -> ", \"pos\": [" + lon[id] + ", " + lat[id] + "]";
        assertShortestPaths(json(pos, link -> ""), "");
        assertShortestPaths(json(id -> "", link -> ", \"dist\": " + link.km), "unit=km");
        assertShortestPaths(json(id -> ", \"pos\": [640, 480]", link -> ", \"length_km\": " + link.km), "");
    }

    @Test
    void aLinkCountsBothWaysUnlessItsReverseHasARow() throws IOException {
        String text = "from,to,delay_ms\na,b,5\nb,a,7\nb,c,30\nb,c,20\nc,d,0\na,d,nan\n";
        Measurements network = read(text, "paths=best");
        assertEquals(25_001, micros(network, "a", "d"));
        assertEquals(27_001, micros(network, "d", "a"));
        assertEquals(-1, micros(read(text, "paths=best mirror=false"), "d", "a"));
    }

    @Test
    void bandwidthsFollowTheWidestPaths() throws IOException {
        Path file =
                Files.writeString(folder.resolve("b.csv"), "from,to,km,capacity_mbps\na,b,9,100\nb,c,9,40\na,c,9,10\n");
        Measurements network =
                FileFormats.read(DataFile.of(file), DataSettings.parse(Quantity.BANDWIDTH, Map.of("paths", "best")));
        assertEquals(40_000, micros(network, "c", "a"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            from,to,km/a,b,90/b,c,80              | ""         | set 'paths: best'
            from,to,length/a,b,90/b,c,80          | ""         | set 'unit: km' and 'paths: best'
            from,to,length/a,b,90/b,c,80          | paths=best | set 'unit: km'
            from,to,length_miles/a,b,90/b,c,80    | paths=best | convert their lengths to km
            from,to,length/a,b,900 m/b,c,80 m     | paths=best | convert their lengths to km
            from,to,Distance (m)/a,b,90/b,c,80    | paths=best unit=km | convert their lengths to km
            from,to,air_km,road_km/a,b,9,12/b,c,8,11 | paths=best | several columns could hold the lengths
            from,to,delay/a,b,9000/b,c,8000       | paths=best | names no unit
            """)
    void anUnclearTableIsRefusedWithItsWayOut(String lines, String settings, String advice) {
        String error = assertThrows(DataException.class, () -> read(lines.replace('/', '\n'), settings))
                .getMessage();
        assertTrue(error.contains(advice), error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.5, -0.2", "640, 480", "40.7, -122.4"})
    void aLayoutOfADrawingIsNoPlace(String position) {
        draw(1, 0);
        String text = json(id -> ", \"pos\": [" + position + "]", link -> "");
        String error = assertThrows(DataException.class, () -> read(text, "")).getMessage();
        assertTrue(error.contains("'pos' is not [longitude, latitude]"), error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "peers: 20\n"})
    void aScenarioOnASparseTableIsToldHowToReadItAsLinks(String peers) throws IOException {
        draw(1, 10);
        Files.writeString(folder.resolve("links.csv"), table("delay_ms", Link::millis));
        Function<String, String> problems = more -> new ScenarioReader()
                .readSweep(
                        folder.resolve("s.yaml"),
                        peers + "k: 4\npolicies: k-random\nnetwork.latency.file: links.csv\n" + more,
                        List.of(),
                        folder)
                .problems()
                .toString();
        assertTrue(problems.apply("").contains("set 'network.latency.paths: best'"), problems.apply(""));
        assertEquals("[]", problems.apply("network.latency.paths: best\n"));
    }
}
