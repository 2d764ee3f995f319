package egoist.sim.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.policy.WiringPolicies;
import egoist.sim.Modules;
import egoist.sim.scenario.ScenarioRegistries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A policy is described by its class, its registry entry and its profile, and nowhere else. */
class PolicyProfileTest {
    private static final Set<String> NAMES =
            ScenarioRegistries.standard().policies().names();

    /** The files that may contain the names of some policies without testing for them, each with a pattern. */
    private static final Map<String, String> OTHER_USES = Map.of(
            "PeerRecipe.java", "best-response", // the default of a peer
            "LinkDefaults.java", "(balanced-)?best-response", // the defaults of a node
            "PartialViewSettings.java", "bounded-best-response", // the default of a node with a partial view
            "StudyPolicies.java", ".*", // a declaration for nodes, which have no profiles
            "DataCommand.java", "wirings", // the policy whose reader shows a file of links
            "EngineAnswers.java", "best-response", // a query that scripts can send
            "Nearest.java", "k-closest|k-random|best-response-one-swap", // suggestions
            "GameConfig.java", "sampled-best-response"); // the policy that 'start: sampled' selects

    private static final Pattern LITERAL = Pattern.compile("(\\.add\\(\\s*|profile\\(\\s*)?[\"']([a-z-]+)[\"']");
    private static final Pattern ABOUT_POLICIES = Pattern.compile("(?i)policy|policies|(choice|selection).*name");

    @Test
    void everyPolicyHasOneProfileAndEveryProfileAPolicy() {
        Set<String> unlisted = new HashSet<>(NAMES);
        Stream.concat(EgoistProfiles.all().stream(), PublishedProfiles.all().stream())
                .map(profile -> profile.build().name())
                .forEach(name -> assertTrue(unlisted.remove(name), name + " is listed twice, or not registered"));
        unlisted.forEach(name -> assertTrue(PolicyProfile.of(name).isPresent(), name + " needs a profile"));
    }

    @Test
    void aProfileThatIsNotListedFollowsFromTheDeclaredInputs() {
        Map.of("k-random", Knowledge.MEMBERS, "k-closest", Knowledge.OWN_COSTS, "best-response", Knowledge.LINK_STATE)
                .forEach((name, knows) -> {
                    PolicyProfile derived =
                            PolicyProfile.derived(WiringPolicies.registry().get(name));
                    assertEquals(knows, derived.knows(), name);
                    assertEquals(PolicyProfile.NO_STYLE, derived.style());
                });
    }

    @Test
    void noCodeTestsAPolicysName() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : Modules.mainFiles("protocol", "sim", "node")) {
            if (file.toString().matches(".*\\.(java|js)")) {
                found.addAll(names(file.getFileName().toString(), Files.readString(file)));
            }
        }
        assertEquals(List.of(), found, "declare a trait in the policy's profile instead");
    }

    @Test
    void theSearchFindsTestsButNotDeclarations() {
        assertEquals(List.of("A: mercury", "A: x-bot", "A: full-mesh"), names("A", """
                    hasPolicy("mercury"); case "x-bot" ->
                    row.of === 'full-mesh'
                    registry.add(
                        "k-random", "text"); profile("t-man");
                    route.equals("direct")
                    """));
    }

    /** Returns the names of policies in a source text. A single word counts only on a line about policies. */
    private static List<String> names(String file, String source) {
        List<String> found = new ArrayList<>();
        Matcher literal = LITERAL.matcher(source);
        while (literal.find()) {
            String name = literal.group(2);
            if (literal.group(1) == null && NAMES.contains(name) && !name.matches(OTHER_USES.getOrDefault(file, ""))) {
                String line = source.substring(
                        source.lastIndexOf('\n', literal.start()) + 1, source.indexOf('\n', literal.end()));
                boolean inMessage = line.matches(".*\"[^\"]*'" + name + "'.*")
                        || line.strip().matches("(//|/?\\*).*");
                if (!inMessage
                        && (name.contains("-") || ABOUT_POLICIES.matcher(line).find())) {
                    found.add(file + ": " + name);
                }
            }
        }
        return found;
    }
}
