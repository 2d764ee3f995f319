package egoist.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the release archive as a new user meets it: unpacked, and run from an unrelated folder. */
class ArchiveIT {
    private static final Pattern VERSIONED = Pattern.compile("^META-INF/versions/\\d+/");

    /** The line that separates the list of libraries in notices.txt from the licence texts. */
    private static final String TEXTS = "----";

    private static Installation installed;
    private static Path home;

    @TempDir
    private Path folder;

    @BeforeAll
    static void unpack() throws Exception {
        installed = Installation.unpack(ArchiveIT.class);
        home = installed.home();
    }

    @Test
    void shippedScenariosRunFromAnyFolder() throws Exception {
        String list = installed.egoist(folder, "sim", "list", "scenarios");
        assertTrue(list.contains("scenarios/quickstart.yaml") && list.contains("Does best response beat"), list);
        assertFalse(list.contains("needs --set") || list.contains("downloading"), list);
        String table = installed.egoist(
                folder, "sim", "run", "quickstart", "--quiet", "--set", "k=2", "--set", "seeds=1", "--set", "peers=10");
        assertTrue(table.contains("best-response"), table);
        assertTrue(Files.isRegularFile(folder.resolve("results/quickstart/runs.csv")), "results are where one stands");
    }

    @Test
    void modeLiveFindsItsNodes() throws Exception {
        Files.writeString(folder.resolve("two.yaml"), """
            {mode: live, peers: 2, k: 1, seeds: 1, policies: [k-random], warmup: 0s, sample: 1s, duration: 1s}
            """);
        String output = installed.egoist(folder, "sim", "run", "two.yaml", "--details");
        assertTrue(output.contains("in the live simulation") && !output.contains("SLF4J"), output);
    }

    @Test
    void includesManualsAndCompletion() throws Exception {
        for (String page : List.of("egoist", "egoist-sim-run", "egoist-node-start")) {
            assertTrue(Files.isRegularFile(home.resolve("man/man1/" + page + ".1")), page);
        }
        assertTrue(Files.readString(home.resolve("completion/egoist")).contains("complete -F _egoist"));
        assertTrue(installed.egoist(folder, "node", "--version").contains("egoist"));
    }

    @Test
    void theManualIsWholeAndHasNoBrokenLink() throws IOException {
        Manual manual = new Manual(home);
        assertEquals(List.of(), manual.brokenLinks());
        assertEquals(new Manual(Installation.ROOT).pages(), manual.pages());
    }

    @Test
    void theJavadocHasEverySupportedTypeAndTheGuideLinksToIt() throws IOException {
        for (String type : Files.readAllLines(home.resolve("protocol/docs/supported-types.txt"))) {
            Path page = home.resolve("javadoc/" + type.replace('.', '/') + ".html");
            assertTrue(!type.startsWith("egoist.") || Files.isRegularFile(page), type);
        }
        assertTrue(Files.isRegularFile(home.resolve("javadoc/index.html")));
        assertTrue(new Manual(home)
                .targets(Path.of("sim/docs/write-a-policy.md"))
                .contains(Path.of("javadoc/egoist/protocol/policy/WiringPolicy.html")));
    }

    @Test
    void theTableOfContentsIsAtTheTop() throws IOException {
        Manual manual = new Manual(home);
        assertEquals(manual.targets(Manual.CONTENTS), manual.targets(Manual.ARCHIVE_CONTENTS));
    }

    /**
     * No file may reveal the build's user, path or time, because {@code .ci/twice} compares two builds byte for byte.
     */
    @Test
    void fileModesAndTimesAreReproducible() throws Exception {
        Pattern usual = Pattern.compile("(d|-)(rwxr-xr-x|rw-r--r--) +root/root +\\d+ 2026-01-01 00:00 .*");
        String archive = installed.archive().toString();
        assertEquals(
                List.of(),
                Installation.said(folder, "env", "TZ=UTC", "tar", "tvzf", archive)
                        .lines()
                        .filter(line -> !usual.matcher(line).matches())
                        .toList());
        String version = home.getFileName().toString().replace("egoist", "");
        for (String module : List.of("protocol", "protocol/common", "sim", "node")) {
            Path name = Path.of(module).getFileName();
            Path jar = Installation.ROOT.resolve(module).resolve("target/egoist-" + name + version + ".jar");
            // The jars that are merged from parts store no modes, which Java reads as all permissions.
            boolean merged = !module.startsWith("protocol");
            try (FileSystem inside = FileSystems.newFileSystem(jar, Map.of("enablePosixFileAttributes", "true"));
                    Stream<Path> files = Files.walk(inside.getPath("/"))) {
                for (Path file : files.skip(1).toList()) {
                    String mode = Files.isDirectory(file) ? "rwxr-xr-x" : "rw-r--r--";
                    assertEquals(
                            merged ? "rwxrwxrwx" : mode,
                            PosixFilePermissions.toString(Files.getPosixFilePermissions(file)),
                            jar + ": " + file);
                }
            }
        }
    }

    /** An entry with another time has a timestamp in UTC, and its local time depends on the builder's zone. */
    @Test
    void allEntriesOfTheProgramsHaveOneTime() throws IOException {
        for (String program : List.of("egoist-sim.jar", "egoist-node.jar")) {
            try (ZipFile jar = new ZipFile(home.resolve("lib").resolve(program).toFile())) {
                assertEquals(
                        Set.of(LocalDateTime.of(2026, 1, 1, 0, 0)),
                        jar.stream().map(ZipEntry::getTimeLocal).collect(Collectors.toSet()),
                        program);
            }
        }
    }

    /** Every bundled library needs a line with its licence in notices.txt. */
    @Test
    void everyLibraryHasANotice() throws IOException {
        Set<String> notices = Files.readAllLines(home.resolve("notices.txt")).stream()
                .takeWhile(line -> !line.startsWith(TEXTS))
                .filter(line -> line.matches(" {2}\\S.*"))
                .map(line -> line.strip().split("\\s", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> unused = new TreeSet<>(notices);
        Set<String> without = new TreeSet<>();
        for (String program : List.of("sim", "node")) {
            try (ZipFile jar =
                    new ZipFile(home.resolve("lib/egoist-" + program + ".jar").toFile())) {
                for (ZipEntry entry :
                        jar.stream().filter(any -> !any.isDirectory()).toList()) {
                    String name = VERSIONED.matcher(entry.getName()).replaceFirst("");
                    String dotted = name.replace('/', '.');
                    List<String> about = notices.stream()
                            .filter(notice -> dotted.startsWith(notice + ".") || name.endsWith("/" + notice))
                            .toList();
                    about.forEach(unused::remove);
                    if (about.isEmpty() && name.endsWith(".class") && !name.startsWith("egoist/")) {
                        without.add(name.substring(0, name.lastIndexOf('/') + 1));
                    }
                }
                assertTrue(jar.getEntry("META-INF/notices.txt") != null, "the jar carries them as well");
            }
        }
        assertEquals(Set.of(), without, "packages without a line in node/packaging/notices.txt");
        assertEquals(Set.of(), unused, "lines of node/packaging/notices.txt about nothing that is there");
    }
}
