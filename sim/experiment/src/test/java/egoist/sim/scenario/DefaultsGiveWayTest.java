package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.config.Problem;
import egoist.sim.Effort;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that a study is never refused for a key that its author did not write. */
class DefaultsGiveWayTest {
    private static final Pattern QUOTED_SETTING = Pattern.compile("'(?:[a-z-]+\\.)*([a-z-]+): [^']+'");

    private final ScenarioReader reader = new ScenarioReader();

    private Checked<Sweep> read(String text) {
        return reader.readSweep(Path.of("s.yaml"), text, List.of(), Path.of("."));
    }

    private Checked<Sweep> study(String keys) {
        return read("{peers: 12, k: 4, policies: k-random, " + keys + "}");
    }

    @Test
    @Tag("slow")
    void noRefusalBlamesAKeyThatWasNotWritten() {
        int cases = Effort.cases(600, 12_000);
        int valid = 0;
        for (int seed = 0; seed < cases; seed++) {
            JsonNode scenario = JsonMapper.shared().valueToTree(SchemaScenarios.draw(seed));
            List<Problem> problems = read(scenario.toString()).problems();
            valid += problems.isEmpty() ? 1 : 0;
            for (Problem problem : problems) {
                String context = scenario + "\n" + problem.text();
                assertFalse(problem.origin().isDefault(), context);
                assertTrue(isWritten(scenario, problem.path()), context);
                String subject = problem.message().split(" cannot run |; ", 2)[0];
                QUOTED_SETTING
                        .matcher(subject)
                        .results()
                        .map(setting -> setting.group(1))
                        .forEach(key -> assertTrue(key.equals("rule") || scenario.findValue(key) != null, context));
            }
        }
        assertTrue(valid > cases / 2, valid + " valid scenarios");
    }

    /** A bare name stands for a map, and a single item for a list. */
    private static boolean isWritten(JsonNode scenario, String path) {
        JsonNode node = scenario;
        for (String key : path.replaceAll("\\[0]", "").split("\\.", -1)) {
            node = node.isString() ? node : node.path(key);
        }
        return !node.isMissingNode();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            messages: {rate: 1, forwarding: gossipsub}                                                | false | gossipsub
            mode: protocol, messages: {rate: 1, kbytes: 5000}                                         | false | tree
            mode: protocol, messages: {rate: 1, classes: {a: {}, b: {forwarding: turbine}}}           | false | tree
            mode: protocol, protocol: {view: partial}, messages: {rate: 1}                            | true  | gossip
            mode: protocol, protocol: {view: partial}, messages: {rate: 1, kbytes: 5000}              | false | gossip
            mode: protocol, messages: {rate: 1}, sweep: {protocol.view: [full, partial]}              | true  | gossip
            mode: protocol, messages: {rate: 1}, sweep: {messages.kbytes: [1, 5000]}                  | false | tree
            mode: protocol, messages: {rate: 1}, sweep: {messages.kbytes: [1, 5000]}, where: messages.kbytes<9 | true  | tree
            mode: game, protocol: {view: partial}, messages: {rate: 1, repair: false}                 | false | tree
            """)
    void allPointsGetTheSameFittedDefaults(String keys, boolean repair, String rule) {
        Checked<Sweep> sweep = study(keys);
        assertNotNull(sweep.value(), sweep.problems()::toString);
        for (Scenario point : sweep.value().scenarios().values()) {
            assertEquals(repair, point.messages().repair());
            assertEquals(rule, point.setting("messages.forwarding.rule"));
        }
        String notes = Unused.notes(sweep.value()).toString();
        assertEquals(!repair && !keys.contains("repair"), notes.contains("'messages.repair' is false"), notes);
        assertEquals(rule.equals("gossip"), notes.contains("is gossip by default"), notes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mode: protocol, messages: {rate: 1, forwarding: gossipsub, repair: true}
            mode: protocol, messages: {rate: 1, forwarding: gossipsub}, sweep: {messages.repair: [true, false]}
            mode: live, messages: {rate: 1, forwarding: gossipsub}
            mode: protocol, protocol: {view: partial}, messages: {rate: 1, forwarding: tree}
            """)
    void aGivenSettingNeverChanges(String keys) {
        assertEquals(
                List.of("messages.forwarding.rule"),
                study(keys).problems().stream().map(Problem::path).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            network: {jitter: {model: heavy-tailed, p99: 5}}     | 'network.jitter.p99: 5' means 500%; write 5% or 500%
            mode: protocol, network: {loss: 1}                   | 'network.loss: 1' means 100%; write 1% or 100%
            misbehaviour: {share: 1, cost-factor: 2}             | 'misbehaviour.share: 1' means 100%; write 1% or 100%
            sweep: {network.loss: [0, 1]}                        | 'network.loss: 1' means 100%; write 1% or 100%
            assert: unreachable-share.k-random < 5               | 'unreachable-share.k-random < 5' cannot fail
            network: {jitter: {model: heavy-tailed, p99: 500%}}  |
            groups: {a: {count: 2, policy: {policy: epsilon-best-response, epsilon: 1}}} | 'groups.a.policy.epsilon: 1' means 100%; write 1% or 100%
            network: {jitter: {model: heavy-tailed, p99: 0.5}}   |
            assert: unreachable-share.k-random * 100 < 5         |
            """)
    void aShareThatMayMeanPerCentIsRefused(String keys, String expected) {
        List<String> errors = study(keys).problems().stream()
                .map(problem -> problem.message().replaceFirst(", because.*", ""))
                .toList();
        assertEquals(expected == null ? List.of() : List.of(expected), errors);
    }

    @Test
    void aShareAboveItsRangeIsOfferedAsAPercentage() {
        assertEquals(
                List.of("for per cent, write 5%"),
                study("network: {loss: 5}").problems().get(0).help());
    }
}
