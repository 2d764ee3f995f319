package egoist.protocol.policy.runtime;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;

/**
 * Wraps a neighbour selection policy so that it takes into account the time that each peer needs to validate a message
 * before forwarding it, as in a blockchain network. The wrapper adds that time to the delay of every link, so the
 * policy prefers paths with fewer hops.
 *
 * <p>A path has one more link than it has forwarding peers, so its delay is overstated by one validation time. That
 * error is the same for all paths, and does not affect which links are chosen.
 */
public final class CountedHops implements PolicyDecorator {
    /** The parameter that sets the validation time. */
    public static final Parameter VALIDATION = Parameter.duration(
            "validation",
            "0s",
            "0s",
            "10s",
            "time that a peer takes to pass a message on, counted with the delay of each link");

    private final WiringPolicy policy;
    private final int hopMicros;
    /**
     * A reusable overlay for each thread. With high-degree hubs its arrays take megabytes, too much to allocate per
     * decision.
     */
    private final ThreadLocal<Overlay> reusable;

    /**
     * @param policy a policy that chooses by delay and does not retain the overlay after a decision
     * @param hopMicros validation time per hop, at least 0
     */
    CountedHops(WiringPolicy policy, int hopMicros) {
        this.policy = policy;
        this.hopMicros = hopMicros;
        this.reusable = ThreadLocal.withInitial(() -> new Overlay(0, 1));
    }

    @Override
    public WiringPolicy policy() {
        return policy;
    }

    /** Wraps another policy with the same validation time. */
    @Override
    public CountedHops around(WiringPolicy other) {
        return new CountedHops(other, hopMicros);
    }

    /** Wraps {@code policy} if the parameters set a validation time; otherwise returns it unchanged. */
    public static WiringPolicy of(WiringPolicy policy, Parameters parameters) {
        int micros = Math.toIntExact(parameters.micros(VALIDATION.name()));
        return micros == 0 ? policy : new CountedHops(policy, micros);
    }

    /** Returns the validation time that a policy counts, or 0. */
    public static int microsOf(WiringPolicy policy) {
        return policy instanceof PolicyDecorator wrapper ? wrapper.hopMicros() : 0;
    }

    /**
     * Returns whether the validation time matters to a policy only as a part of flooded blocks' paths. The built-in
     * policies that score deliveries read no other paths, and the same time on each link leaves the links' order as it is.
     */
    static boolean affectsOnlyFloods(WiringPolicy policy) {
        return PolicyInputs.observesDeliveries(policy) && !DeclaredPolicy.wraps(policy);
    }

    @Override
    public int hopMicros() {
        return hopMicros;
    }

    @Override
    public Decision decide(WiringProblem problem) {
        return Decision.of(policy, longer(problem));
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return policy.choose(longer(problem));
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        return remembers() ? policy.remember(longer(problem), chosen) : Memory.NONE;
    }

    private WiringProblem longer(WiringProblem given) {
        WiringProblem problem = given.forLinks(linkUse());
        if (problem.observations().floods() != null && affectsOnlyFloods(policy)) {
            return problem;
        }
        Overlay overlay = problem.overlay().copy(cost -> longer(cost, hopMicros), reusable.get());
        reusable.set(overlay);
        int[] linkCosts = Arrays.stream(problem.linkCosts())
                .map(cost -> cost == PathAlgebra.NO_LINK ? cost : longer(cost, hopMicros))
                .toArray();
        return problem.withCosts(overlay, linkCosts);
    }

    /** Returns the delay of a link together with a validation time. */
    public static int longer(int cost, int hopMicros) {
        return (int) Math.min((long) cost + hopMicros, PathAlgebra.MAX_LINK_COST);
    }
}
