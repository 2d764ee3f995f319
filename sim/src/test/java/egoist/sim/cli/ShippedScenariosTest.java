package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import egoist.cli.ExitCodes;
import egoist.sim.Effort;
import egoist.sim.GeneratedDelays;
import egoist.sim.Shipped;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.scenario.OutcomeNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every shipped scenario runs with a dozen peers, and gives the same bytes in every CSV file on one thread and on two. The default
 * run repeats only one scenario of each kind.
 */
@Tag("slow")
class ShippedScenariosTest {
    private static final Set<String> REPEATED = Set.of("quickstart.yaml", "staleness.yaml", "rivals-cheaters.yaml");

    @TempDir
    private Path folder;

    static List<String> scenarios() {
        return Shipped.files().stream()
                .map(file -> file.getFileName().toString())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    @Tag("long")
    void runsTwiceToTheSameBytes(String scenario) throws IOException {
        Path first = run(scenario, 1);
        List<String> names = csvFiles(first);
        assertTrue(names.size() > 5, names.toString());

        if (Files.readString(Shipped.file(scenario)).contains("\ncompare:") && !scenario.equals("messages-live.yaml")) {
            assertEquals(List.of(), OutcomeNames.notOffered(first), "declare these in outcomes.txt");
            assertTrue(FolderComparisons.stored(new ResultFolder(first), note -> fail(note))
                    .isPresent());
        }
        if (!Effort.THOROUGH && !REPEATED.contains(scenario)) {
            return;
        }
        Path second = run(scenario, 2);
        assertEquals(names, csvFiles(second));
        for (String name : names) {
            assertArrayEquals(Files.readAllBytes(first.resolve(name)), Files.readAllBytes(second.resolve(name)), name);
        }
    }

    private static List<String> csvFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".csv"))
                    .sorted()
                    .toList();
        }
    }

    private Path run(String scenario, int threads) throws IOException {
        Path out = folder.resolve(threads + "-threads");
        List<String> arguments = new ArrayList<>(List.of(
                "run", Shipped.file(scenario).toString(), "--out", out.toString(), "--quiet", "-j", "" + threads));
        arguments.addAll(List.of("--set", "peers=12", "--set", "k=2", "--set", "seeds=1"));
        String text = Files.readString(Shipped.file(scenario));
        if (!Effort.THOROUGH && text.contains("\ngame: {epochs:")) {
            arguments.addAll(List.of(
                    "--set", "game.epochs=6", "--set", "game.warmup-epochs=3", "--set", "game.measure-epochs=3"));
        } else if (!Effort.THOROUGH && text.contains("\nwarmup:") && !text.contains("\nsample:")) {
            arguments.addAll(List.of("--set", "duration=8m", "--set", "warmup=3m"));
        }
        if (!Effort.THOROUGH && scenario.equals("failures.yaml")) {
            arguments.addAll(List.of("--set", "faults.from=5m"));
        }
        if (!Effort.THOROUGH && scenario.equals("pieces.yaml")) {
            arguments.addAll(List.of(
                    "--set",
                    "where=kbytes = 128 and servers = 70% and sending = serial",
                    "--set",
                    "applications.sources=1"));
        }
        if (!Effort.THOROUGH && scenario.equals("load.yaml")) {
            arguments.addAll(List.of("--set", "where=repair = false and mode = game and servers = 70% and rate < 1"));
        }
        if (!Effort.THOROUGH && scenario.equals("blocks-and-votes.yaml")) {
            arguments.addAll(List.of("--set", "where=rule = tree and sending = serial", "--set", "duration=100s"));
        }
        if (text.contains("\nmode: [protocol, live]")) {
            arguments.addAll(List.of("--set", "mode=protocol")); // this module has no nodes
        }
        if (text.contains("  bandwidth: {model: matrix")) {
            arguments.addAll(List.of("--set", "network={}"));
        } else if (text.contains("  latency: {model: matrix")) {
            Path matrix = new GeneratedDelays(40).write(folder.resolve("delays.csv"));
            arguments.addAll(List.of("--set", "network.latency.file=" + matrix));
        }
        if (text.contains("\nmode: [game, protocol, live]")) {
            // Real nodes are not on this module's class path.
            arguments.addAll(List.of("--set", "mode=game,protocol"));
        }
        List<String> checked = new ArrayList<>(List.of("validate", arguments.get(1)));
        checked.addAll(arguments.subList(arguments.indexOf("--set"), arguments.size()));
        Run.egoist(checked.toArray(new String[0])).expect(ExitCodes.OK);
        Run run = Run.egoist(arguments.toArray(new String[0]));
        // A scenario's assertions need not hold with only a dozen peers.
        assertTrue(run.code() == ExitCodes.OK || run.code() == SimExitCodes.FAILED, scenario + ": " + run.err());
        return out;
    }
}
