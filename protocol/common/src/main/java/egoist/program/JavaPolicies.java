package egoist.program;

import egoist.config.Program;
import egoist.config.Programs;
import egoist.config.Source;
import egoist.protocol.annotation.Internal;
import egoist.protocol.policy.WiringPolicy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Opens policies in Java files and jars without asking for permission.
 *
 * @hidden
 */
@Internal
public final class JavaPolicies implements Programs {
    private final Map<Named, Program> opened = new ConcurrentHashMap<>();

    /**
     * Loads the policy in the named file with default parameters. Returns null if the name is not that of a Java file
     * or jar.
     */
    public static @Nullable WiringPolicy find(String name) {
        if (!name.matches(JavaProgram.NAMES)) {
            return null;
        }
        Named named = new Named(name, Source.set("", 0), List.of(), "", Map.of());
        return (WiringPolicy) new JavaPolicies().open(named).entry().create(Map.of());
    }

    @Override
    public String names() {
        return JavaProgram.NAMES;
    }

    @Override
    public Program open(Named named) {
        return opened.computeIfAbsent(
                named,
                each -> CheckedPolicy.in(
                        JavaProgram.open(each.name(), each.file(), each.jarFiles(), each.type(), WiringPolicy.class)));
    }
}
