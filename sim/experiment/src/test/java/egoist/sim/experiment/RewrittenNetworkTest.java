package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.config.Problem;
import egoist.sim.Effort;
import egoist.sim.experiment.RewrittenNetwork.Dialect;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * However a real network is written, a study gives the cost of a plain Dijkstra on its true links, or is refused with
 * the cause.
 */
class RewrittenNetworkTest {
    private static final String PLACES = "network.latency: {file: places.csv, format: places}\n";

    /** The host x has a delay only to a, so the network leaves it out. That between a and d is missing too. */
    private static final String DELAYS = "from,to,rtt_ms\na,b,10\na,c,20\nb,c,10\nb,d,20\nc,d,10\na,x,4\n";

    @TempDir
    private Path folder;

    static IntStream seeds() {
        return IntStream.range(0, Dialect.values().length * Effort.cases(3, 30));
    }

    private static Dialect dialect(int seed) {
        return Dialect.values()[seed % Dialect.values().length];
    }

    private Checked<Sweep> read(String text) {
        return new ScenarioReader()
                .readSweep(
                        folder.resolve("s.yaml"),
                        "mode: game\nseeds: 1\nk: 2\npolicies: k-closest\n" + text,
                        List.of(),
                        folder);
    }

    private Checked<Sweep> study(int seed, Function<String, String> spelling, String down) throws IOException {
        RewrittenNetwork network = new RewrittenNetwork(seed);
        Files.writeString(folder.resolve("places.csv"), network.places());
        Files.writeString(folder.resolve("links.txt"), network.links(dialect(seed), spelling));
        return read(PLACES + "start: {file: links.txt, " + dialect(seed).settings(down, network.directed) + "}\n");
    }

    private static Sweep valid(Checked<Sweep> read) {
        assertNotNull(read.value(), read.problems().toString());
        return read.value();
    }

    private static void assertRefused(Checked<Sweep> read, String... causes) {
        String said = read.problems().stream().map(Problem::text).collect(Collectors.joining("\n"));
        for (String cause : causes) {
            assertTrue(said.contains(cause), cause + " in: " + said);
        }
    }

    private static double costOfStart(Checked<Sweep> read) {
        Grid grid = Grid.of(valid(read));
        Simulation start = grid.simulations().get(1);
        return Objects.requireNonNull(
                        new Experiment(grid, List.of(start), 1, SimulationWatch.NONE).run(start, () -> false))
                .samples()
                .get(0)
                .costs()
                .mean();
    }

