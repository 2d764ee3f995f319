package egoist.sim.experiment;

import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.sim.group.Attacker;
import egoist.sim.group.Group;
import egoist.sim.group.GroupShare;
import egoist.sim.group.Membership;
import egoist.sim.group.MixedPolicy;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Prepares one simulation of a scenario that divides its peers into groups with settings of their own. It combines the
 * groups' neighbour selection policies and numbers of links into one {@link MixedPolicy}, which lets each peer act by
 * the settings of its group. It also applies the groups' weights, which say how important their peers are as
 * destinations.
 */
final class SimulationGroups {
    private SimulationGroups() {}

    /**
     * Returns the scenario with the simulation's policy replaced by one that follows the groups. If all peers turn out
     * to be alike, that is their common policy itself, so that the simulation runs exactly as it would without groups.
     */
    static Scenario in(
            Scenario scenario, Simulation simulation, NetworkCache.Shared shared, SimulationPrograms programs) {
        Membership membership = shared.groups;
        Scenario.Chosen<WiringPolicy> common = scenario.policies().get(simulation.policy());
        List<Scenario.Chosen<WiringPolicy>> own = new ArrayList<>();
        for (Group group : membership.groups()) {
            Group.Policy policy = group.policy();
            own.add(
                    policy == null
                            ? common
                            : PlacedWirings.placed(
                                    programs.fresh(new Scenario.Chosen<>(policy.selection(), policy.made())),
                                    simulation,
                                    group.degree(simulation.degree()),
                                    other -> other.name().equals(group.name()),
                                    () -> shared));
        }
        for (int group = 0; group < own.size(); group++) {
            Scenario.Chosen<WiringPolicy> choice = RingLinks.byDefault(
                    scenario,
                    own.get(group),
                    membership.groups().get(group).degree(simulation.degree()),
                    simulation.peers());
            own.set(
                    group,
                    new Scenario.Chosen<>(
                            choice.selection(),
                            DeclaredPolicy.withRun(choice.made(), run -> run.withGroups(membership::name))));
        }
        Scenario.Chosen<WiringPolicy> first = own.get(membership.of(0));
        boolean alike = IntStream.range(0, own.size())
                .filter(group -> membership.ids(group).length > 0)
                .allMatch(group -> GroupShare.same(own.get(group).selection(), first.selection())
                        && membership.groups().get(group).acceptsLinks()
                        && membership.groups().get(group).degree(simulation.degree()) == simulation.degree());
        List<WiringPolicy> made = Attacker.allied(
                membership, own.stream().map(Scenario.Chosen::made).toList());
        List<Scenario.Chosen<WiringPolicy>> policies = new ArrayList<>(scenario.policies());
        policies.set(
                simulation.policy(),
                alike
                        ? first
                        : new Scenario.Chosen<>(common.selection(), mixed(scenario, simulation, membership, made)));
        return scenario.with(policies, membership.weighted(scenario.preference()));
    }

    private static MixedPolicy mixed(
            Scenario scenario, Simulation simulation, Membership membership, List<WiringPolicy> policies) {
        MixedPolicy mixed = new MixedPolicy(membership, policies, simulation.degree());
        return scenario.partialViews() ? mixed : mixed.withRoomForAll(simulation.peers(), !scenario.simulated());
    }
}
