package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.churn.ChurnModel;
import egoist.sim.churn.NodeChurn;
import egoist.sim.group.Group;
import egoist.sim.policy.LinksFromFile;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks before an experiment starts that the scenario's groups of peers can be simulated. A group is a subset of the
 * peers with its own settings. The groups must fit into the network that each random seed generates, and their
 * neighbour selection policies must be able to share one overlay.
 */
final class GroupNetworkChecks {
    private final Scenario scenario;
    private final Section section;
    private final Point point;
    private final List<SelectedSimulations.Combination> simulations;
    private final List<Problem> problems = new ArrayList<>();
    private final LinkLimitChecks room;

    private GroupNetworkChecks(Scenario scenario, SelectedSimulations selected, boolean runs) {
        this.scenario = scenario;
        this.section = selected.scenario();
        this.point = selected.point();
        this.simulations = runs ? selected.stream().toList() : List.of();
        this.room = new LinkLimitChecks(scenario, section, point);
    }

    /**
     * Returns the errors. The policies are checked only if {@code runs} is true, which it is not for the base of a
     * sweep.
     */
    static List<Problem> problems(Scenario scenario, SelectedSimulations simulations, boolean runs) {
        GroupNetworkChecks checks = new GroupNetworkChecks(scenario, simulations, runs);
        if (!scenario.groups().isEmpty()) {
            checks.check();
            checks.problems.addAll(checks.room.problems());
        }
        return checks.problems;
    }

    private void check() {
        List<Group> groups = scenario.groups().all();
        if (!scenario.simulated()
                && scenario.game().newcomers() > 0
                && groups.stream().anyMatch(Group::changesLinks)) {
            problems.add(section.section("game")
                    .problem(
                            ConfigCodes.NOT_TOGETHER,
                            "newcomers",
                            "newcomers cannot join groups that set 'policy', 'k' or 'accepts-links'",
                            "to study a few peers with another policy, make them a group with a 'count'"));
        }
        relays();
        try {
            SeedNetwork.all(scenario).forEach(this::network);
        } catch (IllegalArgumentException e) {
            RefusalException.rethrowIfBug(e);
            problems.add(
                    section.problem(ScenarioCodes.GROUPS_DO_NOT_FIT, GroupFormat.KEY, String.valueOf(e.getMessage())));
        }
    }

    /** Rejects policies that route differently, since a path passes through the peers of several groups. */
    private void relays() {
        List<Group> groups = scenario.groups().all();
        boolean inherited = groups.stream().anyMatch(group -> group.policy() == null);
        long limits = Stream.concat(
                        scenario.groups().policies().stream().map(Group.Policy::made),
                        scenario.policies().stream().filter(policy -> inherited).map(Scenario.Chosen::made))
                .map(WiringPolicy::mostRelays)
                .distinct()
                .count();
        if (limits > 1 && !scenario.groups().policies().isEmpty()) {
            problems.add(section.problem(
                    ConfigCodes.NOT_TOGETHER,
                    GroupFormat.KEY,
                    "a policy that limits the relays on a path, such as direct or one-relay, cannot share an overlay"
                            + " with a policy that has another limit or none",
                    "full-mesh has the same links without a limit"));
        }
    }

    private void network(SeedNetwork network) {
        List<Group> groups = scenario.groups().all();
        boolean differs = groups.stream().anyMatch(group -> group.members().listed() || group.churn() != null)
                || scenario.groups().policies().stream()
                        .anyMatch(policy -> PolicyDecorator.unwrap(policy.made()) instanceof LinksFromFile);
        if (network.replication > 0 && !differs) {
            return;
        }
        if (network.peersWith(Group::acceptsLinks).isEmpty()) {
            throw new RefusalException("none of the " + network.peers + " peers accepts links, so there is no overlay");
        }
        room.check(
                network.membership(),
                network.peers,
                policy -> degrees(
                        network, simulation -> simulation.policy().label().equals(policy)));
        for (Group group : groups) {
            try {
                models(group, network);
            } catch (IllegalArgumentException e) {
                RefusalException.rethrowIfBug(e);
                throw new RefusalException("group " + group.name() + ": " + e.getMessage(), e);
            }
        }
    }

    /** Calls a group's policy and churn model as a run would, so that they throw now if they do not fit. */
    private void models(Group group, SeedNetwork network) {
        BitSet members = network.membership().peers(group.name());
        ChurnModel churn = group.churn();
        if (churn != null && !churn.data().isEmpty()) {
            NodeChurn.on(churn, network.resolverForChurn(), members)
                    .events(network.peers, scenario.timing().durationMicros(), network.seeds);
        }
        Group.Policy own = group.policy();
        if (own == null) {
            scenario.policies()
                    .forEach(policy -> degrees(
                                    network,
                                    simulation -> simulation.policy().label().equals(policy.label()))
                            .forEach(k -> policy.made().admit(network.peers, group.degree(k))));
        } else if (PolicyDecorator.unwrap(own.made()) instanceof LinksFromFile wirings) {
            scenario.metrics()
                    .forEach(metric -> degrees(
                                    network,
                                    simulation -> simulation.metric().name().equals(metric.name()))
                            .forEach(k -> wirings.in(network.links(metric.name(), group.degree(k), point, members))));
        } else {
            degrees(network, simulation -> true).forEach(k -> own.made().admit(network.peers, group.degree(k)));
        }
    }

    /** Returns the values of k of a network's simulations that pass a test. */
    private List<Integer> degrees(SeedNetwork network, Predicate<SelectedSimulations.Combination> test) {
        return simulations.stream()
                .filter(simulation -> simulation.peers() == network.peers && test.test(simulation))
                .map(SelectedSimulations.Combination::degree)
                .distinct()
                .toList();
    }
}
