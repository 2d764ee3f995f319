package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.wire.Reject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page of limits names every counter of refused input, and no counter that does not exist. */
@Tag("slow")
class SecurityPageTest {
    private static final Path LIMITS = Path.of("docs/reference/limits.md");
    private static final List<String> MODULES = List.of("overlay", "streams", "messages", ".");
    private static final Pattern IN_TICKS = Pattern.compile("`([a-z_-]+)`");

    /** Counted failures that no other node causes: local errors and network failures. */
    private static final Set<String> LOCAL_FAILURES = Set.of(
            "accept-failed",
            "close-failed",
            "file",
            "no-record",
            "peer-failed",
            "stall",
            "thread-failed",
            "too-large-to-send",
            "udp-receive",
            "udp-send");

    private static String sources;

    @BeforeAll
    static void read() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String module : MODULES) {
            all.append(text(Path.of(module, "src/main/java")));
        }
        sources = all.toString();
    }

    private static String text(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            List<Path> java = files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
            StringBuilder text = new StringBuilder();
            for (Path file : java) {
                text.append(Files.readString(file)).append('\n');
            }
            return text.toString();
        }
    }

    private static String tables() throws IOException {
        return Files.readString(LIMITS);
    }

    private static List<String[]> rows() throws IOException {
        return tables().lines()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| ---"))
                .map(line -> line.split("\\|", -1))
                .toList();
    }

    @Test
    void everyCounterNamedExists() throws IOException {
        Set<String> rejects = Arrays.stream(Reject.Reason.values())
                .map(reason -> reason.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .collect(Collectors.toSet());
        int count = 0;
        for (String[] row : rows()) {
            Matcher names = IN_TICKS.matcher(row[row.length - 2]);
            while (names.find()) {
                String name = names.group(1);
                boolean known = name.startsWith("egoist_")
                        ? sources.contains('"' + name.replaceAll("_total$", "").replace('_', '.') + '"')
                        : sources.contains('"' + name + '"') || rejects.contains(name);
                assertTrue(known, "there is no counter " + name);
                count++;
            }
        }
        assertTrue(count > 40, "only " + count + " counters");
    }

    @Test
    void everyCounterOfRefusedInputIsNamed() throws IOException {
        Set<String> counted = new TreeSet<>();
        Matcher calls = Pattern.compile("(?:rejected|refuse|giveUp)\\((?!\\))[^\";]*?\"([a-z-]+)\"|new"
                        + " (?:AnnouncementGate\\.)?Fault\\(\"([a-z-]+)\"")
                .matcher(sources);
        while (calls.find()) {
            counted.add(calls.group(1) == null ? calls.group(2) : calls.group(1));
        }
        assertFalse(counted.isEmpty());
        counted.removeAll(LOCAL_FAILURES);
        String table = tables();
        counted.removeIf(reason -> table.contains('`' + reason + '`'));
        assertEquals(Set.of(), counted, "counted, but not in " + LIMITS);
    }
}
