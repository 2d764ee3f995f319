package egoist.config;

import egoist.config.YamlValue.YamlMap;
import egoist.config.YamlValue.YamlScalar;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and validates a YAML configuration file, such as a simulator scenario or a node's settings, and reports all its
 * errors at once. It applies overrides from the command line and fills in defaults. A {@link Format} defines which keys
 * and values are allowed. A file may write nested keys with dots, as in {@code game.epochs}.
 */
public final class ConfigReader {
    private final Format format;
    private final CrossCheck crossCheck;
    private final boolean needsFiles;
    /** The paths of the text settings that accept a YAML list, each with the text that an empty list stands for. */
    private final Map<String, String> lists;

    /**
     * Caches the objects built from data files, so that reading a configuration again with other overrides does not
     * parse those files again.
     */
    private final Map<ValueCheck.FromFile, Object> fromFiles = new HashMap<>();

    /** The last text that was valid YAML. A sweep reads the same text for each of its points. */
    private @Nullable Parsed last;

    private record Parsed(Source source, YamlValue value) {}

    /**
     * Validates rules that involve several settings.
     */
    @FunctionalInterface
    public interface CrossCheck {
        /**
         * Returns the errors in {@code section}. Implementations must call {@link Section#sound} before they read a
         * value.
         */
        List<Problem> problems(Section section);

        /** Returns, by dotted key, the values that replace defaults which would conflict with given settings. */
        default Map<String, Object> fittedDefaults(Section section) {
            return Map.of();
        }
    }

    public ConfigReader(Format format, CrossCheck crossCheck) {
        this(format, crossCheck, Map.of(), true);
    }

    private ConfigReader(Format format, CrossCheck crossCheck, Map<String, String> lists, boolean needsFiles) {
        this.needsFiles = needsFiles;
        this.format = format;
        this.crossCheck = crossCheck;
        this.lists = lists;
    }

    /**
     * Returns a reader that also accepts YAML lists for settings of comma-separated text.
     *
     * @param textLists the paths of those settings, each with the text that an empty list stands for
     */
    public ConfigReader withShorthands(Map<String, String> textLists) {
        return new ConfigReader(format, crossCheck, Map.copyOf(textLists), needsFiles);
    }

    /** Returns a reader that accepts settings whose files are missing or cannot be read. */
    public ConfigReader withoutFileChecks() {
        return new ConfigReader(format, crossCheck, lists, false);
    }

    /**
     * Reads a file.
     *
     * @param over settings that override the file; if a key is repeated, the last one wins
     */
    public Checked<Section> readGiven(Path file, List<GivenSetting> over) {
        Checked<Source> source = Source.read(file);
        return source.value() == null ? Checked.failed(source.problems()) : readGiven(source.value(), over);
    }

    /** Applies the settings to the defaults, for use without a file. */
    public Checked<Section> readGiven(List<GivenSetting> over) {
        return check(new YamlMap(Map.of(), Origin.DEFAULT), over, new ArrayList<>());
    }

    /**
     * Reads a text that is already in memory.
     *
     * @param over settings that override the text; if a key is repeated, the last one wins
     */
    public Checked<Section> readGiven(Source source, List<GivenSetting> over) {
        List<Problem> problems = new ArrayList<>();
        YamlValue value = parse(source, problems);
        if (value == null || isNothing(value)) {
            if (problems.isEmpty()) {
                problems.add(Problem.of(
                        ConfigCodes.EMPTY,
                        Origin.whole(source),
                        KeyPath.ROOT,
                        "the " + format.noun() + " is empty",
                        format.startingHelp()));
            }
            return Checked.failed(problems);
        }
        if (!(value instanceof YamlMap map)) {
            problems.add(Problem.of(
                    ConfigCodes.NOT_A_MAP,
                    value.origin(),
                    KeyPath.ROOT,
                    "a " + format.noun() + " must consist of 'key: value' lines, not " + value.described(),
                    format.startingHelp()));
            return Checked.failed(problems);
        }
        return check(map, over, problems);
    }

