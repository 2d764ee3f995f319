package egoist.config;

import egoist.config.YamlValue.YamlList;
import egoist.config.YamlValue.YamlMap;
import egoist.config.YamlValue.YamlScalar;
import egoist.io.Shell;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Registry;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the error messages for invalid configuration values, such as an unknown key or a number out of range. A
 * message says what is allowed, and where possible suggests a correction. {@link ValueCheck} finds the errors.
 */
final class Violations {
    /** Matches ranges in unsupported notations, such as {@code 2-8}, so that the error can suggest {@code 2..8}. */
    private static final Pattern OTHER_RANGE =
            Pattern.compile("\\[?([0-9]{1,9}) *(?:-|\u2013|\\.|\\.{3}|:|to|\u2026) *([0-9]{1,9})\\]?");

    private static final Pattern THOUSANDS = Pattern.compile("(?<![0-9])[1-9][0-9]{0,2}(?:,[0-9]{3}){1,3}(?![0-9])");

    private static final List<Code> SPLIT_NUMBER_CODES =
            List.of(ConfigCodes.OUT_OF_RANGE, ConfigCodes.NOT_A_RANGE, ConfigCodes.UNKNOWN_KEY);

    private final Format format;

    private final YamlMap root;

    Violations(Format format, YamlMap root) {
        this.format = format;
        this.root = root;
    }

    /** Explains an error in a number like {@code 2,000}, which a range, a YAML list or a YAML map splits at the comma. */
    static Problem withCommaHelp(Problem problem) {
        Origin origin = problem.origin();
        Matcher number = THOUSANDS.matcher(origin.source().line(origin.line()));
        int start = origin.column() - 1;
        while (SPLIT_NUMBER_CODES.contains(problem.code()) && number.find()) {
            if (number.start() < start + origin.length() && start < number.end()) {
                List<String> help = new ArrayList<>(problem.help());
                help.add(
                        0,
                        "a comma separates values; if " + number.group() + " is one number, write "
                                + number.group().replace(",", ""));
                return new Problem(problem.code(), origin, problem.path(), problem.message(), help);
            }
        }
        return problem;
    }

    Problem notFinite(YamlScalar value, KeyPath path) {
        return Problem.of(
                ConfigCodes.NOT_FINITE, value.origin(), path, "a setting must be finite, not '" + value.shown() + "'");
    }

    Problem outOfRange(YamlValue value, KeyPath path, Shape shape, String shown) {
        boolean perCent = shape instanceof Shape.Scalar scalar
                && scalar.parameter().allowed().contains(Parameter.PERCENT)
                && shown.matches("[1-9][0-9]{0,8}(\\.[0-9]+)?")
                && Double.parseDouble(shown) / 100 <= scalar.parameter().max();
        return new Problem(
                ConfigCodes.OUT_OF_RANGE,
                value.origin(),
                path.toString(),
                "must be " + shape.expects() + ", not " + shown,
                perCent ? List.of("for per cent, write " + shown + "%") : List.of());
    }

    Problem empty(YamlValue value, KeyPath path) {
        return Problem.of(ConfigCodes.WRONG_COUNT, value.origin(), path, "the list is empty: give at least one");
    }

    Problem twice(YamlValue value, KeyPath path) {
        return Problem.of(ConfigCodes.WRONG_COUNT, value.origin(), path, "the list contains the same value twice");
    }

    Problem emptyText(YamlValue value, KeyPath path, Shape shape) {
        return Problem.of(ConfigCodes.WRONG_TYPE, value.origin(), path, "must be " + shape.expects() + ", not empty");
    }

