package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import java.util.Arrays;
import java.util.Optional;

/**
 * A policy for messages that every peer looks at before it passes them on: each link costs that time too. The time of a message
 * has it once less than its path has links, which changes no choice.
 */
public final class CountedHops implements WiringPolicy {
    /** The setting of policies that may count hops. */
    public static final Parameter VALIDATION = Parameter.duration(
            "validation",
            "0s",
            "0s",
            "10s",
            "time that a peer takes to pass a message on, counted with the delay of each link");

    private final WiringPolicy policy;
    private final int hopMicros;
    /** Where there are hubs, the arrays of an overlay are megabytes of room: too much to make for each decision. */
    private final ThreadLocal<Overlay> spare;

    /**
     * @param policy that chooses by delay, and keeps no overlay beyond its decision
     * @param hopMicros time that a peer takes, at least 0
     */
    public CountedHops(WiringPolicy policy, int hopMicros) {
        this.policy = policy;
        this.hopMicros = hopMicros;
        this.spare = ThreadLocal.withInitial(() -> new Overlay(0, 1));
    }

    /** The policy that chooses. */
    public WiringPolicy policy() {
        return policy;
    }

    /** The policy with the time that is given. */
    public static WiringPolicy of(WiringPolicy policy, Parameters parameters) {
        int micros = Math.toIntExact(parameters.micros(VALIDATION.name()));
        return micros == 0 ? policy : new CountedHops(policy, micros);
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return policy.choose(longer(problem));
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        return remembers() ? policy.remember(longer(problem), chosen) : Memory.NONE;
    }

    private WiringProblem longer(WiringProblem problem) {
        Overlay overlay = problem.overlay().copy(this::longer, spare.get());
        spare.set(overlay);
        int[] linkCosts = Arrays.stream(problem.linkCosts())
                .map(cost -> cost == PathAlgebra.NO_LINK ? cost : longer(cost))
                .toArray();
        return problem.withCosts(overlay, linkCosts);
    }

    private int longer(int cost) {
        return (int) Math.min((long) cost + hopMicros, PathAlgebra.MAX_LINK_COST);
    }

    @Override
    public boolean drawsLots() {
        return policy.drawsLots();
    }

    @Override
    public boolean remembers() {
        return policy.remembers();
    }

    @Override
    public Connectivity connectivity() {
        return policy.connectivity();
    }

    @Override
    public LinkUse linkUse() {
        return policy.linkUse();
    }

    @Override
    public boolean explores() {
        return policy.explores();
    }

    @Override
    public boolean observesDeliveries() {
        return policy.observesDeliveries();
    }

    @Override
    public Optional<String> degreeWarning(int degree) {
        return policy.degreeWarning(degree);
    }

    @Override
    public int mostLinks(int degree) {
        return policy.mostLinks(degree);
    }
}
