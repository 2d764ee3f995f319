package egoist.sim.experiment;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.RunFacts;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.sim.application.ApplicationContext;
import egoist.sim.group.MixedPolicy;
import egoist.sim.network.PeerWeights;
import egoist.sim.policy.Baselines;
import egoist.sim.policy.PeerKeys;
import egoist.sim.random.SeedStreams;
import egoist.sim.scenario.Scenario;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Prepares the neighbour selection policies for one simulation by giving them information that is not part of their
 * normal input. For example, some built-in policies that serve as baselines need the delays between all pairs of peers.
 * A user's policy may ask that each peer gets a random key, as in a distributed hash table.
 *
 * <p>A policy can also affect how application messages, such as a broadcast, travel over the overlay. Some policies
 * allow only direct delivery, without relaying peers. Some make the source of a message send extra copies to random
 * peers. {@link #forApplications} tells the simulated applications whether the policy does either.
 */
final class SimulationBaselines {
    private SimulationBaselines() {}

    /**
     * Returns the scenario with policies that know the simulation's network, and that draw the sources of blocks by the
     * peers' weights if the scenario gives each peer a weight. All policies are prepared, because the study of
     * newcomers uses them all.
     */
    static Scenario in(Scenario scenario, Simulation simulation, Supplier<NetworkCache.Shared> shared) {
        int peers =
                simulation.peers() + (scenario.simulated() ? 0 : scenario.game().newcomers());
        SeedStreams seeds = new SeedStreams(scenario.seed()).replication(simulation.seed());
        boolean stakes = scenario.preference() instanceof PeerWeights;
        BiFunction<WiringPolicy, Integer, WiringPolicy> prepare = (policy, degree) -> Baselines.in(
                DeclaredPolicy.withRun(
                        stakes ? PolicyHooks.withWeightedSources(policy) : policy,
                        run -> new RunFacts(
                                run.groups(),
                                keys(policy, peers, seeds),
                                scenario.speedUp().factor())),
                new Baselines.Context(
                        peers, degree, seeds, () -> shared.get().everyone.delays()));
        return scenario.with(scenario.policies().stream()
                .map(choice -> new Scenario.Chosen<>(
                        choice.selection(),
                        choice.made() instanceof MixedPolicy mixed
                                ? mixed.withEach(prepare)
                                : prepare.apply(choice.made(), simulation.degree())))
                .toList());
    }

    private static LongUnaryOperator keys(WiringPolicy policy, int peers, SeedStreams seeds) {
        long[] keys = PeerKeys.draw(policy.reads(DeclaredPolicy.ANY_DEGREE).has(Reads.Input.KEYS) ? peers : 0, seeds);
        return peer -> keys[(int) peer];
    }

    /**
     * Returns an application's input with the outbursts of the simulation's policy, and without relays if it allows
     * none.
     */
    static ApplicationContext forApplications(ApplicationContext context, Scenario scenario, Simulation simulation) {
        BitSet silent = (BitSet) context.silent().clone();
        silent.set(0, context.routing().mostRelays() == 0 ? context.peers() : 0);
        Overlay overlay = context.overlay();
        IntFunction<int[]> neighbours = peer ->
                Arrays.copyOfRange(overlay.targets(), overlay.first(peer), overlay.first(peer) + overlay.degree(peer));
        return context.withSilent(silent)
                .withOutbursts(Baselines.outbursts(
                        scenario.policies().get(simulation.policy()).made(),
                        neighbours,
                        context.present(),
                        new SeedStreams(scenario.seed()).replication(simulation.seed())));
    }
}
