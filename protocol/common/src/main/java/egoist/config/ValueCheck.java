package egoist.config;

import egoist.config.YamlValue.YamlList;
import egoist.config.YamlValue.YamlMap;
import egoist.config.YamlValue.YamlScalar;
import egoist.protocol.parameter.ConflictException;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Percentages;
import egoist.protocol.parameter.Registry;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates a parsed configuration against the declared type ({@link Shape}) of each value. It finds unknown and
 * missing keys, wrong types, values out of range, and named files that cannot be read. It also creates each selected
 * policy or model, to detect parameters that contradict each other.
 */
final class ValueCheck {
    private static final Pattern DURATION = Pattern.compile(Durations.PATTERN);
    private static final Pattern RANGE = Pattern.compile(RangeText.PATTERN);

    private final YamlMap root;
    private final Violations violations;
    private final Set<KeyPath> bad;
    private final Map<KeyPath, Object> made;
    private final Map<FromFile, Object> fromFiles;
    private final List<Problem> problems;
    private final Map<String, Object> fitted = new LinkedHashMap<>();

    /** The cache key of an object that a registry entry built from a data file. */
    record FromFile(String kind, String name, Map<String, Object> values) {}

    /**
     * @param bad receives the paths of the problems
     * @param made receives the objects that the registries' factories make, so that large files are read once
     * @param fromFiles objects that earlier checks made from files; new ones are added
     * @param problems receives the problems, at most one for each path
     */
    ValueCheck(
            Format format,
            YamlMap root,
            Set<KeyPath> bad,
            Map<KeyPath, Object> made,
            Map<FromFile, Object> fromFiles,
            List<Problem> problems) {
        this.root = root;
        this.violations = new Violations(format, root);
        this.bad = bad;
        this.made = made;
        this.fromFiles = fromFiles;
        this.problems = problems;
    }

    /** Returns, by dotted key, the values for omitted parameters whose defaults would conflict with given ones. */
    Map<String, Object> check(Shape shape) {
        check(shape, shape, root, KeyPath.ROOT);
        return fitted;
    }

    /**
     * @param reportedShape the shape to name in error messages; it differs from {@code shape} where a single value stands for a
     *     list
     */
    private void check(Shape shape, Shape reportedShape, YamlValue value, KeyPath path) {
        if (shape instanceof Shape.Several several && value instanceof YamlList list) {
            if (list.items().isEmpty() && !several.mayBeEmpty()) {
                found(path, violations.empty(value, path));
            }
            for (int i = 0; i < list.items().size(); i++) {
                check(several.item(), several.item(), list.items().get(i), path.child(i));
            }
        } else if (shape instanceof Shape.Several several) {
            check(several.item(), several, value, path);
        } else if (value instanceof YamlScalar scalar
                && scalar.value() instanceof Double number
                && !Double.isFinite(number)) {
            found(path, violations.notFinite(scalar, path));
        } else if (shape instanceof Shape.Scalar scalar) {
            scalar(scalar, reportedShape, value, path);
        } else if (shape instanceof Shape.Sweep && shape.of(value) instanceof Shape.Selected table) {
            check(table, table, value, path);
        } else if (shape instanceof Shape.Sweep sweep) {
            sweep(sweep, value, path);
        } else if (shape instanceof Shape.Selected selected && ImpliedMatrix.isMeant(selected, value)) {
            entry(selected, reportedShape, ImpliedMatrix.expand(selected, value), path);
        } else if (shape instanceof Shape.Selected selected && value instanceof YamlScalar name) {
            name(selected, reportedShape, name, path);
        } else if (!(value instanceof YamlMap map)) {
            found(path, violations.wrongType(value, path, reportedShape));
        } else if (shape instanceof Shape.Sweeps) {
            int known = problems.size();
            new AxisReader(problems).read(value, path);
            if (problems.size() > known) {
                bad.add(path);
            }
        } else if (shape instanceof Shape.Named named) {
            map.entries().forEach((name, entry) -> check(named.item(), named.item(), entry.value(), path.child(name)));
        } else if (shape instanceof Shape.Selected selected) {
            entry(selected, reportedShape, map, path);
        } else {
            keys(((Shape.Block) shape).keys(), reportedShape, map, path);
        }
    }

