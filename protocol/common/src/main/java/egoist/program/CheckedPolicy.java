package egoist.program;

import egoist.config.InvalidProgramException;
import egoist.config.UserProgram;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.Call;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.LinkFacts;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.Recorded;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.EntryLimits;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.protocol.policy.runtime.UndeclaredPolicy;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a neighbour selection policy that a user has written, and checks that each set of links that it returns is
 * valid. The first decision, and every hundredth after it, is computed twice and compared. That detects most policies
 * that are not deterministic.
 */
public final class CheckedPolicy implements PolicyDecorator, AutoCloseable {
    private static final int ASKED_TWICE = 100;

    private final UserProgram program;
    private final String file;
    private final WiringPolicy policy;
    private final ProgramContext context;
    private final AtomicLong decisions = new AtomicLong();

    /** Whether an applied decision has given up a link that it could have kept. Copies of this wrapper share it. */
    private final AtomicBoolean replaced;

    /** The names that the policy has recorded. Copies of this wrapper share them. */
    private final Set<String> names;

    private CheckedPolicy(
            UserProgram program,
            ProgramContext context,
            WiringPolicy policy,
            AtomicBoolean replaced,
            Set<String> names) {
        this.names = names;
        this.replaced = replaced;
        this.program = program;
        this.file = String.valueOf(program.files().get(0).getFileName());
        this.context = context;
        this.policy = policy;
    }

    /** Returns a copy of the program that wraps each policy it creates, and accepts the limits of a comparison. */
    public static UserProgram in(UserProgram program) {
        UserProgram checked = program.with(made -> {
            CheckedPolicy wrapper = new CheckedPolicy(
                    program,
                    ProgramContext.of(made.getClass()),
                    (WiringPolicy) made,
                    new AtomicBoolean(),
                    ConcurrentHashMap.newKeySet());
            wrapper.checkDeclarations();
            WiringPolicy own = wrapper.context.get(() -> DeclaredPolicy.of(wrapper));
            return DeclaredPolicy.wraps(own) ? own : new UndeclaredPolicy(own);
        });
        return new UserProgram(
                EntryLimits.addToOwn(checked.entry()), program.files(), program.identity(), program.facts());
    }

    /** Egoist calls these methods in many places, where their failure would be reported as its own bug. */
    private void checkDeclarations() {
        declared("reads", () -> policy.reads(DeclaredPolicy.ANY_DEGREE));
        declared("linkUse", policy::linkUse);
        declared("connectivity", policy::connectivity);
    }

    private void declared(String method, Supplier<@Nullable Object> code) {
        try {
            if (context.get(code) == null) {
                throw new InvalidProgramException(file + ": " + method + "() returned null");
            }
        } catch (RefusalException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            throw new InvalidProgramException(file + line(e) + ": " + e + " (in " + method + "())");
        }
    }

    /** Returns the wrapper around a user's program that a policy has; null for a built-in policy or none. */
    public static @Nullable CheckedPolicy of(@Nullable WiringPolicy policy) {
        return policy instanceof PolicyDecorator wrapper ? (CheckedPolicy) wrapper.checked() : null;
    }

    @Override
    public CheckedPolicy checked() {
        return this;
    }

    /** Returns the program that created the policy. */
    public UserProgram program() {
        return program;
    }

    @Override
    public WiringPolicy policy() {
        return policy;
    }

    /** A policy without a declaration may read the costs and the links, and gets both with partial views too. */
    @Override
    public Reads reads(int degree) {
        Reads own = context.get(() -> policy.reads(degree));
        return own.isDeclared() ? own : Reads.of(Input.LINKS);
    }

    @Override
    public LinkUse linkUse() {
        return context.get(policy::linkUse);
    }

    @Override
    public Connectivity connectivity() {
        return context.get(policy::connectivity);
    }

    @Override
    public int degree(int configured, int members) {
        return context.get(() -> policy.degree(configured, members));
    }

    @Override
    public int degree(int configured, int members, int peer) {
        return context.get(() -> policy.degree(configured, members, peer));
    }

    @Override
    public int mostLinks(int degree) {
        return context.get(() -> policy.mostLinks(degree));
    }

    @Override
    public int mostInLinks(int degree) {
        return context.get(() -> policy.mostInLinks(degree));
    }

