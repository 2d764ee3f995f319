package egoist.sim.program;

import egoist.config.InvalidProgramException;
import egoist.config.Programs;
import egoist.config.Source;
import egoist.config.UserProgram;
import egoist.io.Sha256;
import egoist.program.AllowList;
import egoist.program.CheckedPolicy;
import egoist.program.CheckedRule;
import egoist.program.JavaProgram;
import egoist.program.MeasureScript;
import egoist.program.PythonInterpreter;
import egoist.program.ScriptOutput;
import egoist.program.ScriptProgram;
import egoist.program.UnstartedProgram;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.metric.Metric;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.history.Measure;
import egoist.sim.history.ScriptedMeasure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the user's own scripts and Java code that a scenario file names, such as a policy. A scenario may come from
 * someone else, so by default its code runs only with the user's consent. The user consents by naming the program on
 * the command line, or by trusting the folders of both the program and the scenario with {@code egoist sim allow}.
 */
public final class OwnPrograms {
    /** Selects which programs may be started. */
    private enum Rule {
        ALLOWED,
        ALL,
        NONE
    }

    private final Rule rule;
    private final AllowedFolders folders;
    /**
     * The results folder of the run being repeated, or null. The {@code --set} overrides of a repeated run come from
     * that folder and not from the user, so programs named in those overrides are not trusted.
     */
    private final @Nullable Path repeated;

    private final boolean refuses;
    private final List<KeptProgram> kept;
    private final Map<String, ScriptOutput> outputs = new LinkedHashMap<>();
    private final Consumer<String> screen = System.err::println;
    private final Map<CacheKey, UserProgram> cache = new LinkedHashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    /** The files that are started whatever their folders; null if the rule decides. */
    private @Nullable List<Path> only;

    private @Nullable UnaryOperator<WiringPolicy> wrapper;

    private record CacheKey(
            Class<?> wanted, Path file, List<Path> jars, String type, String name, int timeout, String state) {}

    private OwnPrograms(
            Rule rule, AllowedFolders folders, @Nullable Path repeated, boolean refuses, List<KeptProgram> kept) {
        this.kept = kept;
        this.rule = rule;
        this.folders = folders;
        this.repeated = repeated;
        this.refuses = refuses;
    }

    /** Returns a loader that starts programs in the user's allowed folders and rejects all others. */
    public static OwnPrograms allowed() {
        return allowed(AllowedFolders.ofUser());
    }

    /** Returns a loader that starts programs in the given folders and rejects all others. */
    static OwnPrograms allowed(AllowedFolders folders) {
        return new OwnPrograms(Rule.ALLOWED, folders, null, true, List.of());
    }

    /** Returns a loader that starts every program that a scenario names. */
    public static OwnPrograms all() {
        return new OwnPrograms(Rule.ALL, AllowedFolders.ofUser(), null, true, List.of());
    }

    /**
     * Returns a loader that starts no program. The programs' parameters are then not checked, and simulations that use
     * them cannot run.
     */
    public static OwnPrograms none() {
        return none(List.of());
    }

    /**
     * Returns a loader that starts no program and takes the programs' identities from the records of an earlier run.
     */
    public static OwnPrograms none(List<KeptProgram> kept) {
        return new OwnPrograms(Rule.NONE, AllowedFolders.ofUser(), null, false, kept);
    }

    /** Returns a loader that leaves programs unchecked, instead of rejecting them, if they may not be started. */
    public OwnPrograms leavingOthers() {
        return copy(repeated, false, kept);
    }

    /**
     * Returns a loader for repeating a run, whose results folder must also be allowed. If a program's files have
     * changed, the run's copies are started instead.
     *
     * @param copies the programs that the run used
     */
    public OwnPrograms repeating(Path results, List<KeptProgram> copies) {
        return copy(results, refuses, copies);
    }

    /** Returns a loader that starts the given files, which must be absolute and normalized, and no others. */
    public OwnPrograms only(List<Path> files) {
        OwnPrograms loader = copy(repeated, refuses, kept);
        loader.only = List.copyOf(files);
        return loader;
    }

