package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    @Test
    @Tag("slow")
    void theQuickstartPrintsTheTableThatIsShown() throws IOException {
        Matcher table = Pattern.compile("(?s)```text\n(.+?)```")
                .matcher(ManualPage.read("README.md").text());
        assertTrue(table.find());

        Run run = Run.inTerminal(80, "run", "../scenarios/quickstart.yaml", "--quiet", "--out", folder.toString());

        assertTrue(run.out().contains(table.group(1)), run.out());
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
