package egoist.config;

import egoist.config.YamlValue.YamlList;
import egoist.config.YamlValue.YamlMap;
import egoist.config.YamlValue.YamlScalar;
import egoist.protocol.parameter.Parameter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the values from command-line options and environment variables into a parsed configuration file. This happens
 * before validation, so these values are checked in the same way as those in the file.
 */
final class Overrides {
    private static final Pattern PART = Pattern.compile("([^.\\[\\]]+)|\\[([0-9]{1,6})\\]");

    private final Shape root;
    private final List<Problem> problems;

    /** Whether a value may replace one that the configuration already has. */
    private final boolean replaces;

    Overrides(Shape root, List<Problem> problems) {
        this(root, problems, true);
    }

    private Overrides(Shape root, List<Problem> problems, boolean replaces) {
        this.root = root;
        this.problems = problems;
        this.replaces = replaces;
    }

    /** Returns an instance for the dotted keys of a file, in which a second value for a key is an error. */
    static Overrides refusingDuplicates(Shape root, List<Problem> problems) {
        return new Overrides(root, problems, false);
    }

    /** Returns the keys and list indices of a dotted path; empty if it is malformed. */
    static List<Object> keys(String path) {
        return parts(Source.DEFAULTS, path).stream().map(Part::key).toList();
    }

    /** One key or list index of a dotted path, with its location in the override's text. */
    private record Part(Object key, Origin origin) {}

    /**
     * Returns the tree with one override applied. If the override is invalid, records an error and returns the tree
     * unchanged.
     */
    YamlMap apply(YamlMap tree, GivenSetting setting) {
        Source source = setting.source();
        String text = source.text();
        if (source.kind() != Source.Kind.SET) {
            List<Part> parts = whole(parts(source, setting.path()), source);
            return apply(tree, parts, isText(parts) ? literal(source, text, 0) : value(source, text, 0));
        }
        int equals = text.indexOf('=');
        if (equals <= 0) {
            problems.add(refused(
                    new Origin(source, 1, 1, Math.max(1, text.length())),
                    KeyPath.ROOT,
                    "a key, '=' and a value are needed, as in --set k=5"));
            return tree;
        }
        List<Part> parts = parts(source, text.substring(0, equals));
        if (parts.isEmpty()) {
            problems.add(refused(
                    new Origin(source, 1, 1, equals),
                    KeyPath.ROOT,
                    "'" + text.substring(0, equals)
                            + "' is not a key: separate keys with dots, as in policies[0].epsilon"));
            return tree;
        }
        return apply(tree, parts, given(parts, source, text.substring(equals + 1), equals + 1));
    }

    /**
     * Returns the configuration tree with {@code value} set at {@code path}. {@code origin} is the location at which
     * the key was written, for error messages.
     */
    YamlMap apply(YamlMap tree, KeyPath path, Origin origin, YamlValue value) {
        return apply(
                tree, path.parts().stream().map(key -> new Part(key, origin)).toList(), value);
    }

    /**
     * Returns the parts of a key with the whole text of {@code source} as their location. The text of a flag or
     * variable contains only the value, so errors about the key point at the value.
     */
    private static List<Part> whole(List<Part> parts, Source source) {
        Origin origin = new Origin(source, 1, 1, Math.max(1, source.text().length()));
        return parts.stream().map(part -> new Part(part.key(), origin)).toList();
    }

    /**
     * Whether the setting accepts any text. If so, the value of a flag or variable is taken literally, not parsed as
     * YAML.
     */
    private boolean isText(List<Part> parts) {
        return shape(parts) instanceof Shape.Scalar scalar
                && (scalar.parameter().kind() == Parameter.Kind.TEXT
                        || scalar.parameter().kind() == Parameter.Kind.FILE);
    }

    private @Nullable Shape shape(List<Part> parts) {
        @Nullable Shape shape = root;
        for (Part part : parts) {
            shape = shape == null ? null : shape.below(new YamlMap(Map.of(), part.origin()), part.key());
        }
        return shape;
    }

    private static YamlValue literal(Source source, String text, int before) {
        return new YamlScalar(text, text, new Origin(source, 1, before + 1, Math.max(1, text.length())));
    }

    /**
     * Parses the value of a {@code --set} as YAML, with two exceptions. For a text setting, a leading bracket is
     * literal, as in an IPv6 address. For a list setting, the enclosing brackets may be omitted.
     */
    private @Nullable YamlValue given(List<Part> parts, Source source, String text, int before) {
        if (shape(parts) instanceof Shape.Several && isBareList(source, text)) {
            return value(source, "[" + text + "]", before - 1);
        }
        return text.startsWith("[") && isText(parts) ? literal(source, text, before) : value(source, text, before);
    }

