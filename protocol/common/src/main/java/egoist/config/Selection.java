package egoist.config;

import egoist.protocol.parameter.Registry;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A component that a configuration has chosen, such as a neighbour selection policy or a latency model, together with
 * the parameters given for it. The component is either built in, or comes from a user's own Java file, jar or script.
 *
 * @param name the name in the registry, or the program's path as written
 * @param label the name used in reports: the value of {@code as}, or else the registry name or the program's file name
 * @param values the parameters that were given; files are absolute {@link java.nio.file.Path}s
 * @param program the user program, or null for a built-in entry
 */
public record Selection(
        String name,
        String label,
        Map<String, Object> values,
        @Nullable UserProgram program) {
    public Selection {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** Selects a built-in entry. */
    public Selection(String name, String label, Map<String, Object> values) {
        this(name, label, values, null);
    }

    /** Returns whether a user's Java file or jar is selected. */
    public boolean isJava() {
        return program != null && Programs.Named.isJava(program.files().get(0).toString());
    }

    /** Creates the selected policy, model or other object with the given parameters. */
    // the cast is safe: a user program is loaded as one kind of object, such as a policy, and creates only that kind
    @SuppressWarnings("unchecked")
    public <T> T create(Registry<T> registry) {
        return program == null
                ? registry.get(name).create(values)
                : (T) program.entry().create(values);
    }
}
