package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.config.Problem;
import egoist.protocol.overlay.Wiring;
import egoist.sim.Effort;
import egoist.sim.data.FileSummary;
import egoist.sim.experiment.NamedNetwork.Format;
import egoist.sim.experiment.NamedNetwork.Host;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Sweep;
import egoist.sim.sweep.Condition;
import egoist.sim.sweep.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The files of a real network meet by name, whatever their formats and the order of their rows and columns. */
@Tag("slow")
class NamedNetworkTest {
    private static final String TIMES = "mode: protocol\nduration: 40s\nwarmup: 10s\nsample: 20s\n";

    @TempDir
    private Path folder;

    private NamedNetwork network = new NamedNetwork(1, false);

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    private Checked<Sweep> read(String text) {
        return new ScenarioReader().readSweep(folder.resolve("s.yaml"), "k: 4\nseeds: 1\n" + text, List.of(), folder);
    }

    private Scenario scenario(String text) {
        Checked<Sweep> read = read(text);
        assertNotNull(read.value(), read.problems().toString());
        return read.value().base();
    }

    private String refusal(String text) {
        List<Problem> problems = read(text).problems();
        assertFalse(problems.isEmpty(), text);
        return problems.stream().map(Problem::text).collect(Collectors.joining("\n"));
    }

    private static SimulationResult run(Scenario scenario, int policy) {
        Grid grid = new Grid(Map.of(Point.NONE, scenario), Condition.ALL);
        Simulation simulation = grid.simulations().get(policy);
        return Objects.requireNonNull(
                new Experiment(grid, List.of(simulation), 1, SimulationWatch.NONE).run(simulation, () -> false));
    }

    private String latency(Format format) throws IOException {
        write("net.txt", network.text(format));
        return "network: {latency: {file: net.txt, paths: best, where: '" + format.where() + "'}}\n";
    }

    private String start(Format format) throws IOException {
        write("links.txt", network.text(format));
        return "start: {file: links.txt, links: both-ways, where: '" + format.where() + "'}\n";
    }

    private List<Host> hostsOfPeers(Scenario scenario) {
        Placement placement =
                scenario.network().latency().place(NamedNetwork.MAIN, new SeedStreams(scenario.seed()).replication(0));
        return IntStream.range(0, NamedNetwork.MAIN)
                .mapToObj(peer -> network.named(placement.place(peer).name()))
                .toList();
    }

