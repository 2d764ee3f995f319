package egoist.sim;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the repository's conventions, so that reviewers do not have to. */
@Tag("slow")
class TidyTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final int MAX_CODE_LINES = 420;
    private static final int MAX_FILES_IN_PACKAGE = 65;
    private static final int LONGEST_LINE_CHARACTERS = 170;
    private static final Pattern UNFINISHED = Pattern.compile("\\b(TO" + "DO|FIX" + "ME|XX" + "X|HA" + "CK)\\b");
    private static final Pattern COMMENT = Pattern.compile("(?ms)^[ ]*(//[^\\n]*|/\\*.*?\\*/)");
    private static final Pattern BANNED_NAME =
            Pattern.compile("(Manager|Helper|Utils?|Impl|Abstract[A-Z]\\w*)\\.java$|/Abstract\\w+\\.java$");

    private static List<Path> javaFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        for (String module : Modules.all()) {
            Path sources = ROOT.resolve(module).resolve("src");
            if (Files.isDirectory(sources)) {
                try (Stream<Path> walk = Files.walk(sources)) {
                    walk.filter(path -> path.toString().endsWith(".java"))
                            .filter(path -> !path.startsWith(sources.resolve("test/resources")))
                            .forEach(files::add);
                }
            }
        }
        assertTrue(files.size() > 50, "found only " + files.size() + " sources below " + ROOT);
        return files;
    }

    private static List<String> offences(LineCheck check) throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : javaFiles()) {
            List<String> lines = Files.readAllLines(file, StandardCharsets.UTF_8);
            for (int i = 0; i < lines.size(); i++) {
                if (check.offends(lines.get(i))) {
                    found.add(ROOT.relativize(file) + ":" + (i + 1) + ": "
                            + lines.get(i).strip());
                }
            }
        }
        return found;
    }

    private interface LineCheck {
        boolean offends(String line);
    }

    @Test
    void filesAreShort() throws IOException {
        List<String> tooLong = new ArrayList<>();
        for (Path file : javaFiles()) {
            long lines = codeLines(Files.readString(file));
            if (lines > MAX_CODE_LINES) {
                tooLong.add(ROOT.relativize(file) + ": " + lines + " lines of code");
            }
        }
        assertEquals(List.of(), tooLong);
    }

    /** Counts the lines that are neither blank nor a comment, so that the limit does not discourage documentation. */
    private static long codeLines(String source) {
        return COMMENT.matcher(source)
                .replaceAll("")
                .lines()
                .filter(line -> !line.isBlank())
                .count();
    }

    @Test
    void commentsAndBlankLinesAreNotCode() {
        assertEquals(2, codeLines("/**\n * Text.\n */\nint a = 2 // why\n\n    // why\n    * 3;\n/* why */\n"));
    }

    @Test
    void linesFitAScreen() throws IOException {
        assertEquals(List.of(), offences(line -> line.length() > LONGEST_LINE_CHARACTERS));
    }

    @Test
    void nothingIsMarkedUnfinished() throws IOException {
        assertEquals(List.of(), offences(line -> UNFINISHED.matcher(line).find()));
    }

    @Test
    void noTestIsSwitchedOff() throws IOException {
        assertEquals(List.of(), offences(line -> line.strip().startsWith("@" + "Disabled")));
    }

    /**
     * No file may refer to a folder outside the repository, because a fresh clone has no such folder. Third-party data
     * belong in tests tagged {@code public-data}.
     */
    @Test
    void nothingRefersToAFolderBesideTheClone() throws IOException {
        String folder = "../" + "shared";
        List<String> found = offences(line -> line.contains(folder));
        for (Path page : pages()) {
            if (Files.readString(page).contains(folder)) {
                found.add(ROOT.relativize(page).toString());
            }
        }
        assertEquals(List.of(), found);
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> walk = Files.walk(ROOT, 4)) {
            List<Path> pages = walk.filter(path -> path.toString().endsWith(".md"))
                    .filter(path -> !("/" + ROOT.relativize(path)).matches(".*/(target|results)/.*"))
                    .toList();
            assertTrue(pages.size() > 5, pages.toString());
            return pages;
        }
    }

    @Test
    void namesSayWhatThingsAre() throws IOException {
        List<String> vague = javaFiles().stream()
                .map(file -> "/" + ROOT.relativize(file))
                .filter(name -> BANNED_NAME.matcher(name).find())
                .toList();
        assertEquals(List.of(), vague);
    }

    @Test
    void everyMainPackageIntroducesItself() throws IOException {
        Set<String> mute = new TreeSet<>();
        Set<String> introduced = new HashSet<>();
        for (Path file : javaFiles()) {
            String name = file.getParent().toString().replaceFirst(".*/src/main/java/", "");
            if (file.toString().contains("/src/main/")) {
                (file.endsWith("package-info.java") ? introduced : mute).add(name);
            }
        }
        mute.removeAll(introduced);
        assertEquals(Set.of(), mute);
    }

    @Test
    void packagesAreSmallAndNamedBySubject() throws IOException {
        Map<Path, Long> sizes = javaFiles().stream().collect(groupingBy(Path::getParent, counting()));
        List<Path> offending = sizes.keySet().stream()
                .filter(folder -> sizes.get(folder) > MAX_FILES_IN_PACKAGE || folder.endsWith("internal"))
                .toList();
        assertEquals(List.of(), offending);
    }

    /** A reader who searches a module for a class should find one file. */
    @Test
    void noTwoClassesOfAModuleShareAName() throws IOException {
        Set<String> seen = new HashSet<>();
        List<String> repeated = javaFiles().stream()
                .filter(file -> !file.endsWith("package-info.java"))
                .map(file -> ROOT.relativize(file).toString().replaceFirst("src.*[/\\\\]", ""))
                .filter(name -> !seen.add(name))
                .toList();
        assertEquals(List.of(), repeated);
    }

    @Test
    void everyScenarioIsListed() throws IOException {
        String page = Files.readString(ROOT.resolve("scenarios/README.md"));
        List<String> names = Shipped.files().stream()
                .map(file -> file.getFileName().toString().replace(".yaml", ""))
                .toList();
        assertEquals(names.stream().distinct().toList(), names, "a name must select one scenario");
        assertEquals(
                List.of(),
                names.stream()
                        .filter(name -> !page.contains("`" + name + "` ("))
                        .toList());
    }

    /**
     * The annotation {@code Internal} excludes a member of a supported type from the promise, and the tag
     * {@code hidden} removes that member from the Javadoc. Other types need neither, because they are not on the list.
     */
    @Test
    void onlyMembersOfSupportedTypesAreMarkedInternalAndHidden() throws IOException {
        List<String> supported = Files.readAllLines(ROOT.resolve("protocol/docs/supported-types.txt"));
        List<Path> inconsistent = new ArrayList<>();
        for (Path file : javaFiles()) {
            List<String> lines =
                    Files.readAllLines(file).stream().map(String::strip).toList();
            int marks = Collections.frequency(lines, "@Internal");
            boolean isSupported = supported.stream()
                    .anyMatch(type -> type.startsWith("egoist.") && file.endsWith(type.replace('.', '/') + ".java"));
            if (marks != Collections.frequency(lines, "* @hidden") || (marks > 0 && !isSupported)) {
                inconsistent.add(ROOT.relativize(file));
            }
        }
        assertEquals(List.of(), inconsistent);
    }

    @Test
    void theTopLevelIsTheOneThatWasAgreed() throws IOException {
        Set<String> agreed = Set.of(
                "pom.xml",
                "sim",
                "node",
                "protocol",
                "scenarios",
                "benchmarks",
                "README.md",
                "LICENSE",
                "egoist",
                "mvnw",
                "mvnw.cmd");
        try (Stream<Path> files = Files.list(ROOT)) {
            List<String> strangers = files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.startsWith(".") && !agreed.contains(name))
                    .filter(name -> !Set.of("target", "results").contains(name.toLowerCase(Locale.ROOT)))
                    .sorted()
                    .toList();
            assertEquals(List.of(), strangers);
        }
    }
}