    Problem wrongType(YamlValue value, KeyPath path, Shape shape) {
        List<String> help = new ArrayList<>();
        if (shape instanceof Shape.Scalar scalar && value instanceof YamlScalar written) {
            Parameter.Kind kind = scalar.parameter().kind();
            String text = written.shown();
            boolean number = kind == Parameter.Kind.INTEGER || kind == Parameter.Kind.NUMBER;
            if (written.value() instanceof String
                    && number
                    && (text.matches("[0-9][0-9_]*") || THOUSANDS.matcher(text).matches())) {
                help.add("write it as " + text.replaceAll("[_,]", ""));
            } else if (kind == Parameter.Kind.FLAG && text.matches("(?i)yes|on")) {
                help.add("write true");
            } else if (kind == Parameter.Kind.FLAG && text.matches("(?i)no|off")) {
                help.add("write false");
            } else if (scalar.parameter().allowed().contains(Parameter.PERCENT) && text.matches("0?\\.[0-9]+")) {
                help.add("write a share as a percentage: "
                        + new BigDecimal(text).movePointRight(2).toPlainString() + "%");
            } else if (kind == Parameter.Kind.TEXT && written.value() != null) {
                help.add("put it in quotes: \"" + text + "\"");
            } else if (kind == Parameter.Kind.DURATION && written.value() instanceof Number) {
                String unit = String.valueOf(scalar.parameter().defaultValue()).endsWith("ms") ? "ms" : "s";
                help.add("add a unit: us, ms, s, m, h or d, as in " + text + unit);
            } else if (kind == Parameter.Kind.CHOICE
                    && written.value() instanceof Number
                    && path.parent().isRoot()) {
                format.keysFor(path.toString()).stream()
                        .filter(other -> !other.equals(path) && other.parent().isRoot())
                        .forEach(other -> help.add("for a number, you may mean '" + other + "'"));
            }
        }
        sweepHelp(value, path, shape).ifPresent(help::add);
        Code code = shape instanceof Shape.Scalar scalar
                        && scalar.parameter().kind() == Parameter.Kind.DURATION
                        && value instanceof YamlScalar written
                        && written.value() instanceof Number
                ? ConfigCodes.NOT_A_DURATION
                : ConfigCodes.WRONG_TYPE;
        String end = value instanceof YamlScalar written && written.value() == null
                ? ", but is empty"
                : ", not " + value.described();
        return new Problem(code, value.origin(), path.toString(), "must be " + shape.expects() + end, help);
    }

    /** Says how to vary a setting that takes one value but was given several, if the format has sweeps. */
    private Optional<String> sweepHelp(YamlValue value, KeyPath path, Shape shape) {
        if (!(shape instanceof Shape.Scalar scalar)
                || scalar.parameter().kind() == Parameter.Kind.TEXT
                || format.root().keys().stream().noneMatch(key -> key.shape() instanceof Shape.Sweeps)) {
            return Optional.empty();
        }
        if (value instanceof YamlList) {
            return Optional.of("to compare several values, move the list below 'sweep:', as '" + path + ": [...]'");
        }
        return value instanceof YamlScalar written
                        && written.shown().contains(",")
                        && value.origin().source().kind() == Source.Kind.SET
                        && !THOUSANDS.matcher(written.shown()).matches()
                ? Optional.of(
                        "to compare several values, write --set " + Shell.word("sweep." + path + "=" + written.shown()))
                : Optional.empty();
    }

    Problem pattern(YamlScalar value, KeyPath path, Shape shape) {
        if (shape instanceof Shape.Sweep) {
            Matcher other = OTHER_RANGE.matcher(value.shown());
            String[] help = other.matches()
                    ? new String[] {"write it as " + other.group(1) + ".." + other.group(2)}
                    : new String[0];
            return Problem.of(
                    ConfigCodes.NOT_A_RANGE,
                    value.origin(),
                    path,
                    "must be " + shape.expects() + ", not " + value.described(),
                    help);
        }
        return Problem.of(
                ConfigCodes.NOT_A_DURATION,
                value.origin(),
                path,
                "must be " + shape.expects() + ", not '" + value.shown() + "'",
                sweepHelp(value, path, shape).orElse("a number and a unit: 500us, 20ms, 35s, 10m, 2h, 1d"));
    }

