package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.UserError;
import egoist.config.InvalidConfigException;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.fleet.DeploymentPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The setting {@code protocol.view}: its defaults, what it rules out, and how it reaches new members. */
class ViewSettingTest extends InvitingMachines {
    private Path partial(String more) throws IOException {
        return Files.writeString(directory.resolve("partial.yaml"), "protocol: {view: partial}\n" + more + "\n");
    }

    @Test
    void aTokenCarriesTheViewWithDefaultsThatSuitIt() {
        join("b", invite("a", "--name=a", "--view=partial"), "--name=b");
        for (NodeConfig config : List.of(config("a"), config("b"))) {
            assertTrue(config.recipe().hasPartialView());
            assertEquals("bounded-best-response", config.recipe().policy());
            assertEquals(6, config.recipe().degree());
            assertFalse(config.messages().forwarding().needsOverlay());
        }
        assertRefused(run("invite", "a", "", "--view=full"), "applies only when creating an overlay");
    }

    @ParameterizedTest
    @CsvSource({"partial, full", "full, partial"})
    void joinRefusesTheOtherViewBeforeItRedeemsTheToken(String overlays, String other) {
        String token = invite("a", "--name=a", "--for=b", "--view=" + overlays);
        assertRefused(run("join", "b", token, "--view=" + other), "the token's overlay has " + overlays + " views");
        assertFalse(Files.exists(file("b")));
    }

    @Test
    void theDefaultViewIsFull() {
        join("b", invite("a", "--name=a"), "--name=b");
        assertFalse(config("b").recipe().hasPartialView());
        assertTrue(config("b").messages().forwarding().needsOverlay());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "messages: {forwarding: tree}|use 'gossip' or 'flood'",
                "forward: 2222 -> nas:22 overlay|name a relay with 'via'",
                "links: {exclude: nas}|a policy of your own",
                "journal: node.journal|'egoist sim record'",
                "policy: balanced-best-response|choose bounded-best-response",
                "metric: bandwidth|measures only delays"
            })
    void whatNeedsAFullViewIsRefusedWithAnAlternative(String setting, String expected) throws IOException {
        String text = InvalidConfigException.text(
                new NodeConfigReader(Map.of()).read(partial(setting), List.of()).problems());
        assertTrue(text.replaceAll("\\s+", " ").contains(expected), text);
    }

    @Test
    void aCommandThatStartsNoProgramsAcceptsTheUsersOwn() throws IOException {
        Files.writeString(directory.resolve("mine.py"), "");
        NodeConfig config = NodeConfigReader.withoutPrograms(Map.of())
                .read(partial("policy: mine.py\nmessages: {forwarding: mine.py}"), List.of())
                .orThrow();
        assertTrue(config.recipe().hasPartialView());
    }

    @Test
    void aCommandFindsTheViewInAFileWithErrors() throws IOException {
        NodeConfig config = NodeConfigReader.withoutPrograms(Map.of())
                .readEssential(partial("name: a\npolicy: [broken"), List.of())
                .orThrow();
        assertTrue(config.recipe().hasPartialView());
    }

    @Test
    void aDeploymentMustSuitTheOverlaysView() {
        Map<String, String> budget = Map.of("policy", "{policy: bounded-best-response, budget-kbps: 2}", "k", "6");
        Map<String, String> allLinks = Map.of("policy", "best-response", "k", "6");
        JsonNode partial = JsonMapper.shared().readTree("{\"view\": \"partial\"}");
        JsonNode full = JsonMapper.shared().readTree("{}");
        DeploymentPlan.check(budget);
        assertTrue(new DeploymentPlan(budget, null, partial).recipe().hasPartialView());
        assertThrows(UserError.class, () -> new DeploymentPlan(budget, null, full));
        assertThrows(UserError.class, () -> new DeploymentPlan(allLinks, null, partial));
    }
}