    private static String notes(Checked<Sweep> read, NoteKind kind) {
        return valid(read).notes().stream()
                .filter(note -> note.kind() == kind)
                .map(Note::text)
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theStartCostsWhatItsTrueLinksCost(int seed) throws IOException {
        assertEquals(new RewrittenNetwork(seed).meanPathMicros(), costOfStart(study(seed, name -> name, "down")), 0.01);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aMisspeltNameOrConditionIsRefused(int seed) throws IOException {
        assertRefused(study(seed, name -> name.endsWith("3") ? name + "x" : name, "down"), "the network lacks 1 of");
        Checked<Sweep> renamed = study(seed, name -> name + "x", "down");
        if (renamed.value() != null && dialect(seed) == Dialect.BY_POSITION) {
            // Both files give each host a city of its own.
            assertEquals(new RewrittenNetwork(seed).meanPathMicros(), costOfStart(renamed), 0.01);
        } else {
            assertRefused(renamed, "links.txt", "'assign: random'");
        }
        assertRefused(study(seed, name -> name, "dwon"), "no row has 'dwon'", "did you mean 'down'?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            start: {file: other.csv%s}                      | from,to;p,q;q,r;r,p
            preferences: {model: stake, file: other.csv%s}  | name,stake;p,1;q,2;r,3
            preferences: {model: stake, file: other.csv%s}  | stake;1;2;3
            network.load: {model: file, file: other.csv%s}  | p,10;q,20;r,30
            network.bandwidth: {model: matrix, file: other.csv%s} | from,to,mbps;p,q,5;q,r,6;r,p,7
            """)
    void otherMachinesGoToRandomPeersOnlyIfAskedOrOnAGeneratedNetwork(String setting, String rows) throws IOException {
        Files.writeString(folder.resolve("places.csv"), "name,lat,lon\na,50,8\nb,51,9\nc,52,7\n");
        Files.writeString(folder.resolve("other.csv"), rows.replace(';', '\n') + "\n");
        String metric = "metric: "
                + (setting.contains("load") ? "load" : setting.contains("bandwidth") ? "bandwidth" : "delay") + "\n";
        assertRefused(
                read(metric + PLACES + setting.formatted("")), "other.csv names no node", "the network has a, b, c");
        valid(read(metric + PLACES + setting.formatted(", assign: random")));
        valid(read(metric + "peers: 3\n" + setting.formatted("")));
    }

    @Test
    void aFurtherColumnNamesANodeOnlyIfNoOtherHasIt() throws IOException {
        Files.writeString(
                folder.resolve("places.csv"), "host,city,lat,lon\na,Ulm,50,8\nb,Ulm,51,9\nc,Jena,52,7\nd,Kiel,54,9\n");
        Files.writeString(folder.resolve("links.csv"), "from,to\na,b\nb,c\nc,d\nd,a\n");
        double byHost = costOfStart(read(PLACES + "start: links.csv\n"));
        Files.writeString(folder.resolve("links.csv"), "from,to\na,b\nb,Jena\nc,Kiel\nd,a\n");
        assertEquals(byHost, costOfStart(read(PLACES + "start: links.csv\n")));
        Files.writeString(folder.resolve("links.csv"), "from,to\nUlm,Jena\nJena,Kiel\n");
        assertRefused(read(PLACES + "start: links.csv\n"), "several nodes have the label 'Ulm'");
    }

    @Test
    void aFirstHostWithoutAPlaceIsNoPartOfTheHeader() throws IOException {
        Files.writeString(folder.resolve("links.csv"), "from,to\na,x\nx,b\nb,c\nc,a\n");
        Files.writeString(folder.resolve("places.csv"), "lat,lon,name\n50,8,a\n51,9,b\n52,7,c\n,,x\n");
        double last = costOfStart(read(PLACES + "start: links.csv\n"));
        Files.writeString(folder.resolve("places.csv"), "lat,lon,name\n,,x\n50,8,a\n51,9,b\n52,7,c\n");
        assertEquals(last, costOfStart(read(PLACES + "start: links.csv\n")));
    }

    @Test
    void theIdsThatAnEditorHasNumberedDoNotOverrideTheLabels() throws IOException {
        String graph =
                "<graphml><graph edgedefault='undirected'>%s<edge source='n0' target='n1'/><edge source='n1' target='n2'/></graph></graphml>";
        String node =
                "<node id='n%d'><data key='name'>%s</data><data key='lat'>%d</data><data key='lon'>8</data></node>";
        Files.writeString(
                folder.resolve("map.xml"),
                graph.formatted(node.formatted(0, "a", 50) + node.formatted(1, "b", 51) + node.formatted(2, "c", 55)));
        Files.writeString(
                folder.resolve("links.xml"),
                graph.formatted(node.formatted(0, "a", 50) + node.formatted(1, "c", 55) + node.formatted(2, "b", 51)));
        Files.writeString(folder.resolve("links.csv"), "from,to\na,c\nc,a\nb,c\nc,b\n");
        String network = "network.latency: {file: map.xml, format: places}\n";
        assertEquals(
                costOfStart(read(network + "start: links.csv\n")), costOfStart(read(network + "start: links.xml\n")));
    }

    /** The other side of the ring still joins b and d. */
    @Test
    void aConnectionThroughAHostWithFewDelaysIsNotCutUnlessAsked() throws IOException {
        Files.writeString(folder.resolve("delays.csv"), DELAYS);
        Files.writeString(folder.resolve("links.csv"), "from,to\nb,c\nc,d\nd,x\nx,b\na,b\n");
        String text =
                "network.latency: {file: delays.csv, coverage: 0.6}\nstart: {file: links.csv, links: both-ways%s}\n";
        assertRefused(read(text.formatted("")), "leaves out x, which cuts the connection from 'b' to 'd'");
        String said = notes(read(text.formatted(", assign: by-name")), NoteKind.MATCHED_NAMES);
        assertTrue(said.contains("cuts at least the connection from 'b' to 'd'"), said);
    }

    @Test
    void theShareOfEstimatedDelaysIsANoteOfTheStudy() throws IOException {
        Files.writeString(folder.resolve("delays.csv"), DELAYS);
        Files.writeString(folder.resolve("links.csv"), "from,to\na,b\nb,c\nc,d\nd,a\n");
        String measured = "network.latency: {file: delays.csv, coverage: 0.6}\n";
        assertEquals("", notes(read(measured), NoteKind.ESTIMATED_DELAYS));
        assertTrue(notes(read(measured + "start: links.csv\n"), NoteKind.ESTIMATED_DELAYS)
                .startsWith("25 % of the present links"));

        Files.writeString(folder.resolve("map.gml"), """
                graph [
                  node [ id 1 lat 50 lon 8 ] node [ id 2 lat 51 lon 8 ] node [ id 3 lat 52 lon 9 ]
                  edge [ source 1 target 2 delay 3 ] edge [ source 2 target 3 ] ]
                """);
        assertTrue(notes(read("network.latency: map.gml\n"), NoteKind.ESTIMATED_DELAYS)
                .startsWith("50 % of the links"));
        String places = notes(read("network.latency: {file: map.gml, format: places}\n"), NoteKind.ESTIMATED_DELAYS);
        assertTrue(places.startsWith("100 % of the delays"), places);
    }
}