    private static boolean isBareList(Source source, String text) {
        return text.contains("{")
                && YamlReader.read(source, "[" + text + "]", 1, new ArrayList<>()) instanceof YamlList list
                && list.items().size() > 1;
    }

    private YamlMap apply(YamlMap tree, List<Part> parts, @Nullable YamlValue value) {
        if (value == null) {
            return tree;
        }
        YamlValue changed = put(root, tree, parts, KeyPath.ROOT, value);
        return changed instanceof YamlMap map ? map : tree;
    }

    /**
     * @param before the number of characters that precede the value in the source
     */
    private @Nullable YamlValue value(Source source, String text, int before) {
        int known = problems.size();
        YamlValue value = YamlReader.read(source, text, before + 1, problems);
        if (value == null && problems.size() == known) {
            return new YamlScalar(null, "", new Origin(source, 1, before + 1, 1));
        }
        return value;
    }

    private static List<Part> parts(Source source, String path) {
        List<Part> parts = new ArrayList<>();
        Matcher matcher = PART.matcher(path);
        int at = 0;
        while (at < path.length()) {
            if (at > 0 && path.charAt(at) == '.') {
                at++;
            }
            if (!matcher.find(at) || matcher.start() != at) {
                return List.of();
            }
            boolean index = matcher.group(2) != null;
            Object key = index
                    ? (Object) Integer.valueOf(matcher.group(2))
                    : matcher.group(1).strip();
            parts.add(new Part(key, new Origin(source, 1, at + 1, matcher.end() - at)));
            at = matcher.end();
        }
        return path.endsWith(".") ? List.of() : parts;
    }

    /** Returns the value at {@code path} with the override applied inside it, or null if the override is invalid. */
    private @Nullable YamlValue put(
            @Nullable Shape shape, @Nullable YamlValue old, List<Part> parts, KeyPath path, YamlValue value) {
        if (path.parts().size() == parts.size()) {
            return mayPut(old, parts.get(0).origin(), path)
                    ? Spellings.withoutPrograms(shape, listed(shape, value))
                    : null;
        }
        if (shape instanceof Shape.Sweeps) {
            return putAxis(old, parts, path, value);
        }
        Part part = parts.get(path.parts().size());
        YamlValue here = opened(shape, old, part);
        if (part.key() instanceof Integer index) {
            return putInList(shape, here, index, parts, path, value);
        }
        String key = (String) part.key();
        if (here instanceof YamlList list && key.matches("[0-9]{1,6}")) {
            return putInList(shape, list, Integer.parseInt(key), parts, path, value);
        }
        if (here instanceof YamlList list
                && !list.items().isEmpty()
                && shape != null
                && shape.single() instanceof Shape.Selected) {
            return putInEach(shape.single(), list, parts, path, value);
        }
        if (here != null && !(here instanceof YamlMap)) {
            problems.add(refused(part.origin(), path, "'" + path + "' is " + here.described() + ": it has no keys"));
            return null;
        }
        YamlMap map = here instanceof YamlMap present ? present : new YamlMap(Map.of(), part.origin());
        Shape below = shape == null ? null : shape.below(map, key);
        YamlValue changed = put(below, map.get(key), parts, path.child(key), value);
        if (changed == null) {
            return null;
        }
        YamlMap result = map.with(key, part.origin(), changed);
        return shape instanceof Shape.Selected selected
                        && key.equals(selected.discriminator())
                        && selected.registry().names().contains(changed instanceof YamlScalar name ? name.text() : "")
                ? withoutFormerKeys(selected, map, result)
                : result;
    }

    /**
     * When an override selects a different registry entry, such as another latency model, drops the file's keys that
     * only the previously selected entry accepts.
     */
    private static YamlMap withoutFormerKeys(Shape.Selected shape, YamlMap before, YamlMap after) {
        Set<String> former = parameters(shape, before);
        Set<String> present = parameters(shape, after);
        Map<String, YamlMap.Entry> entries = new LinkedHashMap<>(after.entries());
        entries.entrySet()
                .removeIf(entry -> former.contains(entry.getKey())
                        && !present.contains(entry.getKey())
                        && entry.getValue().keyOrigin().source().kind() == Source.Kind.FILE);
        return new YamlMap(entries, after.origin());
    }

