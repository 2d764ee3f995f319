package egoist.program;

import egoist.config.Programs;
import egoist.config.Source;
import egoist.config.UserProgram;
import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyDecorator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Loads the user-written code that a node's configuration names for choosing neighbours or for forwarding broadcast
 * messages.
 *
 * <p>Java files and jars are always loaded. A script is started only if the operator named it on the command line or in
 * an environment variable, or if both the script and the configuration file are in folders that the user has marked as
 * trusted. The simulator requires the same trust for scripts.
 */
public final class NodePrograms {
    private static final String NAMES = JavaProgram.NAMES + "|" + ScriptProgram.NAMES;

    /** The default time limit of a rule is short, because all messages wait for it. */
    private static final int RULE_SECONDS = 5;

    /** The environment of the process, or null if no program is started. */
    private final @Nullable Map<String, String> environment;

    private record Unstarted(String name) implements WiringPolicy, ForwardingRule {
        /** Its inputs are unknown, so it must not be refused for them, as with a partial view. */
        @Override
        public Reads reads(int degree) {
            return Reads.of();
        }

        @Override
        public Wiring choose(WiringProblem problem) {
            throw new IllegalStateException(name + " was not started");
        }

        @Override
        public Forwarding forward(ForwardingProblem problem) {
            throw new IllegalStateException(name + " was not started");
        }
    }

    private NodePrograms(@Nullable Map<String, String> environment) {
        this.environment = environment;
    }

    /** Returns a loader for a process with the given environment, which locates the allowed folders and Python. */
    public static NodePrograms in(Map<String, String> environment) {
        return new NodePrograms(Map.copyOf(environment));
    }

    /** Returns a loader that starts no program, for commands that only need to find the node. */
    public static NodePrograms none() {
        return new NodePrograms(null);
    }

    /** Returns a new loader of policies. */
    public Programs policies() {
        return cached(named -> open(named, WiringPolicy.class, ScriptProgram.timeout(named)));
    }

    /** Returns a new loader of forwarding rules. */
    public Programs rules() {
        return cached(named -> open(named, ForwardingRule.class, ScriptProgram.timeout(named, RULE_SECONDS)));
    }

    /** Returns whether a policy's name refers to a file. */
    public static boolean isProgram(String name) {
        return name.matches(NAMES);
    }

    /** Returns whether a policy is a script that was edited in a way that its running peer cannot follow. */
    public static boolean needsNewPeer(@Nullable WiringPolicy policy) {
        return policy != null
                && PolicyDecorator.unwrap(policy) instanceof ScriptCorrections.Target script
                && script.needsNewPeer();
    }

    /** Returns whether a policy that has just been loaded has other code than the running one. Null stands for a built-in policy. */
    public static boolean replaces(@Nullable WiringPolicy loaded, @Nullable WiringPolicy running) {
        return !Objects.equals(loaded, running)
                && (needsNewPeer(running) || !codeOf(loaded).equals(codeOf(running)));
    }

    private static List<Object> codeOf(@Nullable WiringPolicy policy) {
        CheckedPolicy own = CheckedPolicy.of(policy);
        return own == null
                ? List.of()
                : List.of(own.program().files(), own.program().identity());
    }

    private static Programs cached(Function<Programs.Named, UserProgram> opener) {
        Map<Programs.Named, UserProgram> opened = new ConcurrentHashMap<>();
        return new Programs() {
            @Override
            public String names() {
                return NAMES;
            }

            @Override
            public UserProgram open(Named named) {
                return opened.computeIfAbsent(named, opener);
            }
        };
    }

    private UserProgram open(Programs.Named named, Class<?> wanted, int decisionSeconds) {
        if (environment == null) {
            return new UserProgram(
                    UnstartedProgram.entry(named, new Unstarted(named.name())),
                    List.of(named.file()),
                    Map.of(),
                    Map.of());
        }
        if (named.isJava()) {
            UserProgram program = JavaProgram.open(named.name(), named.file(), named.jarFiles(), named.type(), wanted);
            return wanted == WiringPolicy.class ? CheckedPolicy.in(program) : CheckedRule.in(program);
        }
        if (named.source().kind() == Source.Kind.FILE) {
            String advice = new AllowList(AllowList.userFile(environment))
                    .advice(List.of(named.file(), named.source().resolve("node.yaml")));
            if (advice != null) {
                throw AllowList.refusal(named.file(), advice);
            }
        }
        // Not a method reference, because a node that rotates its log replaces System.err later.
        ScriptOutput output =
                ScriptOutput.unlimited(String.valueOf(named.file().getFileName()), line -> System.err.println(line));
        String python = PythonInterpreter.command(named.file(), environment);
        return ScriptProgram.open(named.name(), named.file(), wanted, decisionSeconds, python, output, true);
    }
}