    /**
     * Returns the axes of a parameter sweep (the settings to vary, each with its values) that are listed under a
     * top-level key. Errors elsewhere in the text are ignored.
     */
    public List<Axis> axes(Source source, List<GivenSetting> over, String key) {
        YamlValue axes = tree(source, over) instanceof YamlMap map ? map.get(key) : null;
        return axes == null ? List.of() : new AxisReader(new ArrayList<>()).read(axes, KeyPath.ROOT.child(key));
    }

    /** Returns a valid configuration with its overrides as one text, which may be saved in any folder. */
    public String merged(Source source, List<GivenSetting> over) {
        return tree(source, over) instanceof YamlMap map ? YamlWriter.text(map) : source.text();
    }

    /** Returns the scalar that a source and its overrides give to a key, without checks or defaults. */
    public Optional<YamlScalar> written(Source source, List<GivenSetting> over, KeyPath key) {
        return tree(source, over) instanceof YamlMap map && map.at(key) instanceof YamlScalar scalar
                ? Optional.of(scalar)
                : Optional.empty();
    }

    /** Returns whether a source or its overrides give a key any value. */
    public boolean isWritten(Source source, List<GivenSetting> over, KeyPath key) {
        return tree(source, over) instanceof YamlMap map && map.at(key) != null;
    }

    /** Applies the overrides to a configuration, without checking it. */
    private @Nullable YamlValue tree(Source source, List<GivenSetting> over) {
        List<Problem> ignored = new ArrayList<>();
        YamlValue value = parse(source, ignored);
        if (value instanceof YamlMap written) {
            value = new Shorthands(format.root(), lists, ignored).expand(written);
        }
        Overrides putOver = new Overrides(format.root(), ignored);
        for (GivenSetting setting : over) {
            value = value instanceof YamlMap map ? putOver.apply(map, setting) : value;
        }
        return value;
    }

    private @Nullable YamlValue parse(Source source, List<Problem> problems) {
        Parsed known = last;
        if (known != null && known.source.equals(source)) {
            return known.value;
        }
        YamlValue value = YamlReader.read(source, problems);
        if (value != null && problems.isEmpty()) {
            last = new Parsed(source, value);
        }
        return value;
    }

    private static boolean isNothing(YamlValue value) {
        return value instanceof YamlMap map
                ? map.entries().isEmpty()
                : value instanceof YamlScalar scalar && scalar.value() == null;
    }

    private Checked<Section> check(YamlMap written, List<GivenSetting> over, List<Problem> problems) {
        Shorthands shorthands = new Shorthands(format.root(), lists, problems);
        YamlMap map = shorthands.expand(written);
        Overrides putOver = new Overrides(format.root(), problems);
        for (GivenSetting setting : over) {
            map = putOver.apply(map, setting);
        }
        map = shorthands.joinLists(map, ""); // a port or an id in --set is text, as in the file
        map = Spellings.all(format.root(), map);
        Set<KeyPath> bad = new HashSet<>();
        Map<KeyPath, Object> made = new HashMap<>();
        Map<String, Object> fitted = new ValueCheck(format, map, bad, made, fromFiles, problems).check(format.root());
        for (Problem problem : List.copyOf(problems)) {
            if (!needsFiles && problem.code().equals(ConfigCodes.FILE)) {
                problems.remove(problem);
                bad.removeIf(path -> path.toString().equals(problem.path()));
            }
        }
        YamlValue filled = Defaults.fill(format.root(), Defaults.put(map, KeyPath.ROOT, fitted));
        YamlMap full = filled instanceof YamlMap block ? block : new YamlMap(Map.of(), map.origin());
        Map<String, Object> replacing =
                crossCheck.fittedDefaults(new Section(format.root(), full, KeyPath.ROOT, bad, made));
        // A new default may name a policy or a rule, whose options have defaults of their own.
        if (!replacing.isEmpty()
                && Defaults.fill(format.root(), Defaults.put(full, KeyPath.ROOT, replacing))
                        instanceof YamlMap refilled) {
            full = refilled;
        }
        Section section = new Section(format.root(), full, KeyPath.ROOT, bad, made);
        problems.addAll(crossCheck.problems(section));
        return problems.isEmpty() ? Checked.of(section) : Checked.failed(problems);
    }
}