    @Override
    public int mostRelays() {
        return context.get(policy::mostRelays);
    }

    @Override
    public Optional<String> degreeWarning(int degree) {
        return context.get(() -> policy.degreeWarning(degree));
    }

    @Override
    public boolean anyPart(Predicate<WiringPolicy> test) {
        return context.get(() -> PolicyDecorator.super.anyPart(test));
    }

    /** Returns the names that the policy has recorded so far, in alphabetical order. */
    public List<String> recordedNames() {
        return names.stream().sorted().toList();
    }

    /** Returns whether the policy has so far kept every link that it was able to keep. */
    public boolean hasKeptItsLinks() {
        return !replaced.get();
    }

    @Override
    public boolean remembers() {
        return true;
    }

    /** A user's policy refuses with a plain exception, which callers would otherwise report as a bug in Egoist. */
    @Override
    public void admit(int peers, int degree) {
        try {
            context.run(() -> policy.admit(peers, degree));
        } catch (IllegalArgumentException e) {
            throw new RefusalException(String.valueOf(e.getMessage()), e);
        }
    }

    private void noteReplacement(WiringProblem problem, Wiring chosen) {
        if (!replaced.get() && Arrays.stream(problem.linkableNeighbours()).anyMatch(peer -> !chosen.contains(peer))) {
            replaced.set(true);
        }
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        noteReplacement(problem, chosen);
        // A problem without observations would discard a record silently, as it does in a test.
        WiringProblem posed = problem.with(problem.observations());
        return PolicyHints.of(policy).remembers() ? guarded(posed, () -> policy.remember(posed, chosen)) : Memory.NONE;
    }

    @Override
    public @Nullable InLinkRule inLinkRule() {
        InLinkRule rule = context.<@Nullable InLinkRule>get(policy::inLinkRule);
        return rule == null ? null : (problem, requester) -> checked(rule, problem, requester);
    }

    @SuppressWarnings("NullAway") // user code may return null
    private int[] checked(InLinkRule rule, WiringProblem problem, int requester) {
        int[] closed = guarded(problem, () -> rule.close(problem, requester));
        LinkFacts facts = Objects.requireNonNull(problem.observations().facts());
        if (closed == null
                || Arrays.stream(closed).anyMatch(peer -> peer < 0 || (peer != requester && !facts.linksHere(peer)))) {
            throw new InvalidProgramException(file + " closed " + Arrays.toString(closed)
                    + (requester < 0 ? " in its review" : " for a request of " + requester) + ", but only "
                    + Arrays.toString(facts.inLinks()) + " have in-links (" + where(problem) + ")");
        }
        return Arrays.stream(closed).distinct().toArray();
    }

    /** Runs the user's code, and adds its line and the problem to any failure. */
    private <T> T guarded(WiringProblem problem, Supplier<T> code) {
        try {
            return context.get(code);
        } catch (InvalidProgramException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            throw new InvalidProgramException(file + line(e) + ": " + e + " (" + where(problem) + ")"
                    + (e.getCause() instanceof ClassNotFoundException ? "; list its library under 'jars'" : ""));
        }
    }

    @Override
    public WiringPolicy around(WiringPolicy other) {
        return new CheckedPolicy(program, context, other, replaced, names);
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return decide(problem).links();
    }

    @Override
    public Decision decide(WiringProblem problem) {
        Decision answer = checked(problem);
        if (answer.memory() != null) {
            noteReplacement(problem, answer.links());
        }
        if (decisions.getAndIncrement() % ASKED_TWICE == 0) {
            Decision again = checked(problem);
            if (!again.links().equals(answer.links())) {
                throw new InvalidProgramException(file + " made two different decisions for one problem, "
                        + Arrays.toString(answer.links().toArray()) + " and "
                        + Arrays.toString(again.links().toArray()) + " ("
                        + where(problem) + "): a policy must depend only on the problem and its memory");
            }
            if (!again.records().equals(answer.records())) {
                throw new InvalidProgramException(file + " recorded different values for one problem (" + where(problem)
                        + "): a policy must depend only on the problem and its memory");
            }
            if (!again.letters().equals(answer.letters()) || !again.timers().equals(answer.timers())) {
                throw new InvalidProgramException(file + " sent different letters for one problem (" + where(problem)
                        + "): a policy must depend only on the problem and its memory");
            }
        }
        for (Recorded recorded : answer.records()) {
            if (!names.contains(recorded.name())) {
                addName(recorded.name(), problem);
            }
        }
        return answer;
    }

