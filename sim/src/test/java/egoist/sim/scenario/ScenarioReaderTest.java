package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.config.Selection;
import egoist.config.Setting;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.FullMesh;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.preference.Preference;
import egoist.sim.Shipped;
import egoist.sim.report.NumberText;
import egoist.sim.sweep.Point;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioReaderTest {
    private static final String SMALL = """
            peers: 20
            k: 2
            policies: [k-random]
            """;

    @TempDir
    private Path directory;

    private Checked<Scenario> read(String text, String... overrides) throws IOException {
        return Scenarios.read(
                new ScenarioReader(), Files.writeString(directory.resolve("small.yaml"), text), List.of(overrides));
    }

    private List<String> codes(String text, String... overrides) throws IOException {
        return read(text, overrides).problems().stream()
                .map(problem -> problem.code().id())
                .toList();
    }

    private static String setting(Scenario scenario, String path) {
        return scenario.settings().stream()
                .filter(setting -> setting.path().equals(path))
                .map(setting -> String.valueOf(setting.value()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theSmallestScenarioIsCompletedByDefaults() throws IOException {
        Scenario scenario = read(SMALL).orThrow();
        assertEquals("small", scenario.name());
        assertFalse(scenario.simulated());
        assertEquals(List.of(20), scenario.peers());
        assertEquals(
                List.of(new Selection("delay", "delay", Map.of())),
                scenario.metrics().stream().map(Scenario.Chosen::selection).toList());
        assertEquals(10, scenario.seeds());
        assertEquals(Preference.UNIFORM, scenario.preference());
        assertEquals(3_600_000_000L, scenario.timing().durationMicros());
        assertEquals(35_000_000L, scenario.protocol().micros("ping"));
        assertEquals("none", setting(scenario, "churn.model"));
        assertEquals(SMALL, scenario.text());
    }

    @Test
    void windowsMaySaveItAsUtf16() throws IOException {
        Path file = Files.writeString(directory.resolve("small.yaml"), "\ufeff" + SMALL, StandardCharsets.UTF_16LE);
        assertEquals(
                SMALL,
                Scenarios.read(new ScenarioReader(), file, List.of()).orThrow().text());
    }

    @Test
    void readsGridsPoliciesAndModels() throws IOException {
        Scenario scenario = read("""
                        name: grid
                        mode: protocol
                        peers: 20..60 step 20
                        k: [2, 5]
                        metric: [delay, load]
                        policies:
                          - best-response
                          - {policy: epsilon-best-response, epsilon: 0.1, as: "BR(0.1)"}
                        network: {latency: {model: euclidean, side: 5ms}, loss: 0.01}
                        churn: {model: pareto, session: 10m}
                        """, "seeds=3", "policies[1].epsilon=0.2", "churn.absence=1m")
                .orThrow();
        assertEquals(List.of(20, 40, 60), scenario.peers());
        assertEquals(List.of(2, 5), scenario.degrees());
        assertEquals(
                new Selection("epsilon-best-response", "BR(0.1)", Map.of("epsilon", 0.2)),
                scenario.policies().get(1).selection());
        assertEquals(3, scenario.seeds());
        assertEquals(0.01, scenario.network().lossProbability());
        assertEquals("10m 1m", setting(scenario, "churn.session") + " " + setting(scenario, "churn.absence"));
        assertEquals(
                List.of("seeds", "policies[1].epsilon", "churn.absence"),
                scenario.settings().stream()
                        .filter(setting -> setting.origin().text().equals("--set"))
                        .map(Setting::path)
                        .toList());
    }

    @Test
    void everyShippedScenarioIsValid() throws IOException {
        List<Path> files = Shipped.files();
        assertTrue(files.size() >= 60, files.toString());
        Path matrix = Files.writeString(
                directory.resolve("matrix.csv"),
                IntStream.range(0, 60)
                        .mapToObj(row -> IntStream.range(0, 60)
                                .mapToObj(column -> row == column ? "0" : "10")
                                .collect(Collectors.joining(",")))
                        .collect(Collectors.joining("\n")));
        for (Path file : files) {
            // A file in place of each data set keeps the test from downloading.
            String text = Files.readString(file);
            List<String> overrides = Stream.of("latency", "bandwidth")
                    .filter(key -> text.contains("  " + key + ": {model: matrix"))
                    .map(key -> "network." + key + ".file=" + matrix)
                    .toList();
            assertEquals(
                    List.of(),
                    Scenarios.read(new ScenarioReader(), file, overrides).problems(),
                    file.toString());
        }
    }

    @Test
    void fullMeshMayHaveAnyDegree() throws IOException {
        assertEquals(List.of(), codes(SMALL, "policies=full-mesh", "k=25"));
        assertEquals(List.of("E101"), codes(SMALL, "policies=[full-mesh, k-random]", "k=25"));
    }

    @Test
    void timesAreCheckedOnlyInModeProtocol() throws IOException {
        assertEquals(List.of(), codes(SMALL, "duration=5m", "warmup=5m", "mode=game"));
        assertEquals(List.of("E104"), codes(SMALL, "duration=5m", "warmup=5m", "mode=protocol"));
        assertEquals(List.of("E104"), codes(SMALL, "sample=61m", "duration=1h", "mode=protocol"));
    }

    @Test
    void settingsOfTheOtherModeAreReported() throws IOException {
        assertEquals(List.of(), unused("k=2"));
        assertEquals(List.of(), unused("duration=1h"));
        assertEquals(
                List.of("mode game does not use protocol.ping (--set), duration (--set)"),
                unused("protocol.ping=5s", "duration=2h", "mode=game"));
        assertEquals(List.of(), unused("protocol.ping=5s", "duration=2h", "mode=protocol"));
        assertEquals(
                List.of("mode protocol does not use game.epochs (--set)"), unused("game.epochs=5", "mode=protocol"));
    }

    @Test
    void messagesWithoutARateAreReported() throws IOException {
        assertEquals(
                List.of("a run without messages does not use messages.kbytes (--set); set 'messages.rate'"),
                unused("mode=protocol", "messages.kbytes=10"));
    }

    private List<String> unused(String... overrides) throws IOException {
        Path file = Files.writeString(directory.resolve("x.yaml"), SMALL);
        Scenario scenario =
                Scenarios.read(new ScenarioReader(), file, List.of(overrides)).orThrow();
        return Unused.notes(new Sweep(scenario, Map.of(Point.NONE, scenario)));
    }

    @Test
    void theOptimumIsRefusedWhenTooSlow() throws IOException {
        assertEquals(List.of(), codes(SMALL, "policies=[best-response, optimal]", "peers=12", "k=3"));
        assertEquals(List.of("E120"), codes(SMALL, "policies=[best-response, optimal]", "peers=[12, 60]", "k=[2, 10]"));
    }

    @Test
    void aNewPolicyIsKnownEverywhereAtOnce() throws IOException {
        ScenarioRegistries standard = ScenarioRegistries.standard();
        Registry<WiringPolicy> policies =
                new Registry<WiringPolicy>("policy").add("brand-new", "a policy", List.of(), p -> new FullMesh());
        ScenarioReader reader = new ScenarioReader(new ScenarioRegistries(
                policies,
                standard.metrics(),
                standard.preferences(),
                standard.latencies(),
                standard.jitters(),
                standard.loads(),
                standard.bandwidths(),
                standard.churns(),
                standard.faults(),
                standard.applications()));
        Path file = Files.writeString(directory.resolve("x.yaml"), SMALL);
        assertEquals(
                "brand-new",
                Scenarios.read(reader, file, List.of("policies=brand-new"))
                        .orThrow()
                        .policies()
                        .get(0)
                        .name());
        Problem problem = Scenarios.read(reader, file, List.of("policies=brandnew"))
                .problems()
                .get(0);
        assertEquals(List.of("did you mean 'brand-new'?"), problem.help());
    }

    @ParameterizedTest
    @CsvSource({
        "peers, nodes, 'peers'",
        "k:, degree:, 'k'",
        "policies, polices, 'policies'",
        "k-random, nearest, 'k-closest'",
        "seeds, runs, 'seeds'",
        "seeds, rounds, 'epochs'"
    })
    void oneMistakeGivesOneErrorWithOneSuggestion(String right, String wrong, String meant) throws IOException {
        List<Problem> problems =
                read((SMALL + "seeds: 2\n").replace(right, wrong)).problems();
        assertEquals(1, problems.size(), problems::toString);
        assertEquals(1, problems.get(0).help().size(), problems::toString);
        assertTrue(problems.get(0).help().get(0).contains("'" + meant + "'"));
    }

    @Test
    void swappedCharactersInAnyKeyGiveOneError() throws IOException {
        String text = "{peers: 20, k: 2, policies: [{policy: best-response, as: mine}],"
                + " mode: protocol, duration: 5m, warmup: 1m, network: {latency: {model: euclidean}},"
                + " protocol: {ping: 500ms, ping-timeout: 400ms}, messages: {rate: 1},"
                + " game: {epochs: 50, measure-epochs: 45}, groups: {slow: {count: 2}},"
                + " metric: delay, sweep: {network.loss: [0, 0.1]}}";
        read(text).orThrow();
        for (MatchResult key : Pattern.compile("(?<=[ {])(?!slow)([a-z])([a-z])(?=[a-z-]+:)")
                .matcher(text)
                .results()
                .toList()) {
            String wrong = text.substring(0, key.start()) + key.group(2) + key.group(1) + text.substring(key.end());
            assertEquals(1, codes(wrong).size(), wrong);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "duration=10m, warmup, 5m",
        "duration=11m, warmup, 10m",
        "duration=1m, sample, 6s",
        "warmup=2h, duration, 3h",
        "warmup=59m, duration, 1h",
        "protocol.ping=2s, protocol.ping-timeout, 2s",
        "protocol.ping=500ms, protocol.ping-timeout, 500ms",
        "'policies={policy: scramble, close: 0.8}', policies[0].random, 0.1",
        "'policies=[k-random, {policy: scramble, random: 90%}]', policies[1].close, 0.05",
        "'policies={policy: scramble, close: 0.67}', policies[0].random, 0.33",
        "'policies={policy: topology-biased-best-response, sample: 200}', policies[0].drawn, 1000",
        "'policies={policy: topology-biased-best-response, sample: 100}', policies[0].drawn, 100",
        "'policies={policy: topology-biased-best-response, drawn: 10}', policies[0].sample, 2",
        "'network.jitter={model: heavy-tailed, p99: 0.001}', network.jitter.median, 0.001",
        "protocol.ping=0s, protocol.ping-timeout, 3s",
        "protocol.ping-timeout=1m, protocol.ping, 1m",
        "speed-up=20, protocol.ping-timeout, 1750ms",
        "protocol.expiry=1m, protocol.refresh, 20s",
        "protocol.refresh=1h, protocol.expiry, 3h",
        "game.warmup-epochs=40, game.epochs, 80",
        "game.measure-epochs=40, game.epochs, 40",
        "'faults={fault: loss, from: 2h}', duration, 3h"
    })
    void aDefaultChangesOnlyIfItConflicts(String given, String key, String value) throws IOException {
        assertEquals(value, setting(read(SMALL, "mode=protocol", given).orThrow(), key));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mode: protocol",
                "mode: protocol\nmessages: {rate: 1}",
                "messages: {rate: 1, repair: false}",
                "mode: protocol\nworkload: flood"
            })
    void noSingleTimeConflictsWithDefaultsAndValidDefaultsStay(String mode) throws IOException {
        Scenario usual = read(SMALL + mode).orThrow();
        List<String> keys = List.of(
                "duration",
                "warmup",
                "sample",
                "messages.from",
                "messages.deadline",
                "protocol.ping",
                "protocol.ping-timeout",
                "protocol.expiry",
                "protocol.refresh");
        for (String key : keys) {
            for (String time : List.of("7s", "630s", "30m", key.endsWith("deadline") ? "1m" : "1h")) {
                String given = key + "=" + time;
                Scenario fitted = read(SMALL + mode, given).orThrow();
                assertEquals(time, setting(fitted, key));
                String[] explicit = keys.stream()
                        .map(each -> each.equals(key) ? given : each + "=" + setting(usual, each))
                        .toArray(String[]::new);
                Scenario unfitted = read(SMALL + mode, explicit).value();
                if (unfitted != null) {
                    keys.forEach(each -> assertEquals(setting(unfitted, each), setting(fitted, each), given));
                }
            }
        }
    }

    @Test
    void givenParametersThatConflictAreRefused() throws IOException {
        assertEquals(List.of("E021"), codes(SMALL, "policies={policy: scramble, close: 0.8, random: 0.33}"));
        assertEquals(List.of("E021"), codes(SMALL, "network.jitter={model: heavy-tailed, median: 0.1, p99: 0.05}"));
    }

    @Test
    @Tag("slow")
    void noSingleParameterConflictsWithTheDefaultsOfItsEntry() throws IOException {
        ScenarioRegistries all = ScenarioRegistries.standard();
        Map<String, Registry<?>> places = Map.of(
                "policies={policy: ", all.policies(),
                "preferences={model: ", all.preferences(),
                "network.latency={model: ", all.latencies(),
                "network.jitter={model: ", all.jitters(),
                "network.load={model: ", all.loads(),
                "network.bandwidth={model: ", all.bandwidths(),
                "churn={model: ", all.churns(),
                "faults={fault: ", all.faults(),
                "applications={application: ", all.applications(),
                "messages.forwarding={rule: ", ForwardingRules.withPieceRules());
        List<String> conflicts = new ArrayList<>();
        for (Map.Entry<String, Registry<?>> place : places.entrySet()) {
            for (Registry.Entry<?> entry : place.getValue().entries()) {
                for (Map<String, String> given : refusedBounds(entry)) {
                    String setting = place.getKey() + entry.name() + ", "
                            + given.toString().substring(1).replace("=", ": ");
                    // The bound of a share is written here as a bare number, which conflicts with nothing.
                    read(SMALL, setting).problems().stream()
                            .filter(problem ->
                                    !(BareShares.KEYS.matcher(problem.path()).matches()
                                            && problem.code().equals(ConfigCodes.NOT_ALLOWED)))
                            .forEach(problem -> conflicts.add(setting + " " + problem.message()));
                }
            }
        }
        assertEquals(List.of(), conflicts);
    }

    /** Returns the least and greatest values that the factory refuses, although it accepts its defaults. */
    private static List<Map<String, String>> refusedBounds(Registry.Entry<?> entry) {
        if (refuses(entry, Map.of())) {
            return List.of();
        }
        return entry.parameters().stream()
                .flatMap(parameter -> Stream.of(parameter.min(), parameter.max())
                        .map(bound -> switch (parameter.kind()) {
                            case INTEGER -> Map.of(parameter.name(), Long.toString(bound.longValue()));
                            case NUMBER -> Map.of(parameter.name(), NumberText.text(bound));
                            case DURATION -> Map.of(parameter.name(), Durations.text(bound.longValue()));
                            default -> Map.<String, String>of();
                        }))
                .filter(given -> refuses(entry, given))
                .toList();
    }

    private static boolean refuses(Registry.Entry<?> entry, Map<String, String> given) {
        try {
            entry.create(given);
            return false;
        } catch (IllegalArgumentException e) {
            return true;
        }
    }

    @Test
    void aBugInAModelIsNotReportedAsTheUsersMistake() throws IOException {
        assertEquals(
                "no such peer",
                readWithFailingPreference(new RefusalException("no such peer"))
                        .problems()
                        .get(0)
                        .message());
        assertThrows(NumberFormatException.class, () -> readWithFailingPreference(new NumberFormatException()));
    }

    private Checked<Scenario> readWithFailingPreference(RuntimeException failure) throws IOException {
        ScenarioRegistries standard = ScenarioRegistries.standard();
        Registry<Preference> preferences = new Registry<Preference>("preference model")
                .add("failing", "fails", List.of(), values -> (peer, members, count) -> {
                    throw failure;
                });
        return Scenarios.read(
                new ScenarioReader(new ScenarioRegistries(
                        standard.policies(),
                        standard.metrics(),
                        preferences,
                        standard.latencies(),
                        standard.jitters(),
                        standard.loads(),
                        standard.bandwidths(),
                        standard.churns(),
                        standard.faults(),
                        standard.applications())),
                Files.writeString(directory.resolve("x.yaml"), SMALL),
                List.of("preferences=failing"));
    }
}
