package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Format;
import egoist.config.Problem;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Percentages;
import egoist.sim.scenario.EverySettingTest.Leaf;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tries on every key what users write before they have read the manual. */
@Tag("slow")
class NewcomersGuessesTest {
    private static final List<Leaf> LEAVES = EverySettingTest.leaves();
    private static final ScenarioReader READER = new ScenarioReader();

    private Path file;

    @BeforeEach
    void writeScenario(@TempDir Path folder) throws IOException {
        file = Files.writeString(
                folder.resolve("s.yaml"), "{peers: 8, k: 4, seeds: 1, policies: k-random, network.latency: euclidean}");
    }

    private List<Problem> problems(List<String> context, String... settings) {
        return Scenarios.read(
                        READER,
                        file,
                        Stream.concat(context.stream(), Stream.of(settings)).toList())
                .problems();
    }

    @ParameterizedTest
    @CsvSource({"20 min, 20m", "20min, 20m", "5 ms, 5ms", "30 seconds, 30s", "1.5 hours, 90m", "1 day, 1d"})
    void aUnitMayBeAWordOrFollowASpace(String guess, String usual) {
        assertEquals(Durations.micros(usual), Durations.micros(guess));
        assertEquals(List.of(), problems(List.of("mode=protocol"), "join-over=" + guess));
    }

    @ParameterizedTest
    @CsvSource({"4 Min, 4 min", "30S, 30s", "500MS, 500ms", "0.1 HOURS, 0.1 hours"})
    void aUnitMayHaveAnyLetterCase(String guess, String usual) {
        assertEquals(
                usual,
                Scenarios.read(READER, file, List.of("mode=protocol", "join-over=" + guess))
                        .orThrow()
                        .setting("join-over"));
    }

    @Test
    void aCapitalMIsNotTakenForMinutes() {
        assertEquals(1, problems(List.of("mode=protocol"), "join-over=4M").size());
    }

    @ParameterizedTest
    @CsvSource({"0.3, : 30%, 30%", "0.125, : 12.5%, 12.5%", "8, write '8 peers', 8 peers"})
    void aNumberOfPeersInAFaultLeadsToAShareOrACount(String guess, String advice, String corrected) {
        String fault = "faults={fault: crash, from: 3m, peers: ";
        Problem problem =
                problems(List.of("mode=protocol"), fault + guess + "}").get(0);
        assertTrue(problem.help().get(0).endsWith(advice), problem.text());
        assertEquals(List.of(), problems(List.of("mode=protocol"), fault + corrected + "}"));
    }

    @Test
    void aFaultOnAFractionOfThePeersLeadsToAPercentage() {
        Problem problem = problems(List.of("mode=protocol"), "faults={fault: crash, peers: '0.3', from: 3m}")
                .get(0);
        assertTrue(problem.help().get(0).contains("30%"), problem.text());
    }

