package egoist.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The project's Maven modules, for tests that read the sources. */
public final class Modules {
    private static final Path ROOT = Path.of("..");
    private static final Pattern MODULE = Pattern.compile("<module>([a-z/]+)</module>");

    private Modules() {}

    /** Returns the folders of all modules, relative to the project. */
    public static List<String> all() throws IOException {
        return MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .toList();
    }

    /** Returns the main sources and resources of the modules in these top folders. */
    public static List<Path> mainFiles(String... tops) throws IOException {
        return files("src/main", tops);
    }

    /** Returns the main Java sources of the modules in these top folders. */
    public static List<Path> mainSources(String... tops) throws IOException {
        return mainFiles(tops).stream()
                .filter(file -> file.toString().endsWith(".java"))
                .toList();
    }

    /** Returns the Java sources of the tests of all modules. */
    public static List<Path> testSources() throws IOException {
        return files("src/test/java", "");
    }

    private static List<Path> files(String folder, String... tops) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String module : all()) {
            Path start = ROOT.resolve(module).resolve(folder);
            if (Stream.of(tops).anyMatch(module::startsWith) && Files.isDirectory(start)) {
                try (Stream<Path> files = Files.walk(start)) {
                    files.filter(Files::isRegularFile).forEach(found::add);
                }
            }
        }
        return found;
    }
}
