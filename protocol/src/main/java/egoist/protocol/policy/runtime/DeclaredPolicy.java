package egoist.protocol.policy.runtime;

import egoist.protocol.overlay.RandomSample;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.Call;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.RunFacts;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a neighbour selection policy that lists its inputs in {@link WiringPolicy#reads}, and enforces that list. If
 * the policy tries to read any other input, it gets an exception. A peer with this wrapper starts without links.
 *
 * <p>Every user's policy that lists its inputs is wrapped. The models of other systems are not, because they are
 * compared from the same random links, and draw their own samples.
 *
 * @param weighted whether, when delivery times are estimated, the publishing peers are drawn by their weights instead
 *     of uniformly
 */
public record DeclaredPolicy(WiringPolicy policy, boolean weighted, RunFacts run) implements PolicyDecorator {
    /** The number of links for which the declaration is read when none is given. Only counts may depend on it. */
    public static final int ANY_DEGREE = 4;

    /** Wraps a policy if it has a declaration; otherwise returns it unchanged. */
    public static WiringPolicy of(WiringPolicy policy) {
        if (wraps(policy)) {
            return policy;
        }
        if (PolicyDecorator.unwrap(policy).reads(ANY_DEGREE).isDeclared()) {
            Reads reads = policy.reads(ANY_DEGREE);
            if (reads.has(Input.SILENCE) && !reads.scoresDeliveries()) {
                throw new RefusalException("a policy that reads silence must also read deliveries or firsts");
            }
            if (reads.has(Input.LANDMARKS) && !reads.allows(Input.COSTS)) {
                throw new RefusalException(
                        "a policy that reads landmarks must also read sample, costs, nearest, view or links, which select its candidates");
            }
            if (reads.has(Input.REVIEW) && policy.inLinkRule() == null) {
                throw new RefusalException("a policy that declares a review needs an inLinkRule()");
            }
            return new DeclaredPolicy(policy, false, RunFacts.OF_NODE);
        }
        if (policy.inLinkRule() != null) {
            throw new RefusalException("a policy with an inLinkRule() must also override reads()");
        }
        return policy;
    }

    /** Returns a policy that sees changed facts about its run, if it has a declaration. */
    public static WiringPolicy withRun(WiringPolicy policy, UnaryOperator<RunFacts> change) {
        if (policy instanceof DeclaredPolicy declared) {
            return new DeclaredPolicy(declared.policy, declared.weighted, change.apply(declared.run));
        }
        return policy instanceof PolicyDecorator wrapper && wraps(policy)
                ? wrapper.around(withRun(wrapper.policy(), change))
                : policy;
    }

    /** Returns whether a policy is held to a declaration. */
    public static boolean wraps(WiringPolicy policy) {
        return in(policy) != null;
    }

    /** Returns the declaration to which a policy is held, or {@link Reads#UNDECLARED}. */
    public static Reads declaration(WiringPolicy policy, int degree) {
        DeclaredPolicy declared = in(policy);
        return declared == null ? Reads.UNDECLARED : declared.policy.reads(degree);
    }

    /** Returns whether a policy is held to a declaration that lets it read the numbers of others' links. */
    public static boolean readsLinkCounts(WiringPolicy policy, int degree) {
        return wraps(policy) && policy.reads(degree).allows(Input.LINK_COUNTS);
    }

    private static @Nullable DeclaredPolicy in(WiringPolicy policy) {
        return policy instanceof PolicyDecorator wrapper ? wrapper.declared() : null;
    }

    @Override
    public DeclaredPolicy declared() {
        return this;
    }

    @Override
    public WiringPolicy around(WiringPolicy other) {
        return new DeclaredPolicy(other, weighted, run);
    }

    @Override
    public WiringPolicy withWeightedSources() {
        return new DeclaredPolicy(PolicyHooks.withWeightedSources(policy), true, run);
    }

    @Override
    public Decision decide(WiringProblem problem) {
        return Decision.of(policy, restricted(problem));
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return policy.choose(restricted(problem));
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        return remembers() ? policy.remember(restricted(problem), chosen) : Memory.NONE;
    }

    @Override
    public @Nullable InLinkRule inLinkRule() {
        InLinkRule rule = policy.inLinkRule();
        return rule == null ? null : (problem, requester) -> rule.close(withAccess(problem, true), requester);
    }

    private WiringProblem restricted(WiringProblem problem) {
        Call call = problem.observations().call();
        if (call != null && call.arrived() != null) {
            return withAccess(problem, true);
        }
        Reads reads = policy.reads(problem.degree());
        if (call != null && !reads.allows(Input.COSTS)) {
            // A neighbour that has not been measured yet must not look as if its link had failed.
            return withAccess(problem, false);
        }
        WiringProblem posed = problem.after(Wiring.of(problem.linkableNeighbours()), problem.memory());
        boolean onlySample =
                reads.has(Input.SAMPLE) && !reads.hasAny(Input.COSTS, Input.NEAREST, Input.VIEW, Input.LINKS);
        return withAccess(onlySample ? sampled(posed, reads.count(Input.SAMPLE)) : posed, false);
    }

    /** Keeps the neighbours and a random sample as candidates. A peer that lacks links needs enough to fill them. */
    private static WiringProblem sampled(WiringProblem problem, int count) {
        Wiring current = problem.current();
        int[] others = Arrays.stream(problem.linkable())
                .filter(peer -> !current.contains(peer))
                .toArray();
        int drawn = Math.min(others.length, Math.max(count, problem.degree() - current.size()));
        RandomSample.draw(others, 0, drawn, others.length, new SplitMix64(SplitMix64.mix(problem.seed())));
        return problem.withCandidates(IntStream.concat(Arrays.stream(others, 0, drawn), IntStream.of(current.toArray()))
                .sorted()
                .toArray());
    }

    private WiringProblem withAccess(WiringProblem problem, boolean request) {
        Reads reads = policy.reads(problem.degree());
        if (reads.scoresDeliveries() != PolicyInputs.observesDeliveries(policy)) {
            throw new RefusalException("a policy must read deliveries for every number of links or for none");
        }
        return problem.with(problem.observations()
                .withAccess(new Observations.Access(reads, request, weighted, linkUse() == LinkUse.ONE_WAY, run)));
    }

    /** Announced links lag behind, and hide who opened a two-way link, so in-links and partners must come from the driver's snapshot. */
    @Override
    public Reads reads(int degree) {
        Reads reads = policy.reads(degree);
        return reads.hasAny(Input.IN_LINKS, Input.LANDMARKS) ? reads.with(Input.PARTNER_COSTS) : reads;
    }

    /** Letters can change a peer's memory at any time, whatever the policy states. */
    @Override
    public boolean drawsLots() {
        return talks() || PolicyHints.of(policy).drawsLots();
    }

    @Override
    public boolean explores() {
        return talks() || PolicyHints.of(policy).explores();
    }
}
