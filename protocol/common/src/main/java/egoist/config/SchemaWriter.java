package egoist.config;

import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Percentages;
import egoist.protocol.parameter.Registry;
import java.util.List;
import java.util.TreeMap;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates the JSON Schema (draft 2020-12) for a kind of configuration file, from the description of its keys in a
 * {@link Format}. Editors use the schema for validation and completion.
 */
final class SchemaWriter {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final TreeMap<String, ObjectNode> definitions = new TreeMap<>();

    private SchemaWriter() {}

    static ObjectNode schema(Format format) {
        SchemaWriter writer = new SchemaWriter();
        ObjectNode schema = JSON.objectNode();
        schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
        schema.put("title", format.title());
        schema.setAll(writer.shape(format.root()));
        if (!writer.definitions.isEmpty()) {
            ObjectNode defs = schema.putObject("$defs");
            writer.definitions.forEach(defs::set);
        }
        return schema;
    }

    /** Prints the schema with two-space indentation and line feeds, so that it is the same on every machine. */
    static String text(ObjectNode schema) {
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter(
                        Separators.createDefaultInstance().withObjectNameValueSpacing(Separators.Spacing.AFTER))
                .withObjectIndenter(indenter);
        return JsonMapper.shared().writer().with(printer).writeValueAsString(schema) + "\n";
    }

    private ObjectNode shape(Shape shape) {
        if (shape instanceof Shape.Scalar scalar) {
            return scalar(scalar.parameter());
        } else if (shape instanceof Shape.Sweep sweep) {
            Shape.Selected table = sweep.table();
            return table == null ? sweep(sweep) : withTable(sweep(sweep), table);
        } else if (shape instanceof Shape.Selected selected) {
            return reference(selected);
        } else if (shape instanceof Shape.Sweeps) {
            return sweeps();
        } else if (shape instanceof Shape.Named named) {
            return JSON.objectNode().put("type", "object").set("additionalProperties", shape(named.item()));
        } else if (shape instanceof Shape.Several several) {
            ObjectNode schema = JSON.objectNode();
            schema.putObject("if").put("type", "array");
            ObjectNode items = schema.putObject("then");
            items.put("minItems", several.mayBeEmpty() ? 0 : 1);
            items.set("items", shape(several.item()));
            schema.set("else", shape(several.item()));
            return schema;
        }
        List<Key> keys = ((Shape.Block) shape).keys();
        return withDottedKeys(block(keys), keys);
    }

    /** Lets editors accept dotted keys. Only Egoist checks their values, because listing them all would double the schema. */
    private static ObjectNode withDottedKeys(ObjectNode schema, List<Key> keys) {
        List<String> outer = keys.stream()
                .filter(key -> !(key.shape() instanceof Shape.Scalar
                        || (key.shape() instanceof Shape.Sweep sweep && sweep.table() == null)))
                .map(Key::name)
                .toList();
        if (!outer.isEmpty()) {
            schema.putObject("patternProperties").put("^(?:" + String.join("|", outer) + ")[.\\[]", true);
        }
        return schema;
    }

    private ObjectNode block(List<Key> keys) {
        ObjectNode schema = JSON.objectNode();
        schema.put("type", "object");
        ObjectNode properties = schema.putObject("properties");
        ArrayNode required = JSON.arrayNode();
        for (Key key : keys) {
            ObjectNode property = shape(key.shape());
            property.put("description", description(key));
            if (key.defaultValue() != null) {
                property.set("default", value(key.defaultValue()));
            }
            properties.set(key.name(), property);
            if (key.required()) {
                required.add(key.name());
            }
        }
        if (!required.isEmpty()) {
            schema.set("required", required);
        }
        schema.put("additionalProperties", false);
        return schema;
    }

    private static JsonNode value(Object value) {
        if (value instanceof Boolean flag) {
            return JSON.booleanNode(flag);
        } else if (value instanceof Integer number) {
            return JSON.numberNode(number.intValue());
        } else if (value instanceof Double number) {
            return JSON.numberNode(number.doubleValue());
        }
        return JSON.stringNode(value.toString());
    }

    private static String description(Key key) {
        return key.shape() instanceof Shape.Scalar scalar && scalar.parameter().kind() == Parameter.Kind.DURATION
                ? key.description() + " (" + scalar.expects() + ")"
                : key.description();
    }

    private static ObjectNode scalar(Parameter parameter) {
        ObjectNode schema = JSON.objectNode();
        switch (parameter.kind()) {
            case INTEGER -> number(schema, "integer", "^[-+]?[0-9]{1,10}$", parameter);
            case NUMBER -> {
                boolean share = parameter.allowed().contains(Parameter.PERCENT);
                String none = parameter.allowed().contains(Parameter.NONE) ? "|^" + Parameter.NONE + "$" : "";
                number(schema, "number", Spellings.NUMBER + (share ? "|" + Percentages.PATTERN : "") + none, parameter);
            }
            case DURATION -> schema.put("type", "string").put("pattern", Durations.PATTERN);
            case CHOICE -> {
                ArrayNode names = schema.put("type", "string").putArray("enum");
                parameter.allowed().forEach(names::add);
                if (parameter.allowed().containsAll(List.of("true", "false"))) {
                    schema.putArray("type").add("string").add("boolean");
                    names.add(true).add(false);
                }
            }
            case TEXT -> {
                if (parameter.max() > 0) {
                    schema.putArray("type").add("string").add("integer");
                    range(schema, parameter);
                } else {
                    schema.put("type", "string");
                }
            }
            case FILE -> schema.put("type", "string").put("minLength", 1);
            case FLAG -> schema.put("type", "boolean");
        }
        return schema;
    }

