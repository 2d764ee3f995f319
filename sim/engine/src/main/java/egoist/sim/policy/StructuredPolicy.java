package egoist.sim.policy;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A neighbour selection policy that gives each peer the links that a structured overlay ({@link Structure}) prescribes,
 * such as Chord's ring. The structure depends on the simulated network, which is not yet known when the policy is
 * created. Before the policy can choose links, the caller must therefore pass the network to {@link #in}. That method
 * returns a copy of the policy for one simulation, and the copy builds the structure on first use.
 */
final class StructuredPolicy implements WiringPolicy, PolicyHints, SharedStructure {
    private final Function<Baselines.Context, Structure> plan;
    private final Traits traits;
    private final Baselines.@Nullable Context context;
    /** Built at the first decision, because most of a scenario's policies make none in a given run. */
    private volatile @Nullable Structure structure;

    /**
     * The properties of a baseline.
     *
     * @param usesCosts whether the links depend on measured link costs
     * @param outburst the number of peers to which the source of a message sends it; 0 for only its neighbours
     */
    record Traits(LinkUse linkUse, Connectivity connectivity, boolean usesCosts, int outburst) {}

    StructuredPolicy(Traits traits, Function<Baselines.Context, Structure> plan) {
        this(traits, plan, null);
    }

    private StructuredPolicy(
            Traits traits, Function<Baselines.Context, Structure> plan, Baselines.@Nullable Context context) {
        this.traits = traits;
        this.plan = plan;
        this.context = context;
    }

    @Override
    public StructuredPolicy in(Baselines.Context network) {
        return new StructuredPolicy(traits, plan, network);
    }

    @Override
    public int outburst() {
        return traits.outburst;
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return choose(problem, peer -> problem.linkCosts()[peer]);
    }

    @Override
    public Wiring choose(WiringProblem problem, IntUnaryOperator costs) {
        Structure built = structure;
        Picks picks = new Picks(problem, costs);
        (built == null ? build() : built).pick(picks);
        return picks.wiring();
    }

    private synchronized Structure build() {
        if (context == null) {
            throw new IllegalStateException("this policy needs a network, but none was given");
        }
        Structure built = structure;
        if (built == null) {
            built = plan.apply(context);
            structure = built;
        }
        return built;
    }

    @Override
    public boolean drawsLots() {
        return false;
    }

    @Override
    public boolean remembers() {
        return false;
    }

    @Override
    public boolean followsMembershipAlone() {
        return !traits.usesCosts;
    }

    @Override
    public Connectivity connectivity() {
        return traits.connectivity;
    }

    @Override
    public LinkUse linkUse() {
        return traits.linkUse;
    }

    /**
     * A large simulation in mode {@code game} lists candidates only for the ring that keeps the overlay connected, and
     * decides through {@link Baselines#choose}.
     */
    @Override
    public boolean looksUpCandidates() {
        return true;
    }
}
