package egoist.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern MENTION = Pattern.compile("(?:egoist-|<egoist\\.version>)([0-9]+\\.[0-9]+\\.[0-9]+)");

    @Test
    void theVersionIsThatOfThePom() throws IOException {
        assertTrue(Files.readString(ROOT.resolve("pom.xml")).contains("<revision>" + Version.text() + "</revision>"));
    }

    /** The example project and the commands in the manual are copied by users, so they must spell the version out. */
    @Test
    void examplesNameThisVersion() throws IOException {
        List<Path> files =
                new ArrayList<>(List.of(ROOT.resolve("README.md"), ROOT.resolve("node/packaging/README.md")));
        for (String folder : List.of("scenarios/examples", "sim/docs", "node/docs", "node/src/test/sh")) {
            try (Stream<Path> below = Files.walk(ROOT.resolve(folder), 2)) {
                below.filter(file -> file.toString().matches(".*(\\.md|\\.sh|pom\\.xml)"))
                        .forEach(files::add);
            }
        }
        List<String> outdated = new ArrayList<>();
        for (Path file : files) {
            MENTION.matcher(Files.readString(file))
                    .results()
                    .filter(mention -> !mention.group(1).equals(Version.text()))
                    .forEach(mention -> outdated.add(file + ": " + mention.group()));
        }
        assertEquals(List.of(), outdated);
    }

    @ParameterizedTest
    @CsvSource({
        "0.1.0, 915b12169b98, 0.1",
        "0.1.0, 3876b80f5601, 0.2",
        "0.1.0, bdcdcf145f54, 0.3",
        "0.1.0, bdcdcf145f54-dirty, before 0.4",
        "0.1.0, unknown, before 0.4",
        "0.4.0, 0123456789ab, 0.4.0",
        "0.10.0, 0123456789ab, 0.10.0"
    })
    void versionsThatRecordedTheSameNumberAreDistinguished(String text, String commit, String version) {
        assertEquals(version, Version.recorded(text, commit));
    }
}