    /** Also allows a number as text, whose range only Egoist checks. */
    private static void number(ObjectNode schema, String type, String pattern, Parameter parameter) {
        schema.putArray("type").add(type).add("string");
        range(schema, parameter);
        schema.put("pattern", pattern);
    }

    private ObjectNode withTable(ObjectNode numbers, Shape.Selected table) {
        ObjectNode schema = JSON.objectNode();
        ObjectNode namesFile = schema.putObject("if").put("pattern", Shape.Sweep.FILE_NAMES);
        namesFile.putArray("type").add("string").add("object");
        return schema.set("then", reference(table)).set("else", numbers);
    }

    private static ObjectNode sweep(Shape.Sweep sweep) {
        Parameter parameter = sweep.parameter();
        ObjectNode schema = JSON.objectNode();
        schema.putArray("type").add("integer").add("string").add("array");
        range(schema, parameter);
        schema.put("pattern", RangeText.PATTERN + (sweep.words().isEmpty() ? "" : "|^ *(?:" + sweep.words() + ") *$"));
        schema.set("items", scalar(parameter));
        schema.put("minItems", 1);
        schema.put("uniqueItems", true);
        return schema;
    }

    /**
     * Returns the schema of a map of sweep axes. The schema allows any key, because {@link AxisReader} validates the
     * axes.
     */
    private static ObjectNode sweeps() {
        ObjectNode schema = JSON.objectNode().put("type", "object");
        ObjectNode properties = schema.putObject("additionalProperties").putObject("properties");
        properties.putObject("key").put("description", "the key of the setting, written as for --set");
        properties
                .putObject("values")
                .put("description", "the values of the setting: a list, or a range like 0..0.1 step 0.02");
        return schema;
    }

    private static void range(ObjectNode schema, Parameter parameter) {
        if (parameter.min() > -Double.MAX_VALUE) {
            bound(schema, "minimum", parameter.min());
        }
        if (parameter.max() < Double.MAX_VALUE) {
            bound(schema, "maximum", parameter.max());
        }
    }

    private static void bound(ObjectNode schema, String keyword, double value) {
        if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            schema.put(keyword, (long) value);
        } else {
            schema.put(keyword, value);
        }
    }

    private ObjectNode reference(Shape.Selected selected) {
        String name = selected.registry().kind().replace(' ', '-');
        if (!definitions.containsKey(name)) {
            definitions.put(name, selected(selected));
        }
        ObjectNode schema = JSON.objectNode();
        return schema.put("$ref", "#/$defs/" + name);
    }

    /**
     * Returns a schema that allows the names in the registry and, where user programs are accepted, the names of
     * program files.
     */
    private static ObjectNode names(Shape.Selected selected, ObjectNode schema) {
        Programs programs = selected.programs();
        ObjectNode known = programs == null ? schema : JSON.objectNode();
        ArrayNode names = known.putArray("enum");
        selected.registry().names().forEach(names::add);
        if (programs != null) {
            ObjectNode files = names.isEmpty()
                    ? schema
                    : schema.putArray("anyOf").add(known).addObject();
            files.put("pattern", "^(?:" + programs.names() + ")$");
        }
        return schema;
    }

    /**
     * Returns the schema of a choice from a registry: either a bare name, or a map whose other keys depend on the name
     * in it.
     */
    private ObjectNode selected(Shape.Selected selected) {
        ObjectNode schema = JSON.objectNode();
        schema.putArray("type").add("string").add("object");
        schema.putObject("if").put("type", "string");
        schema.set("then", names(selected, JSON.objectNode()));
        ObjectNode named = names(selected, JSON.objectNode().put("type", "string"));
        schema.putObject("properties").set(selected.discriminator(), named);
        if (ImpliedMatrix.isOffered(selected)) {
            ObjectNode text = schema.putObject("then");
            text.putObject("if").put("pattern", ImpliedMatrix.FILE_NAMES);
            text.set("else", names(selected, JSON.objectNode()));
            ObjectNode map = schema.putObject("else");
            map.putObject("if").putArray("required").add(ImpliedMatrix.FILE);
            map.putObject("else").putArray("required").add(selected.discriminator());
        } else {
            schema.putArray("required").add(selected.discriminator());
        }
        // A schema may not have an empty list of cases.
        ArrayNode cases = selected.registry().names().isEmpty() ? JSON.arrayNode() : schema.putArray("allOf");
        for (Registry.Entry<?> entry : selected.registry().entries()) {
            ObjectNode one = cases.addObject();
            ObjectNode condition = one.putObject("if");
            condition.put("type", "object");
            condition
                    .putObject("properties")
                    .putObject(selected.discriminator())
                    .put("const", entry.name());
            condition.putArray("required").add(selected.discriminator());
            ObjectNode then = block(selected.keys(entry));
            then.remove("type");
            ((ObjectNode) then.get("properties"))
                    .putObject(selected.discriminator())
                    .put("description", entry.description());
            one.set("then", then);
        }
        return schema;
    }
}