    private void keys(List<Key> keys, Shape reportedShape, YamlMap map, KeyPath path) {
        Set<String> unknown = new LinkedHashSet<>(map.entries().keySet());
        List<String> names = keys.stream().map(Key::name).toList();
        names.forEach(unknown::remove);
        // A misspelt key counts as invalid, so that its absence causes no second error.
        unknown.stream()
                .flatMap(key -> Nearest.of(key, names).stream())
                .filter(meant -> map.get(meant) == null)
                .forEach(meant -> bad.add(path.child(meant)));
        for (Key key : keys) {
            YamlValue value = map.get(key.name());
            if (value != null) {
                check(key.shape(), key.shape(), value, path.child(key.name()));
            } else if (key.required()) {
                found(path.child(key.name()), violations.missingKey(map, path, key.name(), reportedShape));
            }
        }
        unknown.forEach(key -> found(path.child(key), violations.unknownKey(map, path, key, reportedShape)));
    }

    /**
     * Checks a policy, model or other registry entry that the configuration selects by its name alone, without
     * parameters.
     */
    private void name(Shape.Selected selected, Shape reportedShape, YamlScalar name, KeyPath path) {
        if (!(name.value() instanceof String text)) {
            found(path, violations.wrongType(name, path, reportedShape));
        } else if (!selected.registry().names().contains(text) && !selected.isProgram(text)) {
            found(path, violations.notAllowed(name, path, selected));
        } else if (opens(selected, name, name, path)) {
            selected(selected, selected.entry(name).orElseThrow(), name, path);
        }
    }

    /** Returns false, and records an error, if the name refers to a user program that cannot be opened. */
    private boolean opens(Shape.Selected selected, YamlValue value, YamlScalar name, KeyPath path) {
        Problem problem = selected.isProgram(name.text()) ? ProgramCheck.problem(selected, value, name, path) : null;
        if (problem != null) {
            found(path, problem);
        }
        return problem == null;
    }

    /** Checks a registry entry that is selected by a map with its name and parameters. */
    private void entry(Shape.Selected selected, Shape reportedShape, YamlMap map, KeyPath path) {
        KeyPath place = path.child(selected.discriminator());
        YamlValue name = map.get(selected.discriminator());
        if (name instanceof YamlScalar scalar
                && scalar.value() instanceof String
                && !opens(selected, map, scalar, place)) {
            return;
        }
        Optional<? extends Registry.Entry<?>> entry = selected.entry(map);
        if (entry.isPresent()) {
            keys(selected.keys(entry.get()), reportedShape, map, path);
            selected(selected, entry.get(), map, path);
        } else if (name == null) {
            found(place, violations.missingKey(map, path, selected.discriminator(), reportedShape));
        } else if (name instanceof YamlScalar scalar && scalar.value() instanceof String) {
            found(place, violations.notAllowed(name, place, selected));
        } else {
            found(place, violations.wrongType(name, place, new Shape.Scalar(selected.name())));
        }
    }

    private void selected(Shape.Selected selected, Registry.Entry<?> entry, YamlValue value, KeyPath path) {
        if (value instanceof YamlScalar) {
            for (Parameter parameter : entry.parameters()) {
                if (Key.of(parameter).required()) {
                    found(
                            path,
                            Problem.of(
                                    ConfigCodes.MISSING_KEY,
                                    value.origin(),
                                    path,
                                    "'" + entry.name() + "' needs '" + parameter.name() + "'",
                                    "write {" + selected.discriminator() + ": " + entry.name() + ", " + parameter.name()
                                            + ": ...}"));
                }
            }
        }
        if (bad.stream().noneMatch(path::covers)) {
            Map<String, Object> values = value instanceof YamlMap map ? values(entry.parameters(), map) : Map.of();
            try {
                String kind = selected.registry().kind();
                // A user's program may pass on the conflict of a built-in policy, whose parameters are not its own.
                boolean builtIn = selected.registry().entries().contains(entry);
                made.put(path, builtIn ? makeFitted(kind, entry, values, path) : make(kind, entry, values));
            } catch (IllegalArgumentException e) {
                found(path, refusal(selected, entry, value, path, String.valueOf(e.getMessage())));
            }
        }
    }