    Problem notAllowed(YamlValue value, KeyPath path, Shape shape) {
        Shape inner = shape.single();
        String shown = value instanceof YamlScalar scalar && scalar.value() instanceof String
                ? "'" + scalar.shown() + "'"
                : value.described();
        Collection<String> allowed = List.of();
        String message = shown + " is not allowed here";
        if (inner instanceof Shape.Selected selected) {
            allowed = selected.registry().names();
            message = "there is no " + selected.registry().kind() + " " + shown
                    + (shown.startsWith("'{") ? "; a map needs quotes only in a sweep" : "")
                    + (allowed.isEmpty() ? "; name a file that ends in .py, .java or .jar" : "");
        } else if (inner instanceof Shape.Scalar scalar) {
            allowed = scalar.parameter().allowed();
            message = shown + " is not an allowed value";
        }
        List<String> help = inner instanceof Shape.Selected selected
                        && value instanceof YamlScalar name
                        && isProgramBeside(selected, name)
                ? List.of("a program's name needs a '/' unless it ends in .py; write './" + name.shown() + "'")
                : help(
                        value instanceof YamlScalar scalar ? scalar.shown() : "a list or map",
                        allowed,
                        List.of(),
                        "allowed: ");
        return new Problem(ConfigCodes.NOT_ALLOWED, value.origin(), path.toString(), message, help);
    }

    /** Returns whether a name would be that of a program if it began with {@code ./}. */
    private static boolean isProgramBeside(Shape.Selected selected, YamlScalar name) {
        try {
            return selected.isProgram("./" + name.text())
                    && Files.isRegularFile(name.origin().source().resolve(name.text()));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    Problem unknownKey(YamlMap value, KeyPath path, String key, Shape shape) {
        List<String> allowed = new ArrayList<>();
        List<String> homes = new ArrayList<>();
        List<String> help = new ArrayList<>();
        String message = "unknown key '" + ErrorWording.excerpt(key) + "'";
        Shape inner = shape.single();
        if (inner instanceof Shape.Block block) {
            block.keys().forEach(known -> allowed.add(known.name()));
            if (Nearest.meanings(key).stream().noneMatch(allowed::contains)) {
                format.keysFor(key).forEach(other -> homes.add(home(key, other)));
            }
        } else if (inner instanceof Shape.Selected selected) {
            Optional<? extends Registry.Entry<?>> entry = selected.entry(value);
            entry.ifPresent(named -> selected.keys(named).forEach(known -> allowed.add(known.name())));
            message = "'" + ErrorWording.excerpt(key) + "' is not a parameter of "
                    + selected.registry().kind() + " '"
                    + entry.map(Registry.Entry::name).orElse("?") + "'";
            List<String> owners = owners(selected.registry(), key);
            if (!owners.isEmpty()) {
                help.add("it is a parameter of " + String.join(", ", owners));
            }
        }
        help.addAll(help(key, allowed, homes, "allowed here: "));
        KeyPath place = path.child(key);
        return new Problem(
                ConfigCodes.UNKNOWN_KEY, root.keyOrigin(place), ErrorWording.excerpt(place.toString()), message, help);
    }

    private static String home(String written, KeyPath key) {
        KeyPath block = key.parent();
        String name = String.valueOf(key.parts().get(block.parts().size()));
        return (name.equals(written) ? "'" + name + "'" : "you may mean '" + name + "', which") + " belongs "
                + (block.isRoot() ? "at the top level" : "under '" + block + "'");
    }

    Problem missingKey(YamlMap map, KeyPath path, String key, Shape shape) {
        List<String> help = new ArrayList<>();
        Shape missing = shape.single().below(map, key);
        if (missing != null) {
            help.add("'" + key + "' is " + missing.expects());
        }
        Nearest.of(key, map.entries().keySet()).ifPresent(close -> help.add("is it misspelled as '" + close + "'?"));
        return new Problem(
                ConfigCodes.MISSING_KEY,
                root.keyOrigin(path),
                path.child(key).toString(),
                "'" + key + "' must be given",
                help);
    }

    private static <T> List<String> owners(Registry<T> registry, String key) {
        return registry.entries().stream()
                .filter(entry -> entry.parameters().stream()
                        .anyMatch(parameter -> parameter.name().equals(key)))
                .map(Registry.Entry::name)
                .toList();
    }

    /**
     * Suggests the nearest allowed name, and the blocks in which the wrong name would be valid. Without a suggestion,
     * lists all names.
     */
    private static List<String> help(
            String wrong, Collection<String> allowed, List<String> homes, String introduction) {
        List<String> help = new ArrayList<>();
        Nearest.question(wrong, allowed).ifPresent(help::add);
        help.addAll(homes);
        if (help.isEmpty() && !allowed.isEmpty()) {
            help.add(introduction + String.join(", ", allowed));
        }
        return help;
    }
}