    /** Returns a loader that passes each policy that a program creates, inside all of Egoist's wrappers, through a function. */
    public OwnPrograms withWrapper(UnaryOperator<WiringPolicy> function) {
        OwnPrograms loader = copy(repeated, refuses, kept);
        loader.wrapper = function;
        return loader;
    }

    private OwnPrograms copy(@Nullable Path results, boolean refusing, List<KeptProgram> copies) {
        OwnPrograms loader = new OwnPrograms(rule, folders, results, refusing, copies);
        loader.only = only;
        loader.wrapper = wrapper;
        return loader;
    }

    /** Appends the output of each script to a log file in the given folder. */
    public void keepOutputIn(Path folder) {
        outputs.values().forEach(output -> output.keepIn(folder));
    }

    /** Returns whether a policy only stands for a program that was not started, so that its properties are unknown. */
    public static boolean isUnstarted(WiringPolicy policy) {
        return Unstarted.isInside(policy);
    }

    /** Returns the programs opened so far. */
    public List<KeptProgram> opened() {
        if (rule == Rule.NONE) {
            return kept;
        }
        return cache.entrySet().stream()
                .map(each -> new KeptProgram(
                        each.getKey().name(),
                        each.getKey().type(),
                        each.getValue().files(),
                        each.getValue().identity(),
                        each.getValue().facts()))
                .toList();
    }

    /** Returns one note for each program that was left unchecked or replaced by an earlier run's copy. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns a loader of programs that implement the given interface, such as a policy or a metric. */
    public Programs of(Class<?> wanted) {
        return new Programs() {
            @Override
            public String names() {
                return wanted == WiringPolicy.class || wanted == ForwardingRule.class || wanted == Measure.class
                        ? JavaProgram.NAMES + "|" + ScriptProgram.NAMES
                        : JavaProgram.NAMES;
            }

            @Override
            public UserProgram open(Named named) {
                return OwnPrograms.this.open(named, wanted);
            }

            @Override
            public boolean keeps(Named named) {
                return kept(named) != null;
            }
        };
    }

    /**
     * Opens a program that the user named on the command line, whether or not its folder is allowed.
     *
     * @throws InvalidProgramException if the program cannot be used
     */
    public UserProgram open(Path file, Class<?> wanted) {
        if (!Files.isRegularFile(file)) {
            throw new InvalidProgramException("there is no file " + file);
        }
        return open(new Programs.Named(file.toString(), Source.set("", 0), List.of(), "", Map.of()), wanted);
    }

    private UserProgram open(Programs.Named named, Class<?> wanted) {
        if (rule == Rule.NONE) {
            return unstarted(named, kept(named));
        }
        String refusal = refusal(named);
        if (refusal != null) {
            if (refuses) {
                throw AllowList.refusal(named.file(), refusal);
            }
            notes.add(named.file().getFileName() + " was not started, so its parameters are not checked; if you trust "
                    + refusal);
            return unstarted(named, kept(named));
        }
        CacheKey key = new CacheKey(
                wanted,
                named.file(),
                named.jarFiles(),
                named.type(),
                named.name(),
                ScriptProgram.timeout(named),
                fileStamp(named.file()));
        UserProgram program = cache.get(key);
        if (program == null) {
            program = start(named, wanted);
            UnaryOperator<WiringPolicy> function = wrapper;
            if (function != null && wanted == WiringPolicy.class) {
                program = program.with(made -> PolicyDecorator.mapInner((WiringPolicy) made, function));
            }
            cache.put(key, program);
        }
        return program;
    }

    private UserProgram start(Programs.Named named, Class<?> wanted) {
        KeptProgram before = kept(named);
        if (before == null) {
            return start(named, named.file(), named.jarFiles(), wanted);
        }
        if (before.matches(named)) {
            return start(named, named.file(), named.jarFiles(), wanted);
        }
        List<Path> copies = before.files();
        notes.add(named.name() + (Files.exists(named.file()) ? " has changed since" : " has moved or is gone")
                + "; its copy " + copies.get(0) + " is used");
        return start(named, copies.get(0), copies.subList(1, copies.size()), wanted);
    }