    private void addName(String name, WiringProblem problem) {
        synchronized (names) {
            if (names.size() == Recorded.MAX_NAMES && !names.contains(name)) {
                throw new InvalidProgramException(
                        file + " recorded '" + name + "' (" + where(problem) + "), but a policy may use only "
                                + Recorded.MAX_NAMES + " names; does the name hold an id or a time?");
            }
            names.add(name);
        }
    }

    private Decision checked(WiringProblem problem) {
        Decision answer = guarded(problem, () -> Decision.of(policy, problem));
        String fault = fault(problem, answer.links());
        if (!fault.isEmpty()) {
            throw new InvalidProgramException(file + " " + fault + " (" + where(problem) + ")");
        }
        return answer;
    }

    /**
     * Describes how the wiring that the policy returned violates the contract of {@link WiringPolicy}; empty if the
     * wiring is valid.
     */
    @SuppressWarnings("NullAway") // user code may return null
    private static String fault(WiringProblem problem, Wiring answer) {
        if (answer == null) {
            return "chose nothing: it returned null";
        }
        Call call = problem.observations().call();
        // A wiring is a sorted set, so that of a policy that sends messages needs no search for each link.
        boolean valid = call != null
                && answer.size() <= problem.degree()
                && !answer.contains(problem.self())
                && (answer.size() == 0 || call.isKnown(answer.neighbour(answer.size() - 1)));
        return valid ? "" : fault(problem, answer.toArray());
    }

    /**
     * Describes how the links violate the contract; empty if they do not. The links may be unsorted and may contain
     * duplicates.
     */
    static String fault(WiringProblem problem, int[] links) {
        String fault = violation(problem, links);
        return fault.isEmpty() ? "" : "chose " + Arrays.toString(links).replace(" ", "") + ": " + fault;
    }

    private static String violation(WiringProblem problem, int[] links) {
        Call call = problem.observations().call();
        // An array over all ids would make a decision on a shortlist take linear time.
        int[] may = call == null ? problem.linkable() : links.clone();
        Arrays.sort(may);
        boolean[] taken = new boolean[may.length];
        for (int link : links) {
            int at = Arrays.binarySearch(may, link);
            if (at < 0 || link == problem.self() || (call != null && !call.isKnown(link))) {
                return link + (link == problem.self() ? ", the peer itself," : "")
                        + " is not a peer that it may link to";
            }
            if (taken[at]) {
                return link + " appears twice";
            }
            taken[at] = true;
        }
        int linkable = may.length;
        if (links.length > problem.degree()) {
            return "at most " + problem.degree() + " links are allowed";
        }
        boolean declared = problem.observations().access() != null;
        boolean tooFew = !declared && links.length < linkable && linkable <= problem.degree();
        return tooFew
                        && !Arrays.equals(
                                Wiring.of(links).toArray(), problem.current().toArray())
                ? "there are only " + linkable + " peers to link to, and it must take them all"
                : "";
    }

    /**
     * Describes a wiring problem for error messages by its deciding peer, the number of peers (n) and the number of
     * links (k).
     */
    static String where(WiringProblem problem) {
        Envelope envelope = PolicyMessaging.letterOf(problem);
        return "peer " + problem.peerNumber()
                + (envelope == null
                        ? ", n = " + problem.members().length
                        : envelope.peer() == problem.self() ? ", a timer" : ", a letter from " + envelope.peer())
                + ", k = "
                + problem.degree();
    }

    /** Returns the line of the user's file at which the failure occurred, or an empty string. */
    private String line(Throwable failure) {
        for (StackTraceElement frame : failure.getStackTrace()) {
            if (file.equals(frame.getFileName())) {
                return " line " + frame.getLineNumber();
            }
        }
        return "";
    }

    @Override
    public void close() {
        if (policy instanceof AutoCloseable held) {
            context.run(() -> {
                try {
                    held.close();
                } catch (Exception e) {
                    throw new IllegalStateException(file + " could not be closed", e);
                }
            });
        }
    }
}
