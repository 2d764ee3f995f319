package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import egoist.sim.SimProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results and pictures do not depend on the locale, the display or the fonts of the machine. */
@Isolated("sets the locale")
@Tag("slow")
class SurroundingsTest {
    @TempDir
    private Path folder;

    private Run run(String name) throws IOException {
        for (int number = 1; number <= 3; number++) {
            Files.writeString(folder.resolve("net-t0" + number + ".csv"), "0,10.5,20\n10.5,0,40\n20,40,0\n");
        }
        Path scenario = Files.writeString(
                folder.resolve("small.yaml"),
                "k: 1\nseeds: 2\npolicies: [k-closest]\nnetwork:\n  latency: {model: snapshots, file: net-t01.csv}\n");
        return Run.egoist(
                        "run",
                        scenario.toString(),
                        "--out",
                        folder.resolve(name).toString())
                .expect(ExitCodes.OK);
    }

    /** These locales have other digits, a decimal comma and a dotless i. */
    @ParameterizedTest
    @ValueSource(strings = {"ar-EG", "tr-TR"})
    void aSeriesOfSnapshotsGivesTheSameResultsInEveryLocale(String tag) throws IOException {
        Run expected = run("expected");
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag(tag));
        try {
            Run actual = run("actual");
            assertTrue(actual.err().contains("the first of 3 snapshots"), actual.err());
            assertEquals(expected.out(), actual.out());
            Run.assertSameCsv(folder.resolve("expected"), folder.resolve("actual"));
        } finally {
            Locale.setDefault(before);
        }
    }

    /** Java reads its display and fonts once, so this needs a separate process. */
    @Test
    @Tag("live")
    void picturesAreTheSameWithAStaleDisplayAndNoFonts() throws IOException, InterruptedException {
        run("results");
        String results = folder.resolve("results").toString();
        Path fonts = Files.writeString(folder.resolve("fonts.conf"), "<fontconfig></fontconfig>");
        List<String> command = SimProcess.command(
                "plot", results, "--out", folder.resolve("bare").toString());
        command.add(1, "-Duser.home=" + folder); // Java caches the fonts it finds in the home folder.
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("DISPLAY", "gone");
        builder.environment().put("FONTCONFIG_FILE", fonts.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        List<String> pictures =
                Run.egoist("plot", results).expect(ExitCodes.OK).out().lines().toList();
        assertTrue(pictures.get(0).endsWith(".png"), pictures.toString());
        for (String picture : pictures) {
            Path file = Path.of(picture);
            assertEquals(-1, Files.mismatch(file, folder.resolve("bare").resolve(file.getFileName())), picture);
        }
    }
}
