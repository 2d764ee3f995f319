package egoist.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The table in each module's README names exactly the packages of that module. */
class CodeGuideTest {
    private static final Pattern NAME = Pattern.compile("`([a-z.]+)`");

    /** The READMEs of the other two modules are pages for users. */
    static Stream<String> modules() throws IOException {
        return Modules.all().stream().filter(module -> !module.matches("benchmarks|node/packaging"));
    }

    @ParameterizedTest
    @MethodSource("modules")
    void theReadmeListsThePackages(String module) throws IOException {
        Path folder = Path.of("..", module);
        List<String> names = namesInFirstColumn(folder.resolve("README.md"));
        Path parent = folder.resolve("src/main/java").resolve(names.get(0).replace('.', '/'));
        assertEquals(packagesBelow(parent), new TreeSet<>(names.subList(1, names.size())));
    }

    /** The first name is in the heading, and is the package to which the others are relative. */
    private static List<String> namesInFirstColumn(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("|"))
                .flatMap(row ->
                        NAME.matcher(row.substring(0, row.indexOf('|', 1))).results())
                .map(name -> name.group(1))
                .toList();
    }

    private static Set<String> packagesBelow(Path parent) throws IOException {
        try (Stream<Path> files = Files.walk(parent)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .map(file -> parent.relativize(file.getParent()).toString().replace(File.separatorChar, '.'))
                    .filter(name -> !name.isEmpty())
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }
}
