package egoist.config;

import egoist.config.YamlValue.YamlMap;
import egoist.config.YamlValue.YamlScalar;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Registry;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The type of a value in a configuration file, such as a number, a list, or a map with known keys. The same type
 * descriptions drive validation, default values, the JSON Schema, the generated starter file and the reference
 * documentation.
 */
public sealed interface Shape {
    /** Describes the allowed values, as the end of the sentence "it must be ...". */
    String expects();

    /**
     * Returns the shape of the key or list index {@code part} inside {@code value}, or null if that part is not
     * allowed.
     */
    @Nullable
    Shape below(YamlValue value, Object part);

    /** Returns the shape that a value has, if this one allows several. */
    default Shape of(YamlValue value) {
        return this;
    }

    /**
     * A single number, text, duration, flag or file name.
     */
    record Scalar(Parameter parameter) implements Shape {
        @Override
        public String expects() {
            return switch (parameter.kind()) {
                case INTEGER -> "a whole number" + range(parameter);
                case NUMBER ->
                    "a number" + range(parameter)
                            + (parameter.allowed().contains(Parameter.PERCENT) ? ", or a percentage like 25%" : "")
                            + (parameter.allowed().contains(Parameter.NONE) ? ", or none" : "");
                case DURATION -> "a duration" + range(parameter);
                case CHOICE ->
                    parameter.allowed().size() == 1
                            ? "'" + parameter.allowed().get(0) + "'"
                            : "one of " + String.join(", ", parameter.allowed());
                case TEXT -> parameter.max() > 0 ? "text, or a whole number" + range(parameter) : "text";
                case FILE -> "the path of a file";
                case FLAG -> "true or false";
            };
        }

        @Override
        public @Nullable Shape below(YamlValue value, Object part) {
            return null;
        }
    }

    /**
     * One or more integers: {@code 5}, {@code [2, 4]}, {@code 2..8}, {@code 20..100 step 20} or {@code 2,4,8}.
     *
     * @param parameter an INTEGER parameter that gives the allowed range of each number
     * @param words a regular expression for keywords that may be written instead of numbers; empty if there are none
     * @param example one such keyword, for messages
     * @param table a data file that may be named instead of numbers; null if there is none. The object made from it is an
     *     {@link java.util.function.IntSupplier} of the number
     */
    record Sweep(
            Parameter parameter,
            String words,
            String example,
            @Nullable Selected table) implements Shape {

        /** Unlike a range such as 2..8, the name of a file has a suffix or a folder. The JSON Schema uses this too. */
        static final String FILE_NAMES = "\\.[A-Za-z][A-Za-z0-9]*$|/";

        /** Creates a setting that cannot name a file. */
        public Sweep(Parameter parameter, String words, String example) {
            this(parameter, words, example, null);
        }

        @Override
        public Shape of(YamlValue value) {
            boolean namesFile = value instanceof YamlMap
                    || (value instanceof YamlScalar scalar
                            && scalar.value() instanceof String text
                            && Pattern.compile(FILE_NAMES).matcher(text).find());
            return table != null && namesFile ? table : this;
        }

        @Override
        public String expects() {
            return "a whole number" + range(parameter)
                    + ", a list like [2, 4], or a range like 2..8 or 20..100 step 20"
                    + (example.isEmpty() ? "" : ", or " + example)
                    + (table == null
                            ? ""
                            : ", or the file of a " + table.registry().kind());
        }

        /** Whether the text is one of the keywords that this setting accepts in place of numbers. */
        boolean isWord(String text) {
            return !words.isEmpty() && text.strip().matches(words);
        }

        @Override
        public @Nullable Shape below(YamlValue value, Object part) {
            if (part instanceof Integer) {
                return new Scalar(parameter);
            }
            return table == null ? null : table.below(value, part);
        }
    }

