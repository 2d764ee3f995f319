package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.doctor.DegreeNotes;
import egoist.node.fleet.Invitation;
import egoist.node.fleet.LinkSetup;
import egoist.node.fleet.TokenLinks;
import egoist.node.http.About;
import egoist.node.http.AdminOperations;
import egoist.node.http.StatusServer;
import egoist.node.http.Token;
import egoist.node.identity.PolicyEntry;
import egoist.node.view.FakeNode;
import egoist.protocol.PeerRecipe;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Tests how commands pass on and show the policy, k, the metric and the protocol settings. */
@Timeout(600)
@Tag("slow")
class LinkSettingsTest extends InvitingMachines {
    private String links(String machine) {
        PeerRecipe recipe = config(machine).recipe();
        return (DegreeNotes.isBothWays(recipe) ? "both ways " : "one way ") + recipe.degree();
    }

    @Test
    void aNewOverlayUsesItsLinksBothWaysAndTellsThoseWhoJoin() {
        join("b", invite("a"));
        join("c", invite("b"), "--k=8");
        join("d", invite("c"), "--k=3");
        join("e", invite("a"), "--policy=best-response");
        assertEquals(
                List.of("both ways 6", "both ways 6", "both ways 8", "both ways 3", "one way 6"),
                Stream.of("a", "b", "c", "d", "e").map(this::links).toList());
        assertEquals("balanced-best-response", config("c").recipe().policy());
    }

    @ParameterizedTest
    @CsvSource({
        "metric: delay, balanced-best-response, 6",
        "k: 4, balanced-best-response, 4",
        "k: 3, best-response, 3",
        "metric: load, best-response, 5",
        "policy: k-closest, k-closest, 5",
        "policy: best-response-both-ways, best-response-both-ways, 6",
        "protocol.view: partial, bounded-best-response, 6"
    })
    void aHandWrittenFileAndAFounderGetTheSameLinks(String setting, String policy, int k) throws IOException {
        Files.createDirectories(directory.resolve("by-hand"));
        Files.writeString(file("by-hand"), setting + "\nsecurity.insecure: true\n");
        Files.createDirectories(directory.resolve("example"));
        Files.writeString(
                file("example"),
                Files.readString(Path.of("packaging/node.yaml")).replace("\nmetric: delay", "\n" + setting));
        invite("example", "--advertise=a.example");
        invite("flag", "--" + setting.replace(": ", "="));
        for (String machine : List.of("by-hand", "example", "flag")) {
            PeerRecipe recipe = config(machine).recipe();
            assertEquals(List.of(policy, k), List.of(recipe.policy(), recipe.degree()), machine);
        }
    }

    @Test
    void anOverlayWithOneWayLinksKeepsThemUntilEachMemberIsSwitched() throws IOException {
        join("b", invite("a", "--policy=best-response"));
        assertEquals("one way 5", links("b"));
        join("a", invite("a"), "--policy=" + DegreeNotes.BOTH_WAYS_POLICY, "--k=6");
        join("b", invite("a"));
        join("c", invite("a"));
        assertEquals(List.of("one way 5", "both ways 6"), List.of(links("b"), links("c")));
    }

    @Test
    void aMemberThatMovesToAnotherOverlayTakesItsLinks() {
        String bothWays = invite("a");
        String oneWay = invite("z", "--policy=best-response");
        join("b", bothWays);
        join("b", oneWay);
        assertEquals("one way 5", links("b"));
        join("b", bothWays);
        assertEquals("both ways 6", links("b"));
    }

    @Test
    void everyBuiltInPolicyTravelsWithAllItsOptions() {
        for (Registry.Entry<WiringPolicy> entry : WiringPolicies.registry().entries()) {
            String name = entry.name();
            String block = entry.parameters().stream()
                    .map(option -> "\n" + option.name() + ": " + option.defaultValue())
                    .collect(Collectors.joining("", "policy: " + name + " # pasted\nas: the best, so far", ""));
            join(name + "-b", invite(name, "--policy=" + block, "--k=8", "--protocol.epoch=2 min"));
            assertEquals(Optional.empty(), staleNote(name, name + "-b"));
            assertEquals(TokenLinks.of(config(name)), TokenLinks.of(config(name + "-b")));
            assertEquals(
                    entry.parameters().size(),
                    config(name + "-b").recipe().policyParameters().size(),
                    name);
        }
    }

