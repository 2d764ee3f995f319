package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import egoist.config.Checked;
import egoist.config.InvalidConfigException;
import egoist.config.Problem;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the errors for invalid scenarios, {@code src/test/resources/bad/NAME.yaml}, with the expected text in
 * {@code NAME.txt}. Leading lines {@code # --set key=value} are overrides. After rewording a message, regenerate the
 * texts with {@code -Degoist.golden=write} and review the difference. Only the first three names in a list of allowed
 * names are compared, so that a new policy or key changes no text.
 */
@Tag("slow")
class BadScenariosTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/bad");
    private static final Pattern ALLOWED = Pattern.compile("(?m)^(  = allowed[^:]*: [^,\n]+, [^,\n]+, [^,\n]+), .*$");

    private final ScenarioReader reader = new ScenarioReader();

    static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".yaml"))
                    .map(name -> name.substring(0, name.length() - ".yaml".length()))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    void isExplained(String name) throws IOException {
        Path file = DIRECTORY.resolve(name + ".yaml");
        List<String> overrides = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1)
                .lines()
                .takeWhile(line -> line.startsWith("# --set "))
                .map(line -> line.substring("# --set ".length()))
                .toList();
        Checked<Scenario> scenario = Scenarios.read(reader, file, overrides);
        assertFalse(scenario.ok(), name);
        String text = portable(InvalidConfigException.text(scenario.problems())) + "\n";
        assertEquals(
                List.of(),
                text.chars()
                        .filter(c -> c != '\n' && Character.isISOControl(c))
                        .boxed()
                        .toList());
        Path golden = DIRECTORY.resolve(name + ".txt");
        if ("write".equals(System.getProperty("egoist.golden"))) {
            Files.writeString(golden, text);
        }
        assertEquals(Files.readString(golden), text);
        assertFalse(scenario.problems().stream()
                .map(Problem::code)
                .anyMatch(code -> ScenarioCodes.all().stream()
                        .noneMatch(known -> known.id().equals(code.id()))));
    }

    /** Removes machine-specific paths and shortens the lists of allowed names. */
    private static String portable(String text) {
        Path home = Path.of("").toAbsolutePath();
        Matcher allowed = ALLOWED.matcher(text.replace(home.toString(), "$HOME"));
        return allowed.replaceAll("$1, ...");
    }

    @Test
    void scenariosWithAFewWrongCharactersNeverFailTheReader(@TempDir Path directory) throws IOException {
        byte[] good = Files.readAllBytes(Path.of("../../scenarios/faults/staleness.yaml"));
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            byte[] bytes = good.clone();
            for (int i = random.nextInt(5); i >= 0; i--) {
                bytes[random.nextInt(bytes.length)] = good[random.nextInt(good.length)];
            }
            Path file = Files.write(directory.resolve("mutated.yaml"), bytes);
            try {
                Scenarios.read(reader, file, List.of()).problems().forEach(Problem::text);
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + new String(bytes, StandardCharsets.UTF_8), e);
            }
        }
    }

    @Test
    void aHugeFileIsRefusedWithoutBeingRead(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("huge.yaml");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(3L << 30); // too large to read into a Java array
        }
        assertEquals(
                "E002",
                Scenarios.read(reader, file, List.of()).problems().get(0).code().id());
    }

    @Test
    void aLineOfOneMebibyteIsRead(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("long.yaml");
        Files.writeString(file, "name: " + "x".repeat((1 << 20) - 6));
        assertEquals(
                List.of("E011", "E011"),
                Scenarios.read(reader, file, List.of()).problems().stream()
                        .map(problem -> problem.code().id())
                        .toList());
        Files.writeString(file, "x".repeat(1 << 20));
        String text = InvalidConfigException.text(
                Scenarios.read(reader, file, List.of()).problems());
        assertTrue(text.length() < 2_000, "a message of " + text.length() + " characters");
    }

    @Test
    void missingFilesAndDirectoriesAreReported(@TempDir Path directory) {
        Path missing = directory.resolve("none.yaml");
        assertEquals(missing + ": E001: no such file", only(missing));
        assertEquals(directory + ": E001: is a directory, not a file", only(directory));
    }

    @Test
    void anUnreadableFileIsReported(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("secret.yaml"), "peers: 20");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("---------"));
        assumeFalse(Files.isReadable(file), "this user may read every file");
        PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
        assertEquals(
                file + ": E001: you are not allowed to read the file (permissions ---------, owner "
                        + attributes.owner() + ", group " + attributes.group() + "; you are "
                        + System.getProperty("user.name") + ")",
                only(file));
    }

    private String only(Path file) {
        List<Problem> problems = Scenarios.read(reader, file, List.of()).problems();
        assertEquals(1, problems.size());
        return problems.get(0).text();
    }
}