    /** The default run pairs each format with one other; a thorough one takes all pairs, with both kinds of ids. */
    static IntStream cases() {
        return IntStream.range(0, Effort.cases(10, 200));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aStudyHasTheNamedLinksAndLosesTheNamedHosts(int seed) throws IOException {
        Format[] formats = Format.values();
        Format ofNetwork = formats[seed % formats.length];
        Format ofLinks = formats[(3 * seed + 1 + seed / formats.length) % formats.length];
        network = new NamedNetwork(seed, (seed + seed / 100) % 2 == 0);
        write("log.txt", network.outages(seed % 3, ofNetwork.hasLabels() && seed % 4 < 2));
        Scenario scenario = scenario(latency(ofNetwork) + start(ofLinks) + TIMES
                + "policies: k-closest\nchurn: {model: trace, file: log.txt, crashes: 0}\n");
        SimulationResult untouched = run(scenario, 1);

        assertEquals(
                network.meanPathMicros(), untouched.samples().get(0).costs().mean(), 0.01);
        List<Host> hosts = hostsOfPeers(scenario);
        Set<Set<Host>> left = new HashSet<>();
        for (int peer = 0; peer < hosts.size(); peer++) {
            for (int other : untouched.wirings()[peer].toArray()) {
                left.add(Set.of(hosts.get(peer), hosts.get(other)));
            }
        }
        assertEquals(
                network.workingLinks().stream()
                        .map(link -> Set.of(link.from(), link.to()))
                        .filter(ends -> Collections.disjoint(ends, network.failing))
                        .collect(Collectors.toSet()),
                left);
        String heading = scenario.data().stream().map(FileSummary::line).collect(Collectors.joining("\n"));
        assertTrue(heading.contains("names: 2 left out") && heading.contains("names: 1 left out"), heading);
    }

    @ParameterizedTest
    @EnumSource
    void linksThatAreMarkedAsDownNeedAChoice(Format format) throws IOException {
        for (String files : List.of(latency(format), latency(Format.GML) + start(format))) {
            String message = refusal(files.replaceFirst(", where: '[^']*'(}+\n)$", "$1") + "policies: k-closest\n");
            assertTrue(message.contains("splits the rows into kinds"), message);
        }
    }

    @Test
    void theEndWithFewerLinksOpensALinkWhateverTheOrderOfTheColumns() throws IOException {
        String settings = latency(Format.GML) + "policies: bitcoin\n" + TIMES + "protocol.epoch: 1d\n";
        Wiring[] first = run(scenario(settings + start(Format.CSV)), 0).wirings();
        for (Format format : List.of(Format.CSV, Format.EDGE_LIST, Format.GRAPHML)) {
            assertArrayEquals(first, run(scenario(settings + start(format)), 0).wirings());
        }
        Scenario undirected = scenario(settings + start(Format.GML).replace("links: both-ways, ", ""));
        assertArrayEquals(first, run(undirected, 0).wirings());
        List<Host> hosts = hostsOfPeers(undirected);
        IntToLongFunction links = peer -> network.workingLinks().stream()
                .filter(link -> List.of(link.from(), link.to()).contains(hosts.get(peer)))
                .count();
        for (int peer = 0; peer < first.length; peer++) {
            for (int other : first[peer].toArray()) {
                assertTrue(links.applyAsLong(peer) <= links.applyAsLong(other), peer + " opens a link to " + other);
            }
        }
        assertEquals(
                network.workingLinks().size(),
                Stream.of(first).mapToInt(Wiring::size).sum());
    }

    @Test
    void aTableMustStateItsDirectionAgainstTwoWayLinks() throws IOException {
        String files = latency(Format.GML) + start(Format.CSV).replace("links: both-ways, ", "");
        String message = refusal(files + "policies: [k-closest, bitcoin]\n");
        assertTrue(message.contains("set 'links: both-ways' or 'links: one-way'"), message);
        assertNotNull(scenario(files + "policies: k-closest\n"));
        assertNotNull(scenario(files.replace("links.txt,", "links.txt, links: one-way,") + "policies: bitcoin\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        site4 retired | the network lacks 1 of its 2 names: retired
        site4 5       | the network lacks 1 of its 2 names: 5
        router        | several nodes have the label 'router'
        """)
    void aFileThatFitsOnlyInPartIsRefused(String names, String cause) throws IOException {
        write("log.csv", "node,outage_start,outage_end\n" + names.replace(" ", ",20,30\n") + ",20,30\n");
        write("stake.csv", "node,stake\n" + names.replace(" ", ",20\n") + ",20\n");
        write("links.csv", "from,to\n" + names.replace(" ", ",site4\n").replace("site4,site4\n", "") + ",site4\n");
        for (String file : List.of(
                "churn: {model: trace, file: log.csv}",
                "preferences: {model: stake, file: stake.csv}",
                "start: links.csv")) {
            String message = refusal(latency(Format.GML) + TIMES + "policies: k-closest\n" + file);
            assertTrue(message.contains(cause), message);
            assertTrue(message.contains("'assign: by-name'") && message.contains("'assign: random'"), message);
        }
    }

    @Test
    void numbersAreNotTheRowsOfANetworkWithNames() throws IOException {
        write(
                "ring.csv",
                IntStream.range(0, NamedNetwork.MAIN)
                        .mapToObj(node -> node + "," + (node + 1) % NamedNetwork.MAIN + "\n")
                        .collect(Collectors.joining("", "from,to\n", "")));
        String said = refusal(latency(Format.GML) + "policies: k-closest\nstart: ring.csv\n");
        assertTrue(said.contains("ring.csv names no node of the network: it has 0, 1, 2"), said);
    }

    @ParameterizedTest
    @CsvSource({"864000, 864005", "0, 5"})
    void aTraceThatTheRunDoesNotReachIsRefusedWithSettingsThatReachIt(int start, int end) throws IOException {
        write("log.csv", "node,outage_start,outage_end\nsite4," + start + "," + end + "\nsite5,900000,950000\n");
        String text = latency(Format.GML) + TIMES + "policies: k-closest\nchurn: {model: trace, file: log.csv%s}\n";
        List<String> remedies = Pattern.compile("'((?:from|compression): \\w+)'")
                .matcher(refusal(text.formatted("")))
                .results()
                .map(remedy -> remedy.group(1))
                .toList();
        assertEquals(2, remedies.size());
        remedies.forEach(remedy -> assertNotNull(scenario(text.formatted(", " + remedy))));
    }

    /** A stray 0 among Unix times puts the other outages decades into the trace. */
    @Test
    void noCompressionIsAdvisedThatWouldBeRefused() throws IOException {
        write("log.csv", "node,outage_start,outage_end\nsite4,0,5\nsite5,1772366700,1772366820\n");
        String said =
                refusal(latency(Format.GML) + TIMES + "policies: k-closest\nchurn: {model: trace, file: log.csv}\n");
        assertTrue(said.contains("set 'from: ") && !said.contains("compression"), said);
    }
}
