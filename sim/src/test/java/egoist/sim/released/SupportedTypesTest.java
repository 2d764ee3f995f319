package egoist.sim.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Checks the list of supported types. The test reads sources, because this module does not have the node on its class path.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SupportedTypesTest {
    private static final Path ROOT = Path.of("..");
    private static final String LIST = "protocol/docs/supported-types.txt";
    private static final Pattern SOURCE_FILE = Pattern.compile("/java/(egoist/[\\w/]+)\\.java");
    private static final Pattern LISTED_TYPE = Pattern.compile("(?m)^(?!#)(.+)$");
    private static final Pattern IMPORT = Pattern.compile("import (egoist[a-z.]*\\.[A-Z]\\w*)");

    /** The source of each public type, by qualified name. */
    private final Map<String, String> publicTypes = new TreeMap<>();

    private Set<String> supported;

    @BeforeAll
    void read() throws IOException {
        supported = types(LISTED_TYPE, Files.readString(ROOT.resolve(LIST)));
        for (Path file : Modules.mainSources("protocol", "sim", "node")) {
            String source = Files.readString(file);
            for (String type : types(SOURCE_FILE, file.toString())) {
                if (source.contains("\npublic ")) {
                    publicTypes.put(type, source);
                }
            }
        }
    }

    @Test
    void listedTypesArePublicAndNotHidden() {
        assertTrue(supported.contains("egoist.node.Node"), supported.toString());
        for (String type : supported) {
            assertTrue(publicTypes.containsKey(type) && !publicTypes.get(type).contains("\n@Internal"), type);
        }
    }

    @Test
    void examplesAndTemplatesImportOnlyListedTypes() throws IOException {
        Set<String> imported = new TreeSet<>();
        for (String folder : List.of("scenarios", "sim/experiment/src/main/resources")) {
            for (Path file : javaFiles(folder)) {
                imported.addAll(types(IMPORT, Files.readString(file)));
            }
        }
        assertTrue(imported.contains("egoist.protocol.overlay.RandomSample"), "the templates were not found");
        assertTrue(imported.contains("egoist.protocol.metric.DelayMetric"), "the examples were not found");
        imported.removeAll(supported);
        assertEquals(Set.of(), imported);
    }

    private static Set<String> types(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(type -> type.group(1).replace('/', '.'))
                .collect(Collectors.toSet());
    }

    private static List<Path> javaFiles(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
            return files.filter(file -> file.getFileName().toString().contains(".java"))
                    .toList();
        }
    }
}
