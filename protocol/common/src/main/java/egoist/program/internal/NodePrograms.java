package egoist.program.internal;

import egoist.config.Program;
import egoist.config.Programs;
import egoist.config.Source;
import egoist.program.JavaPolicies;
import egoist.program.JavaProgram;
import egoist.protocol.policy.WiringPolicy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Opens the policy that a node's configuration names.
 *
 * <p>A script starts under the simulator's rule: if the operator named it on the command line or in the environment,
 * or if both the script and the configuration file are in allowed folders. Java files and jars need no permission,
 * because released versions load them without one.
 */
public final class NodePrograms implements Programs {
    private static final String NAMES = JavaProgram.NAMES + "|" + ScriptProgram.NAMES;

    private final Map<String, String> environment;
    private final JavaPolicies java = new JavaPolicies();
    private final Map<Named, Program> scripts = new ConcurrentHashMap<>();

    /** Creates a loader for a process with the given environment, which locates the allowed folders and Python. */
    public NodePrograms(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /** Returns a loader that starts no program, for commands that only need to find the node. */
    public static Programs none() {
        return new Programs() {
            @Override
            public String names() {
                return NAMES;
            }

            @Override
            public Program open(Named named) {
                WiringPolicy standIn = problem -> {
                    throw new IllegalStateException(named.name() + " was not started");
                };
                return new Program(UnstartedProgram.entry(named, standIn), List.of(named.file()), Map.of(), Map.of());
            }
        };
    }

    /** Loads a policy that is named on the command line, with default parameters. Returns null if no file is meant. */
    public @Nullable WiringPolicy find(String name) {
        if (!name.matches(NAMES)) {
            return null;
        }
        Named named = new Named(name, Source.set("", 0), List.of(), "", Map.of());
        return (WiringPolicy) open(named).entry().create(Map.of());
    }

    @Override
    public String names() {
        return NAMES;
    }

    @Override
    public Program open(Named named) {
        return named.isJava() ? java.open(named) : scripts.computeIfAbsent(named, this::start);
    }

    private Program start(Named named) {
        if (named.source().kind() == Source.Kind.FILE) {
            String advice = new AllowList(AllowList.userFile(environment))
                    .advice(List.of(named.file(), named.source().resolve("node.yaml")));
            if (advice != null) {
                throw AllowList.refusal(named.file(), advice);
            }
        }
        ScriptOutput output = ScriptOutput.unlimited(String.valueOf(named.file().getFileName()), System.err::println);
        return ScriptProgram.open(
                named.name(),
                named.file(),
                WiringPolicy.class,
                ScriptProgram.timeout(named),
                ScriptProgram.python(environment),
                output);
    }
}