    /** Changes a default only after the factory has refused it, and at most once. */
    private Object makeFitted(String kind, Registry.Entry<?> entry, Map<String, Object> values, KeyPath path) {
        try {
            return make(kind, entry, values);
        } catch (ConflictException conflict) {
            Map.Entry<String, Object> solution =
                    conflict.solutionKeeping(values.keySet()).orElseThrow(() -> conflict);
            Map<String, Object> solved = new LinkedHashMap<>(values);
            solved.put(solution.getKey(), solution.getValue());
            fitted.put(path.child(solution.getKey()).toString(), solution.getValue());
            return makeFitted(kind, entry, solved, path);
        }
    }

    private Object make(String kind, Registry.Entry<?> entry, Map<String, Object> values) {
        boolean file = entry.parameters().stream()
                .anyMatch(parameter -> parameter.kind() == Parameter.Kind.FILE && values.containsKey(parameter.name()));
        return file
                ? fromFiles.computeIfAbsent(new FromFile(kind, entry.name(), values), key -> entry.create(values))
                : entry.create(values);
    }

    /**
     * Converts a factory's failure to an error. If the message mentions a file, the error points at the setting that
     * names the file.
     */
    private static Problem refusal(
            Shape.Selected selected, Registry.Entry<?> entry, YamlValue value, KeyPath path, String message) {
        if (value instanceof YamlMap map) {
            Map<String, Object> given = values(entry.parameters(), map);
            for (Parameter parameter : entry.parameters()) {
                boolean blamed = parameter.kind() == Parameter.Kind.FILE
                        && given.get(parameter.name()) instanceof Path file
                        && message.contains(file.toString());
                YamlValue named = map.get(parameter.name());
                if (blamed && named != null) {
                    return Problem.of(ConfigCodes.FILE, named.origin(), path.child(parameter.name()), message);
                }
            }
        }
        return Problem.of(
                ConfigCodes.NOT_TOGETHER,
                value.origin(),
                path,
                selected.registry().kind() + " '" + entry.name() + "': " + message);
    }