    /**
     * Returns the parameter names of the registry entry that {@code map} selects. Returns an empty set for a user
     * program, because reading its parameters would require opening it.
     */
    private static Set<String> parameters(Shape.Selected shape, YamlMap map) {
        return map.get(shape.discriminator()) instanceof YamlScalar name
                        && shape.registry().names().contains(name.text())
                ? Stream.concat(
                                shape.registry().get(name.text()).parameters().stream()
                                        .map(Parameter::name),
                                shape.nestedKeys(shape.registry().get(name.text())).stream()
                                        .map(Key::name))
                        .collect(Collectors.toSet())
                : Set.of();
    }

    /**
     * Applies an override that sets an axis of a parameter sweep, that is, a setting to vary and its values. The
     * remaining parts of the override's key, joined by dots, are the name of the axis.
     */
    private @Nullable YamlValue putAxis(@Nullable YamlValue old, List<Part> parts, KeyPath path, YamlValue value) {
        KeyPath name = KeyPath.ROOT;
        List<Part> rest = parts.subList(path.parts().size(), parts.size());
        for (Part part : rest) {
            name = name.child(part.key());
        }
        Origin origin = rest.get(0).origin();
        YamlMap axes = old instanceof YamlMap map ? map : new YamlMap(Map.of(), origin);
        String axis = name.toString();
        return mayPut(axes.get(axis), origin, path.child(axis)) ? axes.with(axis, origin, value) : null;
    }

    /** Returns false, and records an error, if the key has a value that must not be replaced. */
    private boolean mayPut(@Nullable YamlValue old, Origin key, KeyPath path) {
        if (old == null || replaces) {
            return true;
        }
        problems.add(Problem.of(
                ConfigCodes.DUPLICATE_KEY,
                key,
                path,
                "'" + path + "' is given twice; also on line " + old.origin().line()));
        return false;
    }

    /** Splits a value such as {@code policies=a,b} into a list. This is safe because names contain no commas. */
    private static YamlValue listed(@Nullable Shape shape, YamlValue value) {
        if (!(shape instanceof Shape.Several)
                || !(value instanceof YamlScalar scalar)
                || !(scalar.value() instanceof String text)
                || !text.contains(",")) {
            return value;
        }
        List<YamlValue> items = new ArrayList<>();
        for (String item : text.split(",")) {
            items.add(new YamlScalar(item.strip(), item.strip(), value.origin()));
        }
        return new YamlList(items, value.origin());
    }

    /** Applies an override without an index, such as {@code applications.sources}, to every item of a list. */
    private @Nullable YamlValue putInEach(Shape item, YamlList list, List<Part> parts, KeyPath path, YamlValue value) {
        List<YamlValue> items = new ArrayList<>();
        for (YamlValue old : list.items()) {
            YamlValue changed = put(item, old, parts, path, value);
            if (changed == null) {
                return null;
            }
            items.add(changed);
        }
        return new YamlList(items, list.origin());
    }

    private @Nullable YamlValue putInList(
            @Nullable Shape shape,
            @Nullable YamlValue here,
            int index,
            List<Part> parts,
            KeyPath path,
            YamlValue value) {
        Origin origin = parts.get(path.parts().size()).origin();
        if (!(here instanceof YamlList list)) {
            problems.add(refused(origin, path, "'" + path + "' is not a list"));
            return null;
        }
        if (index >= list.items().size()) {
            problems.add(refused(
                    origin,
                    path.child(index),
                    "the list has no [" + index + "]; its last index is ["
                            + (list.items().size() - 1) + "]"));
            return null;
        }
        Shape below = shape == null ? null : shape.below(list, index);
        YamlValue changed = put(below, list.items().get(index), parts, path.child(index), value);
        if (changed == null) {
            return null;
        }
        List<YamlValue> items = new ArrayList<>(list.items());
        items.set(index, changed);
        return new YamlList(items, list.origin());
    }

    /**
     * Expands a shorthand value so that a key can be set inside it: {@code latency: matrix} becomes
     * {@code {model: matrix}}.
     */
    private @Nullable YamlValue opened(@Nullable Shape shape, @Nullable YamlValue old, Part part) {
        if (part.key() instanceof Integer && shape instanceof Shape.Several && old instanceof YamlScalar) {
            return new YamlList(List.of(old), old.origin());
        }
        Shape inner = shape == null ? null : shape.single();
        if (part.key() instanceof String
                && inner != null
                && old != null
                && inner.of(old) instanceof Shape.Selected selected) {
            // A later line of the same file may still name the model.
            return old instanceof YamlMap && !replaces ? old : Defaults.expand(selected, old);
        }
        return old instanceof YamlScalar scalar && scalar.value() == null ? null : old;
    }

    private static Problem refused(Origin origin, KeyPath path, String message) {
        return Problem.of(ConfigCodes.BAD_SET, origin, path, message);
    }
}