    @Test
    void everyShareTakesAPercentage() {
        for (Leaf leaf : LEAVES) {
            Parameter key = leaf.parameter();
            boolean share = key.max() <= 1 || key.description().matches("(share|probability) .*|.*relative to.*");
            if (key.kind() == Parameter.Kind.NUMBER && share) {
                assertEquals(0.07, new Parameters(List.of(key), Map.of(key.name(), "7%")).number(key.name()));
                assertEquals(
                        problems(leaf.selection(), leaf.path() + "=0.07").size(),
                        problems(leaf.selection(), leaf.path() + "=7%").size(),
                        leaf.id());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "policy, policies",
        "n, peers",
        "peer, peers",
        "nodes, peers",
        "links, k",
        "group, groups",
        "application, applications",
        "measure, measures",
        "fault, faults",
        "class, classes",
        "time_s, duration",
        "epoch, epoch",
        "rule, forwarding",
        "warm-up, warmup",
        "localSearch, policies",
        "rewiring-period, epoch",
        "protocol.REWIRING_PERIOD, epoch",
        "ping-period, ping",
        "protocol.pingPeriod, ping",
        "protocol.REMOVE_PERIOD, remove",
        "protocol.PING_RESULTS, smoothing",
        "protocol.propagateUpdates, flooding",
        "ERASE_HASH, refresh",
        "BOOT_DELAY, boot-delay",
        "HUGE_DELAY, penalty"
    })
    void aNameFromTablesAndFiltersLeadsToItsKey(String name, String key) {
        Problem problem = problems(List.of(), name + "=1").get(0);
        assertTrue(problem.help().get(0).contains("'" + key + "'"), problem.text());
        assertTrue(problem.help().stream().noneMatch(line -> line.contains("groups.NAME")), problem.text());
    }

    @ParameterizedTest
    @CsvSource({"local-search", "localSearch", "LOCAL_SEARCH"})
    void theOriginalClientsPolicyLeadsToItsName(String name) {
        assertEquals(
                List.of("did you mean 'best-response-one-swap'?"),
                problems(List.of(), "policies=" + name).get(0).help());
    }

    @ParameterizedTest
    @CsvSource({"protocol.boot-delay=500, 500ms", "protocol.ping=35, 35s"})
    void aTimerOfTheOriginalClientGetsItsUnitInTheExample(String setting, String example) {
        Problem problem = problems(List.of(), setting).get(0);
        assertTrue(problem.help().get(0).endsWith("as in " + example), problem.text());
    }

    @Test
    void everyKeyIsFoundByItsPathAndByItsName() {
        Format format = ScenarioFormat.of(ScenarioRegistries.standard());
        for (Leaf leaf : LEAVES) {
            if (leaf.selection().isEmpty() && !leaf.path().matches(".*(\\.g\\.|\\[).*")) {
                String name = leaf.parameter().name();
                assertEquals(Optional.of(leaf.path()), format.keyFor(leaf.path()));
                assertTrue(format.keyFor(name).orElseThrow().endsWith(name), leaf.id());
            }
        }
    }

    /** A value within its range can be wrong only together with another setting, which here has its default. */
    @Test
    @Tag("long")
    void anErrorThatADefaultCausesNamesItsKey() {
        List<String> unnamed = new ArrayList<>();
        int errors = 0;
        for (Leaf leaf : LEAVES) {
            List<String> context = new ArrayList<>(leaf.selection());
            context.add(leaf.path().startsWith("game.") ? "mode=game" : "mode=protocol");
            if (leaf.path().matches("messages.*|duration|warmup")) {
                context.add("messages.rate=1");
            }
            if (leaf.path().startsWith("groups.") && !leaf.path().endsWith(".share")) {
                context.add("groups.g.share=0.5");
            }
            // These sizes can contradict only 'peers' and 'k', which the scenario gives.
            if (leaf.path().matches("peers|k|seeds|groups.g.(k|count)")
                    || !problems(context).isEmpty()) {
                continue;
            }
            for (String number : extremes(leaf.parameter())) {
                boolean share = leaf.parameter().allowed().contains(Parameter.PERCENT);
                String value = share ? Percentages.text(Double.parseDouble(number)) : number;
                for (Problem problem : problems(context, leaf.path() + "=" + value)) {
                    errors++;
                    if (!namesAnotherKey(problem, leaf)) {
                        unnamed.add(leaf.id() + "=" + value + ": " + problem.message());
                    }
                }
            }
        }
        assertEquals("", String.join("\n", unnamed));
        assertTrue(errors > 20, errors + " errors");
    }

    private static boolean namesAnotherKey(Problem problem, Leaf changed) {
        String text = problem.message() + problem.help();
        return LEAVES.stream()
                .filter(other ->
                        !other.parameter().name().equals(changed.parameter().name()))
                .anyMatch(other ->
                        text.contains("'" + other.parameter().name() + "'") || text.contains("'" + other.path()));
    }

    private static List<String> extremes(Parameter key) {
        Stream<Double> ends = Stream.of(key.min(), key.max());
        return switch (key.kind()) {
            case INTEGER, NUMBER ->
                ends.map(end -> BigDecimal.valueOf(end).stripTrailingZeros().toPlainString())
                        .toList();
            case DURATION -> ends.map(end -> Durations.text(end.longValue())).toList();
            case CHOICE -> key.allowed();
            case FLAG -> List.of("true", "false");
            default -> List.of();
        };
    }
}
