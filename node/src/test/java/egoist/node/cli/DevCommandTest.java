package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.ClassPath;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what a user sees in the first minute of {@code egoist node dev}. */
@Tag("live")
class DevCommandTest {
    private static final Pattern MAP = Pattern.compile("http://(127\\.0\\.0\\.1:[0-9]+)/");

    @Test
    @Timeout(180)
    void aDetourWins() throws Exception {
        Process overlay = start();
        try (BufferedReader out = overlay.inputReader()) {
            Matcher map = MAP.matcher(lineWith(out, "live map"));
            assertTrue(map.find());
            long began = System.nanoTime();
            lineWith(out, "n1 to n2: new streams take the route over n3");
            long seconds = (System.nanoTime() - began) / 1_000_000_000;
            assertTrue(seconds < 90, "after " + seconds + " s");
            CommandRun why = CommandRun.with(Map.of("EGOIST_API", map.group(1)), "why", "n2");
            assertEquals(0, why.code(), why.err());
            assertTrue(why.out().contains("streams go by n3"), why.out());
        } finally {
            overlay.destroy();
            overlay.waitFor();
        }
    }

    @Test
    @Timeout(180)
    void aMessageSpreadsToAllNodes() throws Exception {
        Process overlay = start();
        try (BufferedReader out = overlay.inputReader()) {
            lineWith(out, "a message from n5 spreads");
            Set<String> reached = new TreeSet<>();
            for (int hop = 0; hop < 4; hop++) {
                reached.add(out.readLine().replaceAll(" +n\\d -> (n\\d) after \\d+ ms", "$1"));
            }
            assertEquals(Set.of("n1", "n2", "n3", "n4"), reached);
        } finally {
            overlay.destroy();
            overlay.waitFor();
        }
    }

    private static Process start() throws IOException {
        return new ProcessBuilder(ClassPath.nodeCommand("dev", "--api-port=0", "--for=120", "--details"))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static String lineWith(BufferedReader out, String words) throws IOException {
        String line = out.readLine();
        while (line != null && !line.contains(words)) {
            line = out.readLine();
        }
        if (line == null) {
            throw new AssertionError("it ended before it said '" + words + "'");
        }
        return line;
    }
}
