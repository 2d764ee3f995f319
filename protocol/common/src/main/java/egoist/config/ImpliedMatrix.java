package egoist.config;

import egoist.config.YamlValue.YamlMap;
import egoist.config.YamlValue.YamlScalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Expands an abbreviation in scenario files. In full, a setting such as {@code network.latency} names a model and its
 * data file, as in {@code {model: matrix, file: d.csv}}. The user may write just {@code d.csv} or {@code {file:
 * d.csv}}, and this class fills in the model {@code matrix}. If a setting accepts the model {@code links} or
 * {@code table} instead, this class fills in that one.
 */
final class ImpliedMatrix {
    /** The models that a file implies. A registry has at most one of them. */
    private static final List<String> MODELS = List.of("matrix", "links", "table");

    static final String FILE = "file";

    /** A data file has a dot or a slash, unlike a misspelt model, and is not a script. The JSON Schema uses this too. */
    static final String FILE_NAMES = "^(?!\\{|.*\\.py$)[^./]*[./].*$";

    private ImpliedMatrix() {}

    static boolean isOffered(Shape.Selected selected) {
        return model(selected).isPresent();
    }

    private static Optional<String> model(Shape.Selected selected) {
        return MODELS.stream().filter(selected.registry().names()::contains).findFirst();
    }

    /** Returns whether a value names a data file and no model. */
    static boolean isMeant(Shape.Selected selected, YamlValue value) {
        if (!isOffered(selected)) {
            return false;
        }
        if (value instanceof YamlMap map) {
            return map.get(FILE) != null && map.get(selected.discriminator()) == null;
        }
        return value instanceof YamlScalar scalar
                && scalar.value() instanceof String name
                && name.matches(FILE_NAMES)
                && !selected.registry().names().contains(name)
                && !selected.isProgram(name);
    }

    static YamlMap expand(Shape.Selected selected, YamlValue value) {
        Origin origin = value.origin();
        YamlMap map = value instanceof YamlMap written
                ? written
                : new YamlMap(Map.of(FILE, new YamlMap.Entry(origin, value)), origin);
        String model = model(selected).orElseThrow();
        return map.with(selected.discriminator(), origin, new YamlScalar(model, model, origin));
    }
}
