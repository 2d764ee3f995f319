package egoist.sim.experiment;

import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.preference.Preference;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.changes.AwaitingPlan;
import egoist.sim.group.Group;
import egoist.sim.network.NodePreference;
import egoist.sim.network.model.Stakes;
import egoist.sim.policy.LinkRequest;
import egoist.sim.policy.LinksFromFile;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Converts the host names in a user's input files to the peer ids of one simulation. Such a file lists either fixed
 * links, or weights that make some destinations more important than others. If the simulated network is built from
 * measurements between real hosts, the file may identify peers by the names of those hosts.
 *
 * <p>Which peer runs on which host depends on the random seed. The names can therefore be converted only after the
 * simulated network ({@link egoist.sim.network.NetworkInstance}) has been generated.
 */
final class PlacedWirings {
    private PlacedWirings() {}

    static Scenario in(Scenario scenario, Simulation simulation, Supplier<NetworkCache.Shared> where) {
        List<Scenario.Chosen<WiringPolicy>> policies = new ArrayList<>(scenario.policies());
        policies.set(
                simulation.policy(),
                placed(
                        policies.get(simulation.policy()),
                        simulation,
                        simulation.degree(),
                        group -> group.policy() == null,
                        where));
        return scenario.with(policies, preference(scenario, where));
    }

    /**
     * Returns the scenario's traffic preferences for the peers of a generated network. Preferences that a file gives
     * for measured nodes are mapped to the peers placed on those nodes.
     */
    static Preference preference(Scenario scenario, Supplier<NetworkCache.Shared> where) {
        if (scenario.preference() instanceof Stakes stakes) {
            NetworkCache.Shared shared = where.get();
            return stakes.placed(shared.network.resolver(), shared.seeds);
        }
        return scenario.preference() instanceof NodePreference table
                ? table.placed(where.get().network.resolver(), where.get().seeds)
                : scenario.preference();
    }

    /**
     * Returns a policy whose links come from a file with the links for a simulation's network, and any other unchanged.
     *
     * @param follows whether the peers of a group follow the policy
     */
    static Scenario.Chosen<WiringPolicy> placed(
            Scenario.Chosen<WiringPolicy> choice,
            Simulation simulation,
            int degree,
            Predicate<Group> follows,
            Supplier<NetworkCache.Shared> where) {
        AwaitingPlan awaiting = AwaitingPlan.of(choice.made());
        if (awaiting != null) {
            AwaitingPlan placed = awaiting.in(request(simulation, degree, group -> true, where.get()));
            return new Scenario.Chosen<>(choice.selection(), PolicyDecorator.mapInner(choice.made(), any -> placed));
        }
        if (!(PolicyDecorator.unwrap(choice.made()) instanceof LinksFromFile wirings)) {
            return choice;
        }
        LinkRequest request = request(simulation, degree, follows, where.get());
        return new Scenario.Chosen<>(
                choice.selection(), PolicyDecorator.mapInner(choice.made(), file -> wirings.in(request)));
    }

    /** Returns the request for the links of the peers whose group passes a test. */
    static LinkRequest request(
            Simulation simulation, int degree, Predicate<Group> follows, NetworkCache.Shared shared) {
        return new LinkRequest(
                simulation.metric(),
                degree,
                simulation.seed(),
                simulation.point().values(),
                shared.network.resolver(),
                shared.groups.peersWith(follows, simulation.peers()),
                shared.groups.peersWith(Group::acceptsLinks, simulation.peers()),
                shared.seeds);
    }
}
