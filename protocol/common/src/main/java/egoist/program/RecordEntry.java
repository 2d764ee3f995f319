package egoist.program;

import egoist.config.InvalidProgramException;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes a user's Java class, such as a neighbour selection policy, configurable like a built-in component. If the class
 * is a Java record, each of its fields becomes a parameter in the configuration file. The record's no-argument
 * constructor supplies the default values. Any other class has no parameters.
 */
final class RecordEntry {
    /** Keys that are reserved in a reference to a program and therefore cannot be parameter names. */
    private static final Set<String> RESERVED_KEYS =
            Set.of("policy", "metric", "model", "as", "jars", "class", "egoist", "given");

    private final String file;
    private final Class<?> type;
    private final RecordComponent[] components;
    private final List<Parameter> parameters = new ArrayList<>();

    private RecordEntry(String file, Map<String, String> descriptions, Class<?> type) {
        this.file = file;
        this.type = type;
        this.components = type.isRecord() ? type.getRecordComponents() : new RecordComponent[0];
        Object defaults = defaultInstance();
        for (RecordComponent component : components) {
            if (RESERVED_KEYS.contains(component.getName())) {
                throw new InvalidProgramException(file + ": '" + component.getName()
                        + "' cannot be a parameter, because that key is reserved; rename the component");
            }
            parameters.add(parameter(
                    component,
                    defaults == null ? null : value(component, defaults),
                    descriptions.getOrDefault(component.getName(), "")));
        }
    }

    /**
     * Builds the entry.
     *
     * @param name the name of the entry
     * @param file the name of the file, for messages
     * @param about a one-sentence description
     * @param descriptions the description of each parameter, by name
     */
    static Registry.Entry<?> of(
            String name, String file, String about, Map<String, String> descriptions, Class<?> type) {
        ProgramContext context = ProgramContext.of(type);
        RecordEntry entry = context.get(() -> new RecordEntry(file, descriptions, type));
        return new Registry.Entry<>(
                name, about, List.copyOf(entry.parameters), given -> context.get(() -> entry.create(given)));
    }

    /**
     * Returns an instance from the no-argument constructor. Returns null for a record without one, whose parameters
     * are then all required.
     */
    private @Nullable Object defaultInstance() {
        try {
            return instantiate(type.getDeclaredConstructor());
        } catch (NoSuchMethodException e) {
            if (type.isRecord()) {
                return null;
            }
            throw new InvalidProgramException(file + ": " + type.getName()
                    + " has no constructor without arguments; a record may have parameters");
        } catch (IllegalArgumentException e) {
            throw new InvalidProgramException(file + ": " + e.getMessage());
        }
    }

    private static Object value(RecordComponent component, Object defaults) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(defaults);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("an accessor of a record failed: " + component, e);
        }
    }

    private Parameter parameter(RecordComponent component, @Nullable Object value, String about) {
        String name = component.getName();
        Class<?> kind = component.getType();
        if (kind == int.class) {
            return Parameter.integer(name, (Integer) value, Integer.MIN_VALUE, Integer.MAX_VALUE, about);
        } else if (kind == double.class) {
            return Parameter.number(name, (Double) value, -Double.MAX_VALUE, Double.MAX_VALUE, about);
        } else if (kind == boolean.class) {
            return Parameter.flag(name, Boolean.TRUE.equals(value), about);
        } else if (kind == String.class) {
            return Parameter.text(name, (String) value, about);
        } else if (kind.isEnum()) {
            List<String> words = Arrays.stream(kind.getEnumConstants())
                    .map(each -> ((Enum<?>) each).name())
                    .toList();
            return Parameter.choice(name, value == null ? null : ((Enum<?>) value).name(), words, about);
        }
        throw new InvalidProgramException(file + ": '" + name + "' is a " + kind.getSimpleName()
                + ", but a parameter must be an int, double, boolean, String or enum");
    }

    private Object create(Parameters given) {
        Object[] values = new Object[components.length];
        Class<?>[] kinds = new Class<?>[components.length];
        for (int i = 0; i < values.length; i++) {
            kinds[i] = components[i].getType();
            values[i] = given(parameters.get(i), kinds[i], given);
        }
        try {
            return instantiate(type.getDeclaredConstructor(kinds), values);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every record has a canonical constructor", e);
        }
    }

    private static Object given(Parameter parameter, Class<?> kind, Parameters given) {
        String name = parameter.name();
        return switch (parameter.kind()) {
            case INTEGER -> given.integer(name);
            case NUMBER -> given.number(name);
            case FLAG -> given.flag(name);
            case CHOICE -> kind.getEnumConstants()[parameter.allowed().indexOf(given.choice(name))];
            default -> given.text(name);
        };
    }

    /** Calls a constructor. Its exceptions become an IllegalArgumentException with a message for the user. */
    private static Object instantiate(Constructor<?> constructor, Object... values) {
        try {
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new RefusalException(
                    cause instanceof IllegalArgumentException && cause.getMessage() != null
                            ? cause.getMessage()
                            : "its constructor failed: " + cause,
                    cause);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new RefusalException("its constructor cannot be called: " + e, e);
        }
    }
}
