package egoist.node.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A list of the names that released versions offer, one per line in {@code src/test/resources/released}. The list only
 * grows. Each test writes the current names to {@code target/released}, from where they are copied manually at a
 * release.
 */
record ReleasedList(String name, Set<String> lines) {
    /** Reads the released list, and writes the current names to {@code target/released}. */
    static ReleasedList of(String name, Set<String> today) throws IOException {
        Files.write(Files.createDirectories(Path.of("target/released")).resolve(name), new TreeSet<>(today));
        return new ReleasedList(
                name,
                Files.readAllLines(Path.of("src/test/resources/released", name)).stream()
                        .filter(line -> !line.startsWith("#"))
                        .collect(Collectors.toSet()));
    }

    /** Asserts that every released name still exists. Additions are allowed. */
    void assertAllIn(Set<String> today, String advice) {
        Set<String> gone = new TreeSet<>(lines);
        gone.removeAll(today);
        assertEquals("", String.join("\n", gone), name + ": released versions have these; " + advice + "\n");
    }

    /** Asserts that no name was added since the release. Removals are allowed. */
    void assertNoMore(Set<String> today, String advice) {
        Set<String> added = new TreeSet<>(today);
        added.removeAll(lines);
        assertEquals("", String.join("\n", added), name + ": released versions do not have these; " + advice + "\n");
    }
}
