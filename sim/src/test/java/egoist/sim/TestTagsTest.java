package egoist.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** JUnit accepts any tag, so a misspelt one would silently put a heavy test into the default run. */
class TestTagsTest {
    private static final Pattern TAG = Pattern.compile("@Tag\\(\"([^\"]*)\"\\)");

    @Test
    void testsHaveOnlyTheTagsThatThePomsSelect() throws IOException {
        Set<String> used = new TreeSet<>();
        for (Path source : Modules.testSources()) {
            TAG.matcher(Files.readString(source)).results().forEach(tag -> used.add(tag.group(1)));
        }
        assertEquals(Set.of("alone", "experiment", "live", "long", "public-data", "results", "scripts", "slow"), used);
    }
}
