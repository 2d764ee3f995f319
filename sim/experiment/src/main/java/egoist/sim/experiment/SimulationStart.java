package egoist.sim.experiment;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.FixedLinks;
import egoist.sim.changes.AwaitingPlan;
import egoist.sim.changes.ChangePlan;
import egoist.sim.changes.StartComparison;
import egoist.sim.group.MixedPolicy;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.Measured;
import egoist.sim.network.PeerResolver;
import egoist.sim.policy.LinkRequest;
import egoist.sim.policy.StartLinks;
import egoist.sim.policy.UntouchedLinks;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.scenario.PresentOverlay;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.StartDegree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes the initial links of one simulation from the file that the scenario names with the key {@code start}, and
 * adapts them to the simulation's peers and policy. After the simulation, it reports what has become of those links.
 * All methods need a scenario whose policies are ready for the simulation's network and groups.
 */
final class SimulationStart {

    private SimulationStart() {}

    /** Returns the links from which the simulation's policy starts, or null if the scenario names none. */
    static @Nullable StartLinks of(Scenario scenario, Simulation simulation, NetworkCache.Shared shared) {
        WiringPolicy policy = policy(scenario, simulation);
        AwaitingPlan awaiting = AwaitingPlan.of(MixedPolicy.parts(policy).get(0));
        if (awaiting != null) {
            return new StartLinks(Objects.requireNonNull(awaiting.file()), policy, costs(scenario, simulation, shared));
        }
        UntouchedLinks today = UntouchedLinks.of(policy);
        if (today != null && simulation.label().equals(PresentOverlay.TODAY)) {
            // A peer with a partial view cannot look up the members that a file names, so it starts with its links.
            return new StartLinks(today.policy(), policy, costs(scenario, simulation, shared));
        }
        UntouchedLinks start = scenario.start();
        if (start == null) {
            return null;
        }
        LinkRequest request = PlacedWirings.request(simulation, simulation.degree(), group -> true, shared);
        return new StartLinks(start.file().in(request), policy, costs(scenario, simulation, shared));
    }

    private static WiringPolicy policy(Scenario scenario, Simulation simulation) {
        return scenario.policies().get(simulation.policy()).made();
    }

    private static CostTable costs(Scenario scenario, Simulation simulation, NetworkCache.Shared shared) {
        return shared.costs(scenario.metric(simulation.metric()).made());
    }

    private static boolean plansChanges(WiringPolicy policy) {
        return AwaitingPlan.of(PolicyHooks.forPeer(policy, 0)) != null;
    }

    /** Returns the resolver that knows the file's names of the peers, also if they were assigned at random. */
    private static PeerResolver names(Scenario scenario, NetworkCache.Shared shared) {
        return UntouchedLinks.forChurn(scenario.start(), shared.network.resolver(), shared.seeds);
    }

    /** Returns the search for the best changes of a start, or null if the simulation has another policy. */
    static @Nullable ChangePlan plan(
            @Nullable StartLinks start, Scenario scenario, Simulation simulation, NetworkCache.Shared shared) {
        WiringPolicy policy = policy(scenario, simulation);
        return start == null || !plansChanges(policy)
                ? null
                : new ChangePlan(policy, start, costs(scenario, simulation, shared), names(scenario, shared));
    }

    /**
     * Returns the scenario in which each peer goes on opening as many links as in the start, unless it sets k. A group's
     * own k still applies, and fixed links and full meshes stay as they are.
     */
    static Scenario withOwnDegrees(Scenario scenario, Simulation simulation, Supplier<NetworkCache.Shared> network) {
        WiringPolicy policy = policy(scenario, simulation);
        if (!StartDegree.applies(scenario) || plansChanges(policy)) {
            return scenario;
        }
        NetworkCache.Shared shared = network.get();
        int peers = simulation.peers();
        int[] opened = new int[peers];
        Arrays.fill(opened, -1);
        Map<Integer, Wiring> links =
                Objects.requireNonNull(of(scenario, simulation, shared)).opened(peer -> true);
        links.forEach((peer, own) -> {
            boolean isMesh = PolicyHooks.forPeer(policy, peer).degree(1, peers) == peers - 1;
            if (!isMesh
                    && FixedLinks.of(policy, peer) == null
                    && shared.groups.group(peer).degree() == 0) {
                opened[peer] = own.size();
            }
        });
        if (Arrays.stream(opened).allMatch(count -> count < 0)) {
            return scenario;
        }
        List<Scenario.Chosen<WiringPolicy>> policies = new ArrayList<>(scenario.policies());
        policies.set(
                simulation.policy(),
                new Scenario.Chosen<>(
                        policies.get(simulation.policy()).selection(),
                        MixedPolicy.opening(policy, simulation.degree(), opened)));
        return scenario.with(policies);
    }

    /** Returns a finished simulation with its differences from the start, if it has one. */
    static SimulationResult compared(
            @Nullable StartLinks start,
            SimulationResult run,
            int[] present,
            Scenario scenario,
            NetworkCache.Shared shared) {
        if (start == null) {
            return run;
        }
        WiringPolicy policy = policy(scenario, run.simulation());
        StartComparison comparison = new StartComparison(start, run.overlay(), present);
        return run.with(comparison.measures(policy, run.simulation().degree()))
                .withChanges(comparison.changes(names(scenario, shared)));
    }

    /** Returns a note if k has removed links of the start. */
    static Optional<Note> note(SimulationResult run) {
        return run.measures().stream()
                .filter(each -> each.name().equals(Measured.REMOVED_BY_K))
                .findAny()
                .map(removed -> NoteKind.START_CUT
                        .note(
                                "k = " + run.simulation().degree() + " removes ",
                                (int) removed.value(),
                                " of the start's links from " + Note.POLICY + ", apart from those that it replaces")
                        .onPolicies(List.of(run.simulation().label()))
                        .advising("without k, each peer keeps its own number of links"));
    }
}
