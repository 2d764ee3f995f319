package egoist.config;

import egoist.config.YamlValue.YamlList;
import egoist.config.YamlValue.YamlMap;
import egoist.config.YamlValue.YamlScalar;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Rewrites dotted keys as nested maps, and lists as the comma-separated text that flags and variables use. */
final class Shorthands {
    private final Shape.Block root;
    private final Map<String, String> lists;
    private final List<Problem> problems;

    /** @param lists the paths of the settings that take several values, each with the text that an empty list stands for */
    Shorthands(Shape.Block root, Map<String, String> lists, List<Problem> problems) {
        this.root = root;
        this.lists = lists;
        this.problems = problems;
    }

    YamlMap expand(YamlMap written) {
        return joinLists(nest(written), "");
    }

    private YamlMap nest(YamlMap written) {
        Map<String, YamlMap.Entry> plain = new LinkedHashMap<>(written.entries());
        plain.keySet().removeIf(Shorthands::isDotted);
        YamlMap tree = new YamlMap(plain, written.origin());
        Overrides overrides = new Overrides(root, problems);
        for (Map.Entry<String, YamlMap.Entry> entry : written.entries().entrySet()) {
            if (!isDotted(entry.getKey())) {
                continue;
            }
            KeyPath path = new KeyPath(List.of((Object[]) entry.getKey().split("\\.", -1)));
            Origin origin = entry.getValue().keyOrigin();
            if (tree.at(path) == null) {
                tree = overrides.apply(tree, path, origin, entry.getValue().value());
            } else {
                problems.add(Problem.of(
                        ConfigCodes.DUPLICATE_KEY,
                        origin,
                        path,
                        "'" + path + "' is given twice; also on line "
                                + tree.keyOrigin(path).line()));
            }
        }
        return tree;
    }

    private static boolean isDotted(String key) {
        return key.matches("[^.]+(\\.[^.]+){1,8}");
    }

    private YamlMap joinLists(YamlMap map, String prefix) {
        YamlMap joined = map;
        for (Map.Entry<String, YamlMap.Entry> entry : map.entries().entrySet()) {
            String path = prefix + entry.getKey();
            YamlValue value = entry.getValue().value();
            String empty = lists.get(path);
            if (empty != null) {
                value = join(value, path, empty);
            } else if (value instanceof YamlMap inner) {
                value = joinLists(inner, path + ".");
            }
            joined = joined.with(entry.getKey(), entry.getValue().keyOrigin(), value);
        }
        return joined;
    }

    /**
     * Joins the items of a list into comma-separated text. Each item keeps its original spelling, so that an id prefix
     * such as {@code 0123} or {@code 12e4} is not reformatted as a number.
     */
    private YamlValue join(YamlValue value, String path, String empty) {
        if (value instanceof YamlScalar scalar && scalar.value() != null) {
            return new YamlScalar(scalar.text(), scalar.text(), value.origin());
        }
        if (!(value instanceof YamlList list)) {
            return value;
        }
        List<String> texts = new ArrayList<>();
        for (YamlValue item : list.items()) {
            if (item instanceof YamlScalar scalar
                    && scalar.value() != null
                    && !scalar.text().isBlank()) {
                texts.add(scalar.text());
            } else {
                problems.add(new Problem(
                        ConfigCodes.WRONG_TYPE,
                        item.origin(),
                        path,
                        "each item of the list must be text, not " + item.described(),
                        List.of("text that contains ': ' or starts with '[' needs quotes")));
            }
        }
        String text = texts.isEmpty() ? empty : String.join(", ", texts);
        return new YamlScalar(text, text, value.origin());
    }
}
