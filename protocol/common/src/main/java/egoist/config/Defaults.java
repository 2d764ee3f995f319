package egoist.config;

import egoist.config.YamlValue.YamlList;
import egoist.config.YamlValue.YamlMap;
import egoist.config.YamlValue.YamlScalar;
import egoist.protocol.parameter.Registry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Completes a parsed configuration by adding the default value of every missing key. It also expands two abbreviations.
 * The bare name of a model or policy becomes a map, so {@code matrix} becomes {@code {model: matrix}}. A single value
 * becomes a list if a list is expected. Values of the wrong type are left unchanged, because validation has already
 * reported them.
 */
final class Defaults {
    static final Origin FITTED = Origin.whole(Source.defaults("fitted default"));

    private Defaults() {}

    /**
     * Inserts adjusted defaults, which replace those that would conflict with given values, into a block and its nested
     * blocks.
     */
    static YamlMap put(YamlMap block, KeyPath path, Map<String, Object> fitted) {
        if (fitted.isEmpty()) {
            return block;
        }
        Map<String, YamlMap.Entry> entries = new LinkedHashMap<>(block.entries());
        entries.replaceAll((key, entry) ->
                new YamlMap.Entry(entry.keyOrigin(), putWithin(entry.value(), path.child(key), fitted)));
        fitted.forEach((dotted, value) -> {
            String key = dotted.substring(dotted.lastIndexOf('.') + 1);
            if (path.child(key).toString().equals(dotted)) {
                entries.put(key, new YamlMap.Entry(FITTED, new YamlScalar(value, value.toString(), FITTED)));
            }
        });
        return new YamlMap(entries, block.origin());
    }

    private static YamlValue putWithin(YamlValue value, KeyPath path, Map<String, Object> fitted) {
        if (value instanceof YamlList list) {
            List<YamlValue> items = IntStream.range(0, list.items().size())
                    .mapToObj(i -> putWithin(list.items().get(i), path.child(i), fitted))
                    .toList();
            return new YamlList(items, list.origin());
        }
        return value instanceof YamlMap block ? put(block, path, fitted) : value;
    }

    static YamlValue fill(Shape shape, YamlValue value) {
        if (shape instanceof Shape.Block block && value instanceof YamlMap map) {
            return fill(block.keys(), map);
        }
        if (shape instanceof Shape.Named named && value instanceof YamlMap map) {
            Map<String, YamlMap.Entry> entries = new LinkedHashMap<>(map.entries());
            entries.replaceAll(
                    (name, entry) -> new YamlMap.Entry(entry.keyOrigin(), fill(named.item(), entry.value())));
            return new YamlMap(entries, map.origin());
        }
        if (shape instanceof Shape.Several several) {
            List<YamlValue> items = value instanceof YamlList list ? list.items() : List.of(value);
            List<YamlValue> filled = new ArrayList<>();
            items.forEach(item -> filled.add(fill(several.item(), item)));
            return new YamlList(filled, value.origin());
        }
        if (shape.of(value) instanceof Shape.Selected selected) {
            YamlValue expanded = expand(selected, value);
            return selected.entry(expanded)
                    .map(entry -> selectedMap(selected, entry, expanded))
                    .orElse(expanded);
        }
        return value;
    }

    /**
     * Expands a model or policy that is given only by its name, such as {@code matrix}, to the equivalent map, such as
     * {@code {model: matrix}}. A file without a model is expanded by {@link ImpliedMatrix}.
     */
    static YamlValue expand(Shape.Selected selected, YamlValue value) {
        if (ImpliedMatrix.isMeant(selected, value)) {
            return ImpliedMatrix.expand(selected, value);
        }
        return value instanceof YamlScalar name
                ? new YamlMap(Map.of(selected.discriminator(), new YamlMap.Entry(name.origin(), name)), name.origin())
                : value;
    }

    private static YamlValue selectedMap(Shape.Selected selected, Registry.Entry<?> entry, YamlValue value) {
        return value instanceof YamlMap map ? fill(selected.keys(entry), map) : value;
    }

    private static YamlMap fill(List<Key> keys, YamlMap map) {
        Map<String, YamlMap.Entry> entries = new LinkedHashMap<>();
        for (Key key : keys) {
            YamlMap.Entry given = map.entries().get(key.name());
            if (given != null) {
                entries.put(key.name(), new YamlMap.Entry(given.keyOrigin(), fill(key.shape(), given.value())));
            } else if (key.defaultValue() != null) {
                YamlValue value = fill(key.shape(), YamlScalar.ofDefault(key.defaultValue()));
                entries.put(key.name(), new YamlMap.Entry(Origin.DEFAULT, value));
            } else if (key.shape() instanceof Shape.Block block) {
                YamlMap nothing = new YamlMap(Map.of(), Origin.DEFAULT);
                entries.put(key.name(), new YamlMap.Entry(Origin.DEFAULT, fill(block, nothing)));
            }
        }
        map.entries().forEach(entries::putIfAbsent);
        return new YamlMap(entries, map.origin());
    }
}
