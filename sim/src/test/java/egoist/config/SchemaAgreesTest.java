package egoist.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import egoist.config.YamlValue.YamlList;
import egoist.config.YamlValue.YamlMap;
import egoist.config.YamlValue.YamlScalar;
import egoist.sim.Effort;
import egoist.sim.Shipped;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.ScenarioSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Editors validate scenarios with the JSON Schema, and Egoist with the description that the schema is generated from.
 * Both must find the same errors.
 */
@Tag("slow")
class SchemaAgreesTest {
    private static final Path BAD = Path.of("experiment/src/test/resources/bad");
    private static final Path SCENARIOS = Path.of("../scenarios");

    /** The errors that a JSON Schema can detect too. */
    private static final Set<Code> SCHEMA_ERRORS =
            Set.of(ConfigCodes.UNKNOWN_KEY, ConfigCodes.WRONG_TYPE, ConfigCodes.NOT_ALLOWED, ConfigCodes.WRONG_COUNT);

    private final Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(ScenarioSchema.json());

    private static Object plain(YamlValue value) {
        if (value instanceof YamlMap map) {
            Map<String, Object> plain = new LinkedHashMap<>();
            map.entries().forEach((key, entry) -> plain.put(key, plain(entry.value())));
            return plain;
        }
        return value instanceof YamlList list
                ? list.items().stream().map(SchemaAgreesTest::plain).collect(Collectors.toCollection(ArrayList::new))
                : ((YamlScalar) value).value();
    }

    /** Compares the positions of the errors that a schema can detect. Skips text that is not valid YAML. */
    private boolean compare(String name, Path folder, String text) {
        List<Problem> ignored = new ArrayList<>();
        Source source = Source.file(folder.resolve(name), text);
        YamlValue value = YamlReader.read(source, ignored);
        if (!(value instanceof YamlMap map) || map.entries().isEmpty() || !ignored.isEmpty()) {
            return false;
        }
        JsonMapper json = new JsonMapper();
        Set<String> bySchema = new TreeSet<>();
        schema.validate(json.valueToTree(plain(map))).forEach(error -> {
            KeyPath path = KeyPath.ROOT;
            for (int i = 0; i < error.getInstanceLocation().getNameCount(); i++) {
                String part = error.getInstanceLocation().getElement(i).toString();
                path = path.child(map.at(path) instanceof YamlList ? (Object) Integer.valueOf(part) : part);
            }
            String place = (error.getProperty() == null ? path : path.child(error.getProperty())).toString();
            bySchema.add(place.replaceAll("\\p{Cntrl}", " "));
        });
        List<Problem> problems = new ScenarioReader()
                .readSweep(folder.resolve(name), text, List.of(), folder)
                .problems();
        Set<String> all = problems.stream().map(Problem::path).collect(Collectors.toCollection(TreeSet::new));
        Set<String> schematic = problems.stream()
                .filter(problem -> SCHEMA_ERRORS.contains(problem.code()))
                .map(Problem::path)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> missed = new TreeSet<>(bySchema);
        missed.removeAll(all);
        schematic.removeAll(bySchema);
        assertEquals(
                "[] []", missed + " " + schematic, name + ": found by the schema alone, by the walk alone\n" + text);
        return true;
    }

    @Test
    void onEveryBrokenAndEveryShippedScenario() throws IOException {
        int compared = 0;
        List<Path> all = new ArrayList<>(Shipped.files());
        try (Stream<Path> files = Files.list(BAD)) {
            files.filter(each -> each.toString().endsWith(".yaml")).sorted().forEach(all::add);
        }
        for (Path file : all) {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            compared += compare(String.valueOf(file.getFileName()), file.getParent(), text) ? 1 : 0;
        }
        assertTrue(compared > 80, compared + " scenarios are YAML");
    }

    @Test
    void onNumbersInQuotes() {
        for (String value : List.of("'3'", "'0.5'", "'50%'", "'3x'", "'1_000'")) {
            String text =
                    "{peers: 8, k: [V], seeds: V, speed-up: V, policies: [{policy: epsilon-best-response, epsilon: V}]}";
            assertTrue(compare("quotes.yaml", SCENARIOS, text.replace("V", value)));
        }
    }

    @Test
    void onScenariosWithValuesInWrongPlaces() throws IOException {
        List<String> values = List.of(
                "3",
                "3.0",
                "2.5",
                "-1",
                "true",
                "''",
                "x",
                "[]",
                "[2, 2]",
                "[2, 2.0]",
                "{}",
                "~",
                "5s",
                "2..4",
                "1e9",
                "delay");
        String[] lines = Files.readString(SCENARIOS.resolve("quickstart.yaml")).split("\n");
        for (int seed = 0; seed < Effort.cases(100, 300); seed++) {
            Random random = new Random(seed);
            String[] changed = lines.clone();
            for (int i = 0; i < 2; i++) {
                int line = random.nextInt(lines.length);
                changed[line] = changed[line].replaceFirst(
                        "^( *[a-z]+:) .*", "$1 " + values.get(random.nextInt(values.size())));
            }
            compare("seed-" + seed + ".yaml", SCENARIOS, String.join("\n", changed));
        }
    }
}