    private UserProgram start(Programs.Named named, Path file, List<Path> jars, Class<?> wanted) {
        if (!named.isJava()) {
            ScriptOutput output =
                    outputs.computeIfAbsent(String.valueOf(file.getFileName()), name -> new ScriptOutput(name, screen));
            String python = cache.values().stream()
                    .flatMap(program -> Stream.ofNullable(program.facts().get(ScriptProgram.EXECUTABLE)))
                    .findFirst()
                    .orElseGet(() -> PythonInterpreter.command(file, System.getenv()));
            if (wanted == Measure.class) {
                int seconds = ScriptProgram.timeout(named, MeasureScript.SECONDS);
                return ScriptProgram.open(named.name(), file, MeasureScript.class, seconds, python, output)
                        .with(script -> new ScriptedMeasure((MeasureScript) script));
            }
            return ScriptProgram.open(named.name(), file, wanted, ScriptProgram.timeout(named), python, output);
        }
        UserProgram program = JavaProgram.open(named.name(), file, jars, named.type(), wanted);
        return wanted == WiringPolicy.class
                ? CheckedPolicy.in(program)
                : wanted == ForwardingRule.class ? CheckedRule.in(program) : program.with(OwnPrograms::requireAdditive);
    }

    /**
     * Rejects a user's metric that is not additive. Reports know only a metric's name, and assume that lower is better
     * for unknown names.
     */
    private static Object requireAdditive(Object made) {
        if (made instanceof Metric metric && metric.algebra() != PathAlgebra.ADDITIVE) {
            throw new RefusalException("the link costs of a custom metric must be additive along a path");
        }
        return made;
    }

    private @Nullable KeptProgram kept(Programs.Named named) {
        return kept.stream()
                .filter(each -> each.name().equals(named.name()) && each.type().equals(named.type()))
                .findFirst()
                .orElse(null);
    }

    /** Returns the modification time and size of a file, to detect changes. */
    private static String fileStamp(Path file) {
        try {
            return Files.getLastModifiedTime(file) + " " + Files.size(file);
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Returns the end of an error message that names the folders to allow and the command to do so, or null if the
     * program may be started.
     */
    private @Nullable String refusal(Programs.Named named) {
        if (only != null) {
            return only.contains(named.file().normalize()) ? null : "it, name it on the command line";
        }
        if (rule == Rule.ALL || (named.source().kind() == Source.Kind.SET && repeated == null)) {
            return null;
        }
        List<Path> needed = new ArrayList<>();
        KeptProgram before = repeated == null ? null : kept(named);
        if (before != null && !before.matches(named)) {
            // The earlier run's copies of the program's files are started, so only their folders must be allowed. The
            // folders that the scenario names may not exist on this machine.
            needed.addAll(before.files());
        } else {
            needed.add(named.file());
            needed.addAll(named.jarFiles());
            needed.add(named.source().resolve("scenario"));
        }
        if (repeated != null) {
            needed.add(repeated.toAbsolutePath().normalize().resolve("manifest.json"));
        }
        return folders.allowList.advice(needed);
    }

    /**
     * Returns a placeholder for a program that is not started. The placeholder accepts the parameters that the
     * scenario gives.
     */
    private static UserProgram unstarted(Programs.Named named, @Nullable KeptProgram before) {
        return new UserProgram(
                UnstartedProgram.entry(named, new Unstarted(named.name())),
                before == null ? List.of(named.file()) : before.files(),
                before == null ? Map.of("program", hash(named.file())) : before.identity(),
                Map.of());
    }

    private static String hash(Path file) {
        try {
            return Sha256.of(Files.readAllBytes(file));
        } catch (IOException e) {
            return "unknown";
        }
    }
}
