package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Shipped;
import egoist.sim.result.NoteKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the README's quick claims. Its examples take too long for this suite, so {@code .ci/guides.py} runs them. */
class ReadmeTest {
    private static final Pattern FIGURE = Pattern.compile("!\\[[^]]+]\\(([^)]+)\\)");

    @TempDir
    private Path folder;

    @Test
    void theEntryForJGraphTTiesWithTheDefaultSearch() throws IOException {
        ManualPage readme = ManualPage.read("README.md");
        Matcher entry = Pattern.compile("`\\{(policy: [^}]+)}`").matcher(readme.text());
        assertTrue(entry.find());
        Path scenario =
                Files.writeString(folder.resolve("study.yaml"), "peers: 12\nk: 6\nseeds: 3\ncompare: {by: cost}\n");
        String policies = "policies=[best-response, {" + entry.group(1) + ", as: plain}]";
        String out = folder.resolve("results").toString();
        Run run = Run.egoist("run", scenario.toString(), "--set", policies, "--out", out)
                .expect(0);
        assertTrue(run.out().contains("best-response and plain are tied"), run.out());
    }

    /** The README promises that a simulation repeats exactly. */
    @Test
    @Tag("slow")
    void theQuickstartPrintsTheSameTableEverywhere() {
        Run run = Run.inTerminal(80, "run", "../scenarios/quickstart.yaml", "--quiet", "--out", folder.toString());

        assertTrue(run.out().contains("""
                Path delay (ms): 50 peers, 10 seeds, mode game (less is better)

                policy \\ k         2       3       4       5       6       7       8   max links
                best-response   99.7*   81.1*   74.9*   72.3*   70.7*   69.8*   69.1*       9-21
                k-closest      204.6   133.7   111.1   101.8    96.2    93.8    91.1        5-16
                k-random       253.8   165.3   143.6   126.3   111.4   103.3    96.7        5-15
                k-regular      444.8   244.6   178.2   151.5   134.6   113.8   108.6         2-8
                full-mesh       66.6^   66.6^   66.6^   66.6^   66.6^   66.6^   66.6^         49
                * significantly best; ^ links to all peers, not ranked; --details adds intervals
                """), run.out());
    }

    /** The other scenarios for newcomers need a download, or have a test of their whole output. */
    @ParameterizedTest
    @ValueSource(strings = {"rivals", "churn", "thousands"})
    @Tag("experiment")
    void aScenarioForNewcomersRunsUntilItHasSettled(String name) {
        Run run = Run.egoist("run", Shipped.file(name).toString(), "--format=json", "--out=" + folder)
                .expect(0);

        assertFalse(run.out().contains('"' + NoteKind.UNSETTLED.id() + '"'), run.err());
    }

    @Test
    void theReadmeIsShortAndBeginsWithTwoCommands() throws IOException {
        String text = ManualPage.read("README.md").text();
        String start = text.lines().limit(24).collect(Collectors.joining("\n", "", "\n"));
        assertTrue(
                start.matches(
                        "(?s)(?:(?!```).)*```sh\n\\./egoist sim run [-\\w]+( +#[^\n]*)?\n\\./mvnw test( +#[^\n]*)?\n```\n.*"),
                start);

        String shown = text.replaceAll("<!--.*-->|(?<=])\\([^)]*\\)", "");
        long words = Pattern.compile("\\S+").matcher(shown).results().count();
        long links = Pattern.compile("]\\(")
                .matcher(text.substring(0, text.indexOf("## The manual")))
                .results()
                .count();
        assertTrue(words <= 1400 && links <= 25, words + " words and " + links + " links");
    }

    @Test
    void theReadmeShowsAllSettingsOfItsFirstScenario() throws IOException {
        String scenario = Files.readString(Path.of("../scenarios/two-thousand.yaml"));
        String settings = scenario.substring(scenario.indexOf("\nmode: "));

        assertTrue(ManualPage.read("README.md").text().contains("```yaml" + settings + "```"), settings);
    }

    @Test
    void figuresAreThereAndSmall() throws IOException {
        int figures = 0;
        for (String name : List.of("README.md", "sim/docs/first-study.md", "sim/docs/churn.md")) {
            ManualPage page = ManualPage.read(name);
            Matcher figure = FIGURE.matcher(page.text());
            while (figure.find()) {
                Path file = page.path().resolveSibling(figure.group(1));
                assertTrue(Files.isRegularFile(file), file + " is missing: run scenarios/readme.sh");
                assertTrue(Files.size(file) < 200_000, file + " is too large for a repository");
                figures++;
            }
        }
        assertTrue(figures >= 3, figures + " figures");
    }
}
