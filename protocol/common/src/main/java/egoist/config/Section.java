package egoist.config;

import egoist.config.YamlValue.YamlList;
import egoist.config.YamlValue.YamlMap;
import egoist.config.YamlValue.YamlScalar;
import egoist.protocol.parameter.ConflictException;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives typed access to the values in one YAML map of a configuration, with defaults filled in. Reading an invalid
 * value, or reading a value as the wrong type, throws an exception. Code that runs before validation has finished must
 * therefore first ask {@link #sound} whether the value is valid.
 */
public final class Section {
    private final Shape.Block shape;
    private final YamlMap map;
    private final KeyPath path;
    private final Set<KeyPath> bad;

    /**
     * The policies, models and other objects that were created while the configuration was validated, by the path of
     * the key that selects each.
     */
    private final Map<KeyPath, Object> made;

    Section(Shape.Block shape, YamlMap map, KeyPath path, Set<KeyPath> bad, Map<KeyPath, Object> made) {
        this.shape = shape;
        this.map = map;
        this.path = path;
        this.bad = bad;
        this.made = made;
    }

    /** Whether the key has a value and no error concerns the key, an enclosing block or anything nested in it. */
    public boolean sound(String key) {
        KeyPath place = path.child(key);
        return map.get(key) != null
                && (bad.isEmpty() || bad.stream().noneMatch(b -> b.covers(place) || place.covers(b)));
    }

    /** Whether the key has a value, valid or not. */
    public boolean has(String key) {
        return map.get(key) != null;
    }

    /** Returns the location of this block. */
    public Origin origin() {
        return map.origin();
    }

    /** Returns the location of a key's value. */
    public Origin origin(String key) {
        return value(key).origin();
    }

    /** Returns the location of a list item. */
    public Origin origin(String key, int position) {
        return ((YamlList) value(key)).items().get(position).origin();
    }

    /** Returns the location of the key {@code inner} in a list item, or that of the item if the key is missing. */
    public Origin origin(String key, int position, String inner) {
        YamlValue item = ((YamlList) value(key)).items().get(position);
        YamlValue given = item instanceof YamlMap map ? map.get(inner) : null;
        return given == null || given.origin().isDefault() ? item.origin() : given.origin();
    }

    /** Creates an error about the value of a key. */
    public Problem problem(Code code, String key, String message, String... help) {
        return Problem.of(code, origin(key), path.child(key), message, help);
    }

    /** Creates an error about keys that contradict each other. It points at the first that was given, and shows the others' defaults. */
    public Problem conflict(Code code, List<String> keys, String message, String... advice) {
        List<String> help = new ArrayList<>();
        for (String key : keys) {
            if (value(key) instanceof YamlScalar scalar && scalar.origin().isDefault()) {
                help.add("'" + path.child(key) + "' is " + scalar.text() + " by default");
            }
        }
        help.addAll(List.of(advice));
        return keys.stream()
                .filter(key -> !origin(key).isDefault())
                .findFirst()
                .map(key -> new Problem(code, origin(key), path.child(key).toString(), message, help))
                .orElseGet(() -> new Problem(code, origin(), path.toString(), message, help));
    }

    /** Creates the error for an exception with which the values of this block were refused. */
    public Problem refused(IllegalArgumentException refusal) {
        List<String> keys = refusal instanceof ConflictException conflict ? conflict.keys() : List.of();
        return conflict(ConfigCodes.NOT_TOGETHER, keys, String.valueOf(refusal.getMessage()));
    }

    /** Creates an error about this block as a whole. */
    public Problem blockProblem(Code code, String message, String... help) {
        return Problem.of(code, origin(), path, message, help);
    }

    /** Creates an error about a missing key. */
    public Problem missing(String key, String... help) {
        return Problem.of(ConfigCodes.MISSING_KEY, map.origin(), path.child(key), "'" + key + "' must be given", help);
    }

    /** Returns the valid scalar settings of this block. */
    public Parameters parameters() {
        List<Parameter> parameters = usableParameters();
        return new Parameters(parameters, ValueCheck.values(parameters, map));
    }

    /** Returns the valid scalar settings that were given, by name. */
    public Map<String, Object> values() {
        return ValueCheck.values(usableParameters(), map);
    }

    private List<Parameter> usableParameters() {
        List<Parameter> parameters = new ArrayList<>();
        for (Key key : shape.keys()) {
            boolean usable = map.get(key.name()) == null || sound(key.name());
            if (key.shape() instanceof Shape.Scalar scalar
                    && usable
                    && (map.get(key.name()) != null
                            || !Key.of(scalar.parameter()).required())) {
                parameters.add(scalar.parameter());
            }
        }
        return parameters;
    }

    /** Returns the items of a list of scalars as they were written; empty if the key was omitted. */
    public List<String> texts(String key) {
        return map.get(key) instanceof YamlList list
                ? list.items().stream().map(item -> ((YamlScalar) item).text()).toList()
                : List.of();
    }

    /** Returns whether a {@link Shape.Sweep} setting names a data file instead of numbers. */
    public boolean namesTable(String key) {
        return has(key) && key(key).shape().of(value(key)) instanceof Shape.Selected;
    }

    /** Returns the integers of a {@link Shape.Sweep} setting. */
    public List<Integer> sweep(String key) {
        YamlValue value = value(key);
        if (made.get(path.child(key)) instanceof IntSupplier table) {
            return List.of(table.getAsInt());
        }
        if (value instanceof YamlList list) {
            return list.items().stream().map(Section::wholeNumber).toList();
        }
        return value instanceof YamlScalar scalar && scalar.value() instanceof String range
                ? RangeText.values(range)
                : List.of(wholeNumber(value));
    }

    /** Returns the keyword given instead of numbers (see {@link Shape.Sweep#words}), or null if numbers were given. */
    public @Nullable String word(String key) {
        return key(key).shape() instanceof Shape.Sweep sweep
                        && map.get(key) instanceof YamlScalar scalar
                        && scalar.value() instanceof String text
                        && sweep.isWord(text)
                ? text.strip()
                : null;
    }

    private static int wholeNumber(YamlValue value) {
        return value instanceof YamlScalar scalar && scalar.value() instanceof Number number
                ? Math.toIntExact(Math.round(number.doubleValue()))
                : 0;
    }

    /**
     * Returns the axes of a parameter sweep (the settings to vary, each with its values) that are listed under a key;
     * empty if the key was omitted.
     */
    public List<Axis> axes(String key) {
        return map.get(key) == null ? List.of() : new AxisReader(new ArrayList<>()).read(value(key), path.child(key));
    }

    /**
     * Returns the absolute paths of all files named in this block and its nested blocks, except those under
     * {@code key}.
     */
    public List<Path> filesWithout(String key) {
        List<Path> files = new ArrayList<>();
        Map<String, YamlMap.Entry> others = new LinkedHashMap<>(map.entries());
        others.remove(key);
        files(shape, new YamlMap(others, map.origin()), files);
        return files;
    }

    private static void files(Shape shape, YamlValue value, List<Path> files) {
        if (shape instanceof Shape.Scalar scalar
                && scalar.parameter().kind() == Parameter.Kind.FILE
                && value instanceof YamlScalar given) {
            files.add(given.origin().source().resolve(given.text()));
        } else if (value instanceof YamlMap block) {
            block.entries().forEach((key, entry) -> {
                Shape below = shape.single().below(value, key);
                if (below != null) {
                    files(below, entry.value(), files);
                }
            });
        } else if (value instanceof YamlList list) {
            list.items().forEach(item -> files(shape.single(), item, files));
        }
    }

    /** Returns the registry entry that the key selects. */
    public Selection selection(String key) {
        return selection((Shape.Selected) key(key).shape().of(value(key)), value(key));
    }

    /**
     * Returns the policy, model or other object that {@link #selection} describes. The object is created only once, so
     * its data files are read only once.
     */
    public <T> T made(String key, Registry<T> registry, Class<T> type) {
        Object known = made.get(path.child(key));
        return known == null ? selection(key).create(registry) : type.cast(known);
    }

    /** Returns the registry entries that a list selects, in the order written. */
    public List<Selection> selections(String key) {
        Shape.Selected item = (Shape.Selected) ((Shape.Several) key(key).shape()).item();
        return ((YamlList) value(key))
                .items().stream().map(value -> selection(item, value)).toList();
    }

    /** Returns an item of a list of registry entries as a block, from which its nested keys can be read. */
    public Section item(String key, int position) {
        Shape.Selected item = (Shape.Selected) key(key).shape().single();
        YamlMap given = (YamlMap) ((YamlList) value(key)).items().get(position);
        Shape.Block keys = new Shape.Block(item.keys(item.entry(given).orElseThrow()));
        return new Section(keys, given, path.child(key).child(position), bad, made);
    }

    private static Selection selection(Shape.Selected shape, YamlValue value) {
        Registry.Entry<?> entry = shape.entry(value).orElseThrow();
        YamlMap map = (YamlMap) value;
        UserProgram program = shape.open(value);
        String name = program == null
                ? entry.name()
                : String.valueOf(program.files().get(0).getFileName());
        String label = map.get("as") instanceof YamlScalar as && as.value() instanceof String text ? text : name;
        return new Selection(entry.name(), label, ValueCheck.values(entry.parameters(), map), program);
    }

    /** Returns a nested block. */
    public Section section(String key) {
        YamlMap inner = value(key) instanceof YamlMap block ? block : new YamlMap(Map.of(), origin(key));
        return new Section((Shape.Block) key(key).shape(), inner, path.child(key), bad, made);
    }

    /** Returns the blocks of a {@link Shape.Named} setting by name, in the order written; empty if it was omitted. */
    public Map<String, Section> sections(String key) {
        Shape.Block item = ((Shape.Named) key(key).shape()).item();
        Map<String, Section> sections = new LinkedHashMap<>();
        if (map.get(key) instanceof YamlMap named) {
            named.entries()
                    .forEach((name, entry) -> sections.put(
                            name,
                            new Section(
                                    item,
                                    (YamlMap) entry.value(),
                                    path.child(key).child(name),
                                    bad,
                                    made)));
        }
        return sections;
    }

    /** Returns every effective value of this block and its nested blocks with its origin, in declaration order. */
    public List<Setting> settings() {
        List<Setting> settings = new ArrayList<>();
        collect(map, path, settings);
        return settings;
    }

    private static void collect(YamlValue value, KeyPath path, List<Setting> settings) {
        if (value instanceof YamlMap block) {
            block.entries().forEach((key, entry) -> collect(entry.value(), path.child(key), settings));
        } else if (value instanceof YamlList list && list.items().stream().anyMatch(YamlMap.class::isInstance)) {
            for (int i = 0; i < list.items().size(); i++) {
                collect(list.items().get(i), path.child(i), settings);
            }
        } else if (value instanceof YamlList list) {
            String items = list.items().stream()
                    .map(item -> item instanceof YamlScalar scalar ? scalar.text() : item.described())
                    .collect(Collectors.joining(", ", "[", "]"));
            settings.add(new Setting(path.toString(), items, list.origin()));
        } else if (value instanceof YamlScalar scalar) {
            settings.add(new Setting(path.toString(), scalar.text(), scalar.origin()));
        }
    }

    private Key key(String name) {
        return shape.key(name).orElseThrow(() -> new IllegalStateException("no key " + path.child(name)));
    }

    private YamlValue value(String key) {
        YamlValue value = map.get(key);
        if (value == null) {
            throw new IllegalStateException("no value at " + path.child(key));
        }
        return value;
    }
}