    @Test
    void ownChoicesWinAndOnlyTheyMoveToAnotherOverlay() throws IOException {
        String token = invite(
                "a",
                "--policy={policy: epsilon-best-response, epsilon: .02}",
                "--metric=load",
                "--k=7",
                "--protocol.epoch=20s",
                "--protocol.ping=9s");
        String said = run("join", "b", token, "--k=4").err();
        assertTrue(said.contains("except for k: {policy: epsilon-best-response, epsilon: 0.02} on load, k 4"), said);
        assertTrue(said.contains("win over the inviter's 'k: 7'"), said);
        assertEquals("20s", config("b").recipe().protocol().get("epoch"));
        Files.writeString(file("b"), Files.readString(file("b")).replace("ping: 9s", "ping: 8s"));
        join("b", token);
        join("b", invite("z", "--policy=k-closest"));
        assertEquals(
                Map.of("policy.policy", "k-closest", "k", "4", "protocol.ping", "8s", "protocol.boot-delay", "300ms"),
                TokenLinks.of(config("b")).values());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "policy: k-closest",
                "policy: {policy: k-closest}",
                "policy:\n  policy: k-closest",
                "policy.policy: k-closest"
            })
    void aPolicyInTheFileWinsInEveryNotation(String policy) throws IOException {
        Files.createDirectories(directory.resolve("b"));
        Files.writeString(file("b"), policy + "\nprotocol:\n  epoch: 60s");
        join("b", invite("a", "--protocol.epoch=20s"));
        assertEquals(
                Map.of("policy.policy", "k-closest", "k", "6", "protocol.epoch", "60s", "protocol.boot-delay", "300ms"),
                TokenLinks.of(config("b")).values());
    }

    /** Returns the note on one machine's token in an overlay of other machines. */
    private Optional<String> staleNote(String inviter, String... machines) {
        ArrayNode members = JsonNodeFactory.instance.arrayNode();
        for (String machine : machines) {
            PeerRecipe recipe = config(machine).recipe();
            members.addObject()
                    .put("name", machine)
                    .put("state", "alive")
                    .put("k", recipe.degree())
                    .put("policyEntry", PolicyEntry.of(recipe).yaml());
        }
        return LinkSetup.staleNote(TokenLinks.of(config(inviter)), members);
    }

    @Test
    void aTokenIsOutOfDateIfNoMemberHasItsPolicyAndK() {
        String token = invite("a", "--policy={policy: cardano, in-links: 20.0, churn: .50, validation: 1 s}", "--k=4");
        join("same", token);
        join("more", token, "--k=6");
        join("other", token, "--policy=k-closest");
        assertEquals(Optional.empty(), staleNote("a", "more", "same"));
        assertEquals(Optional.empty(), staleNote("a", "a"));
        assertTrue(staleNote("a", "other", "more").orElseThrow().contains("other runs k-closest with k 4"));
    }

    @Test
    void theRingThatOnlyANodeKeepsIsStatedAndNoted() {
        String entry = "{policy: gossipsub, ring: true} on delay, k 4";
        CommandRun founded = run("invite", "a", "", "--policy=gossipsub", "--k=4");
        for (String said :
                List.of(founded.err(), run("join", "b", founded.out()).err())) {
            assertTrue(said.contains(entry) && said.contains("runs it without"), said);
        }
        String explicit = run("join", "c", founded.out(), "--policy={policy: gossipsub, ring: true}")
                .err();
        assertTrue(
                explicit.contains("as its inviter does: " + entry) && !explicit.contains("runs it without"), explicit);
        assertTrue(run("invite", "a", "").err().contains("the token passes on " + entry));
        CommandRun trial =
                CommandRun.with(Map.of(), "dev", "--for=1", "--api-port=0", "--nodes=5", "--k=4", "--policy=gossipsub");
        assertTrue(trial.err().contains("runs it without"), trial.err());
        assertRefused(run("invite", "a", "", "--k=6"), "Give it to 'join'");
    }

    private String tokenWith(Map<String, String> settings) {
        Invitation plain = Invitation.parse(invite("a"));
        return new Invitation(plain.overlay(), plain.addresses(), plain.secret(), new TokenLinks(true, settings))
                .token();
    }

    @Test
    void aTokenOfAnEarlierVersionGivesOnlyTheDirection() {
        assertTrue(run("join", "b", tokenWith(Map.of())).err().contains("does not name the inviter's policy"));
        assertEquals("both ways 6", links("b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mine.py", "Mine.java", "mine.jar", "./mine"})
    void aProgramIsNamedButNeverConfigured(String program) throws IOException {
        Files.createFile(Files.createDirectories(directory.resolve("b")).resolve(program));
        String said = run("join", "b", tokenWith(Map.of("policy.policy", program, "policy.near", "1", "k", "8")))
                .err();
        assertTrue(said.contains("set 'policy: {policy: " + program + ", near: 1}'"), said);
        assertTrue(said.contains("Until then it runs {policy: best-response, links: both-ways}"), said);
        assertFalse(Files.readString(file("b")).contains(program));
        assertEquals("both ways 8", links("b"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "journal",
                "messages.forwarding",
                "k",
                "metric",
                "policy",
                "policy.jars",
                "policy.ring",
                "protocol.epoch",
                "protocol.planted"
            })
    void aTokenSetsNothingButValidLinkSettings(String key) throws IOException {
        CommandRun run =
                run("join", "b", tokenWith(Map.of("policy.policy", "k-closest", key, "5\njournal: planted\u001b")));
        assertEquals(0, run.code(), run.err());
        assertFalse(Files.readString(file("b")).contains("planted"));
        assertFalse(run.err().contains("\u001b"));
    }

    @Test
    void anOptionOfTheSimulatorIsRefusedByName() {
        String policy = "--policy={policy: k-closest, as: near, budget-kbps: 2}";
        assertRefused(
                run("invite", "a", "", policy), "'budget-kbps' must be 0: only a node with 'protocol.view: partial'");
        assertRefused(CommandRun.with(Map.of(), "dev", "--for=1", "--api-port=0", policy), "'budget-kbps' must be 0");
    }

    @Test
    void theHelpGivesTheKThatAFounderGets() {
        invite("a");
        String help = CommandRun.with(Map.of(), "invite", "--help").out().replaceAll("\\s+", " ");
        assertTrue(help.contains(" (default: " + config("a").recipe().degree() + ")"), help);
    }

    @Test
    void theValuesOfThePackagesExampleAreNoChoice() throws IOException {
        Files.createDirectories(directory.resolve("a"));
        Files.copy(Path.of("packaging/node.yaml"), file("a"));
        invite("a", "--advertise=a.example");
        assertEquals("both ways 6", links("a"));
    }

    @Test
    void aFounderKeepsWhatItsOperatorHasWrittenIntoThePackagesExample() throws IOException {
        String example = Files.readString(Path.of("packaging/node.yaml"));
        Map<String, String> edited = Map.of(
                "a", example.replace("# k: 6", "k: 8"),
                "b", example.replace("# policy: balanced-best-response", "policy: best-response"));
        for (var machine : edited.entrySet()) {
            Files.createDirectories(directory.resolve(machine.getKey()));
            Files.writeString(file(machine.getKey()), machine.getValue());
            invite(machine.getKey(), "--advertise=a.example");
        }
        assertEquals(List.of("both ways 8", "one way 5"), List.of(links("a"), links("b")));
    }

    @Test
    void statusAndMembersShowWhoRunsWhat() throws IOException {
        About about = new About(
                "1.2.3",
                List::of,
                AdminOperations.NONE,
                PeerRecipe.bestResponse(2).config());
        Token token = Token.keptIn(directory.resolve("api.token"));
        try (StatusServer server = StatusServer.start(new Endpoint("127.0.0.1", 0), FakeNode.ring(6), about, token)) {
            Map<String, String> api = Map.of("EGOIST_API", "127.0.0.1:" + server.port());
            String status = CommandRun.with(api, "status").out();
            assertTrue(status.contains(", links one-way, every"), status);
            String table = CommandRun.with(api, "members").out().replaceAll(" +", " ");
            assertTrue(table.contains("6 delay both-ways {policy: bounded-best-response, redundancy: 0.05}\n"), table);
            assertTrue(table.contains("unknown unknown unknown unknown\n"), table);
        }
    }
}