    /**
     * A choice from a registry: a bare name, or a map with the name under the key {@code discriminator} and the
     * entry's parameters.
     *
     * @param more further TEXT parameters that every entry accepts
     * @param programs opens user programs; null if only built-in entries are allowed
     * @param nested by the name of an entry, further keys that it accepts and whose values need not be scalars. Its
     *     factory does not see them; read them with {@link Section#item}
     */
    record Selected(
            Registry<?> registry,
            String discriminator,
            List<Parameter> more,
            @Nullable Programs programs,
            Map<String, List<Key>> nested)
            implements Shape {
        public Selected {
            more = List.copyOf(more);
            nested = Map.copyOf(nested);
        }

        /** Creates a choice whose entries have only scalar parameters. */
        public Selected(Registry<?> registry, String discriminator, List<Parameter> more, @Nullable Programs programs) {
            this(registry, discriminator, more, programs, Map.of());
        }

        /** Creates a choice that allows only built-in entries. */
        public Selected(Registry<?> registry, String discriminator, List<Parameter> more) {
            this(registry, discriminator, more, null);
        }

        @Override
        public String expects() {
            return "the name of a " + registry.kind() + ", or a map with '" + discriminator + ":' and its parameters";
        }

        /**
         * Returns the declaration of the key that names the selected entry, such as {@code model}. Its allowed values
         * are the names in the registry.
         */
        Parameter name() {
            return Parameter.choice(
                    discriminator, null, List.copyOf(registry.names()), "name of the " + registry.kind());
        }

        /** Returns the built-in entry or the user program's entry that a value names, if any. */
        Optional<? extends Registry.Entry<?>> entry(YamlValue value) {
            YamlScalar name = named(value);
            if (name != null && registry.names().contains(name.text())) {
                return Optional.of(registry.get(name.text()));
            }
            try {
                return Optional.ofNullable(open(value)).map(UserProgram::entry);
            } catch (InvalidProgramException | InvalidPathException e) {
                // the exception can be ignored here, because ValueCheck tells the user why the program cannot be
                // opened
                return Optional.empty();
            }
        }

        private @Nullable YamlScalar named(YamlValue value) {
            YamlValue name = value instanceof YamlMap map ? map.get(discriminator) : value;
            return name instanceof YamlScalar scalar && scalar.value() instanceof String ? scalar : null;
        }

        /** Whether the name refers to a user program. */
        boolean isProgram(String name) {
            return programs != null && !registry.names().contains(name) && name.matches(programs.names());
        }

        /**
         * Opens the user program that a value names; returns null if it names none.
         *
         * @throws InvalidProgramException if the program cannot be used
         */
        @Nullable
        UserProgram open(YamlValue value) {
            YamlScalar name = named(value);
            return programs == null || name == null || !isProgram(name.text())
                    ? null
                    : programs.open(ProgramCheck.named(value, discriminator, name));
        }

        /** Returns the keys allowed in a map that selects {@code entry}. */
        List<Key> keys(Registry.Entry<?> entry) {
            List<Key> keys = new ArrayList<>();
            boolean program = isProgram(entry.name());
            keys.add(Key.of(program ? Parameter.text(discriminator, null, entry.description()) : name()));
            if (program) {
                keys.addAll(Programs.Named.isJava(entry.name()) ? Programs.JAVA_KEYS : Programs.SCRIPT_KEYS);
            }
            more.forEach(parameter -> keys.add(new Key(
                    parameter.name(),
                    new Scalar(parameter),
                    parameter.defaultValue(),
                    false,
                    parameter.description())));
            entry.parameters().forEach(parameter -> keys.add(Key.of(parameter)));
            keys.addAll(nestedKeys(entry));
            return keys;
        }

        public List<Key> nestedKeys(Registry.Entry<?> entry) {
            return nested.getOrDefault(entry.name(), List.of());
        }

        @Override
        public @Nullable Shape below(YamlValue value, Object part) {
            if (part.equals(discriminator)) {
                return new Scalar(name());
            }
            return entry(value)
                    .flatMap(entry -> keys(entry).stream()
                            .filter(key -> key.name().equals(part))
                            .findFirst())
                    .map(Key::shape)
                    .orElse(null);
        }
    }

    /**
     * A list of items of one kind. A single item may be written without the list.
     */
    record Several(Shape item, String plural) implements Shape {
        /**
         * Returns whether the list may be empty. That is so if it can name only users' programs, because then there is
         * no built-in entry that means "none".
         */
        boolean mayBeEmpty() {
            return item instanceof Selected selected
                    && selected.registry().names().isEmpty();
        }

        @Override
        public String expects() {
            return "a list of " + plural + ", each " + item.expects();
        }

        @Override
        public @Nullable Shape below(YamlValue value, Object part) {
            return part instanceof Integer ? item : item.below(value, part);
        }
    }

    /**
     * A map of sweep {@link Axis axes}. Each is listed under its dotted key or under a name that the user chose.
     */
    record Sweeps() implements Shape {
        @Override
        public String expects() {
            return "a map of 'key: [values]' or 'name: {key: ..., values: [...]}'";
        }

        @Override
        public @Nullable Shape below(YamlValue value, Object part) {
            return null;
        }
    }

    /**
     * A map whose keys are names that the user chooses, each with a block of the same settings.
     */
    record Named(Block item) implements Shape {
        @Override
        public String expects() {
            return "a map of 'name: {key: value}'";
        }

        @Override
        public @Nullable Shape below(YamlValue value, Object part) {
            return part instanceof String ? item : null;
        }
    }

    /**
     * A map with known keys.
     */
    record Block(List<Key> keys) implements Shape {
        public Block {
            keys = List.copyOf(keys);
        }

        /** Creates a block of scalar settings. */
        public static Block of(List<Parameter> parameters) {
            return new Block(parameters.stream().map(Key::of).toList());
        }

        public Optional<Key> key(Object name) {
            return keys.stream().filter(key -> key.name().equals(name)).findFirst();
        }

        @Override
        public String expects() {
            return "a map of 'key: value' settings";
        }

        @Override
        public @Nullable Shape below(YamlValue value, Object part) {
            return key(part).map(Key::shape).orElse(null);
        }
    }

    /**
     * Returns the shape (value type) of the items if this shape describes a list; otherwise returns this shape itself.
     */
    default Shape single() {
        return this instanceof Several several ? several.item() : this;
    }

    /** Describes the allowed range, such as {@code " from 0 to 1"}, omitting infinite bounds. */
    static String range(Parameter parameter) {
        boolean duration = parameter.kind() == Parameter.Kind.DURATION;
        boolean whole = parameter.kind() == Parameter.Kind.INTEGER && parameter.min() == Integer.MIN_VALUE;
        boolean low = !whole && parameter.min() > (duration ? Long.MIN_VALUE : -Double.MAX_VALUE);
        boolean high = parameter.max() < (whole ? Integer.MAX_VALUE : Double.MAX_VALUE);
        String min = duration ? Durations.text((long) parameter.min()) : number(parameter.min());
        String max = duration ? Durations.text((long) parameter.max()) : number(parameter.max());
        if (low && high) {
            return " from " + min + " to " + max;
        }
        return low ? " of at least " + min : high ? " of at most " + max : "";
    }

    /** Formats a number without a needless fraction: {@code 5} instead of {@code 5.0}. */
    static String number(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : Double.toString(value);
    }
}