    /**
     * Returns the values that {@code map} gives for {@code parameters}, in the form that
     * {@link egoist.protocol.parameter.Parameters} takes. Files become absolute paths.
     */
    static Map<String, Object> values(List<Parameter> parameters, YamlMap map) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (Parameter parameter : parameters) {
            if (map.get(parameter.name()) instanceof YamlScalar scalar
                    && scalar.value() != null
                    && !scalar.origin().equals(Origin.DEFAULT)) {
                boolean file = parameter.kind() == Parameter.Kind.FILE;
                values.put(parameter.name(), file ? scalar.origin().source().resolve(scalar.text()) : scalar.value());
            }
        }
        return values;
    }

    private void scalar(Shape.Scalar shape, Shape reportedShape, YamlValue value, KeyPath path) {
        Parameter parameter = shape.parameter();
        if (!(value instanceof YamlScalar scalar) || !hasKind(scalar.value(), parameter)) {
            found(path, violations.wrongType(value, path, reportedShape));
        } else if (scalar.value() instanceof Number number) {
            within(parameter, number.doubleValue(), reportedShape, scalar, path, scalar.shown());
        } else if (parameter.kind() == Parameter.Kind.NUMBER && !isNone(scalar.value(), parameter)) {
            within(parameter, Percentages.fraction(scalar.text()), reportedShape, scalar, path, scalar.shown());
        } else if (parameter.kind() == Parameter.Kind.CHOICE
                && !parameter.allowed().contains(String.valueOf(scalar.value()))) {
            found(path, violations.notAllowed(value, path, reportedShape));
        } else if (parameter.kind() == Parameter.Kind.FILE && scalar.text().isEmpty()) {
            found(path, violations.emptyText(value, path, reportedShape));
        } else if (parameter.kind() == Parameter.Kind.FILE) {
            file(scalar, path, parameter.allowed().contains(Parameter.FOLDER));
        } else if (parameter.kind() == Parameter.Kind.DURATION) {
            if (DURATION.matcher(scalar.text()).find()) {
                within(parameter, (double) Durations.micros(scalar.text()), reportedShape, scalar, path, scalar.text());
            } else {
                found(path, violations.pattern(scalar, path, reportedShape));
            }
        }
    }

    private static boolean hasKind(@Nullable Object value, Parameter parameter) {
        return switch (parameter.kind()) {
            case INTEGER -> isWhole(value);
            case NUMBER ->
                value instanceof Number
                        || isNone(value, parameter)
                        || (parameter.allowed().contains(Parameter.PERCENT)
                                && Percentages.matches(String.valueOf(value)));
            case FLAG -> value instanceof Boolean;
            case TEXT -> value instanceof String || (parameter.max() > 0 && isWhole(value));
            case CHOICE ->
                value instanceof String
                        || (value instanceof Boolean && parameter.allowed().contains(value.toString()));
            case DURATION, FILE -> value instanceof String;
        };
    }

    private static boolean isNone(@Nullable Object value, Parameter parameter) {
        return Parameter.NONE.equals(value) && parameter.allowed().contains(Parameter.NONE);
    }

    private static boolean isWhole(@Nullable Object value) {
        return value instanceof Number number
                && (!(value instanceof Double) || number.doubleValue() == Math.rint(number.doubleValue()));
    }

    private boolean within(
            Parameter parameter, double number, Shape reportedShape, YamlValue value, KeyPath path, String shown) {
        if (number < parameter.min() || number > parameter.max()) {
            found(path, violations.outOfRange(value, path, reportedShape, shown));
            return false;
        }
        return true;
    }

    private void file(YamlScalar scalar, KeyPath path, boolean orFolder) {
        String refusal;
        List<String> help = new ArrayList<>();
        try {
            Path file = scalar.origin().source().resolve(scalar.text());
            refusal = orFolder && Files.isDirectory(file) ? null : FileCheck.refusal(file);
            FileCheck.near(file).ifPresent(near -> help.add("did you mean '" + near.getFileName() + "'?"));
            if (!file.toString().equals(scalar.text())) {
                help.add("looked for " + file);
            }
        } catch (InvalidPathException e) {
            refusal = "not a path: " + e.getReason();
        }
        if (refusal != null) {
            String message = "'" + scalar.shown() + "': " + refusal;
            found(path, new Problem(ConfigCodes.FILE, scalar.origin(), path.toString(), message, help));
        }
    }

    private void sweep(Shape.Sweep shape, YamlValue value, KeyPath path) {
        Shape.Scalar one = new Shape.Scalar(shape.parameter());
        if (value instanceof YamlList list) {
            if (list.items().isEmpty()) {
                found(path, violations.empty(value, path));
            } else if (list.items().stream()
                            .map(ValueCheck::comparable)
                            .distinct()
                            .count()
                    < list.items().size()) {
                found(path, violations.twice(value, path));
            }
            for (int i = 0; i < list.items().size(); i++) {
                check(one, one, list.items().get(i), path.child(i));
            }
        } else if (value instanceof YamlScalar scalar && scalar.value() instanceof String text) {
            if (shape.isWord(text)) {
                return;
            }
            if (!RANGE.matcher(text).find()) {
                found(path, violations.pattern(scalar, path, shape));
                return;
            }
            try {
                for (int number : RangeText.values(text)) {
                    if (!within(shape.parameter(), number, one, value, path, Integer.toString(number))) {
                        return;
                    }
                }
            } catch (IllegalArgumentException e) {
                found(path, Problem.of(ConfigCodes.NOT_A_RANGE, value.origin(), path, String.valueOf(e.getMessage())));
            }
        } else {
            scalar(one, shape, value, path);
        }
    }

    /** Normalizes a value for comparison, so that 2 equals 2.0 as in JSON. */
    private static Object comparable(YamlValue value) {
        return value instanceof YamlScalar scalar && scalar.value() != null
                ? scalar.value() instanceof Number number ? number.doubleValue() : scalar.value()
                : value;
    }

    private void found(KeyPath path, Problem problem) {
        if (bad.add(path)) {
            problems.add(Violations.withCommaHelp(problem));
        }
    }
}
