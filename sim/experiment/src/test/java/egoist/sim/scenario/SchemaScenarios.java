package egoist.sim.scenario;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Draws small scenarios whose keys and values come from the JSON Schema, so that new keys are covered at once. */
final class SchemaScenarios {
    private static final JsonNode SCHEMA = JsonMapper.shared().readTree(ScenarioSchema.json());
    private static final List<String> DURATIONS = List.of("0s", "50ms", "1s", "5s", "30s", "2m", "20m", "2h", "2d");
    private static final List<Double> FACTORS = List.of(0.0, 0.1, 0.5, 2.0, 5.0, 30.0, 5000.0);

    /** The keys that refer to other parts of a scenario, or to files. */
    private static final Set<String> SKIPPED = Set.of("compare", "sweep", "measures", "today", "peers", "k", "seeds");

    private final Random random;

    private SchemaScenarios(long seed) {
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    static Map<String, Object> draw(long seed) {
        return new SchemaScenarios(seed).scenario();
    }

    private Map<String, Object> scenario() {
        Map<String, Object> scenario = new LinkedHashMap<>();
        scenario.put("peers", pick(List.of(6, 12, 20)));
        scenario.put("k", pick(List.of(1, 2, 4)));
        scenario.put("seeds", 1);
        scenario.put("policies", "k-random");
        if (random.nextInt(4) > 0) {
            scenario.put("mode", pick(List.of("protocol", "protocol", "live", List.of("game", "protocol"))));
        }
        scenario.putAll(block(SCHEMA, 4));
        // Without these, most of the keys that depend on them would have no effect.
        if (random.nextBoolean()) {
            Map<String, Object> messages = block(SCHEMA.at("/properties/messages"), 3);
            messages.put("rate", 1);
            if (random.nextBoolean()) {
                messages.put("forwarding", pick(names(SCHEMA.at("/$defs/forwarding-rule"))));
            }
            scenario.put("messages", messages);
        }
        if (random.nextInt(3) == 0) {
            Map<String, Object> protocol = block(SCHEMA.at("/properties/protocol"), 3);
            protocol.put("view", "partial");
            if (random.nextInt(4) == 0) {
                protocol.put("upkeep", "none");
            }
            scenario.put("protocol", protocol);
        }
        return scenario;
    }

    private Map<String, Object> block(JsonNode schema, int maxKeys) {
        List<String> keys = new ArrayList<>(schema.path("properties").propertyNames());
        Map<String, Object> block = new LinkedHashMap<>();
        for (int left = keys.isEmpty() ? 0 : random.nextInt(maxKeys + 1); left > 0; left--) {
            String key = pick(keys);
            Object value = schema.equals(SCHEMA) && SKIPPED.contains(key)
                    ? null
                    : value(schema.path("properties").path(key));
            if (value != null) {
                block.put(key, value);
            }
        }
        return block;
    }

    /** Returns null for free text. */
    private @Nullable Object value(JsonNode schema) {
        if (schema.has("$ref")) {
            return selection(SCHEMA.at(schema.path("$ref").asString().substring(1)));
        }
        if (schema.has("else")) {
            return value(schema.path("else"));
        }
        if (schema.has("enum")) {
            return pick(schema.path("enum").valueStream().toList());
        }
        if (schema.has("properties")) {
            return block(schema, 3);
        }
        if (schema.path("additionalProperties").isObject()) {
            Map<String, Object> named = block(schema.path("additionalProperties"), 3);
            if (schema.at("/additionalProperties/properties").has("share")) {
                named.remove("count");
                named.put("share", 0.5);
            }
            return Map.of("some", named);
        }
        JsonNode type = schema.path("type").isArray() ? schema.at("/type/0") : schema.path("type");
        return switch (type.asString("")) {
            case "boolean" -> random.nextBoolean();
            case "integer" -> Math.round(Math.min(100, number(schema)));
            case "number" -> number(schema);
            default -> schema.path("pattern").asString("").contains("ms|s") ? pick(DURATIONS) : null;
        };
    }

    private double number(JsonNode schema) {
        double usual = schema.path("default").asDouble(0);
        return Math.max(
                schema.path("minimum").asDouble(0),
                Math.min(schema.path("maximum").asDouble(1e6), (usual == 0 ? 1 : usual) * pick(FACTORS)));
    }

    /** Draws a model, policy or rule with some of its parameters. Returns null for one that needs a file. */
    private @Nullable Object selection(JsonNode schema) {
        if (!schema.has("allOf")) {
            return null;
        }
        JsonNode choice = pick(schema.path("allOf").valueStream().toList());
        if (choice.at("/then/properties").has("file")) {
            return null;
        }
        Map<String, Object> selection = block(choice.path("then"), 3);
        choice.at("/if/properties")
                .properties()
                .forEach(name -> selection.put(name.getKey(), name.getValue().path("const")));
        return selection;
    }

    private static List<String> names(JsonNode selected) {
        return selected.path("allOf").findValuesAsString("const");
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
