package egoist.sim.experiment;

import egoist.protocol.metric.Metric;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.group.Group;
import egoist.sim.group.MixedPolicy;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.Sweep;
import egoist.sim.sweep.Condition;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Lists all simulations of a parameter sweep. There is one simulation for each combination of policy, number of peers,
 * metric, number of links per peer, and random seed.
 *
 * <p>A scenario can also vary other settings, such as the churn. One choice of values for those other settings is
 * called a {@link Point}. The combinations above are repeated for each point.
 *
 * @param scenarios the complete scenario for each point, in the order of the sweep
 * @param where a filter; combinations that do not satisfy it are left out
 */
public record Grid(Map<Point, Scenario> scenarios, Condition where) {
    public Grid {
        scenarios = Collections.unmodifiableMap(new LinkedHashMap<>(scenarios));
    }

    /**
     * The conditions under which policies are compared: the values of the swept parameters (the point), the number of
     * peers n, the metric, and the links per peer k.
     */
    public record Setting(Point point, int peers, String metric, int degree) {
        public static Setting of(Simulation simulation) {
            return new Setting(simulation.point(), simulation.peers(), simulation.metric(), simulation.degree());
        }
    }

    private record Twin(Point point, int peers, String metric, int policy, String links, int seed) {}

    public static Grid of(Sweep sweep) {
        return new Grid(sweep.scenarios(), sweep.base().where());
    }

    /** Returns the scenario of a simulation, with the swept parameters set to that simulation's values. */
    public Scenario scenario(Simulation simulation) {
        Scenario scenario = scenarios.get(simulation.point());
        if (scenario == null) {
            throw new IllegalArgumentException("no such point of the sweep: " + simulation.point());
        }
        return scenario;
    }

    /** Returns whether a script makes decisions in a simulation. */
    public boolean hasScript(Simulation simulation) {
        return Stream.concat(
                        Stream.of(scenario(simulation)
                                .policies()
                                .get(simulation.policy())
                                .made()),
                        scenario(simulation).groups().policies().stream().map(Group.Policy::made))
                .anyMatch(MixedPolicy::hasScript);
    }

    /** Returns all simulations, ordered by point, n, metric, k, policy and seed. */
    public List<Simulation> simulations() {
        return simulations(Map.of());
    }

    /**
     * Returns all simulations, where some combinations of parameters have their own number of replications.
     *
     * @param seeds the number of replications for each combination that does not use the number in its scenario
     */
    public List<Simulation> simulations(Map<Setting, Integer> seeds) {
        List<Simulation> simulations = new ArrayList<>();
        scenarios.forEach((point, scenario) -> {
            for (int n : scenario.peers()) {
                for (Scenario.Chosen<Metric> metric : scenario.metrics()) {
                    for (int degree : scenario.degrees()) {
                        Setting setting = new Setting(point, n, metric.name(), degree);
                        add(setting, scenario, seeds.getOrDefault(setting, scenario.seeds()), simulations);
                    }
                }
            }
        });
        return simulations;
    }

    private void add(Setting setting, Scenario scenario, int seeds, List<Simulation> simulations) {
        for (int policy = 0; policy < scenario.policies().size(); policy++) {
            String label = scenario.policies().get(policy).label();
            for (int seed = 0; seed < seeds; seed++) {
                Simulation simulation = new Simulation(
                        simulations.size(),
                        setting.point(),
                        setting.peers(),
                        setting.metric(),
                        setting.degree(),
                        policy,
                        label,
                        seed);
                if (where.holds(simulation.names())) {
                    simulations.add(simulation);
                }
            }
        }
    }

    /** Returns the given simulations, renumbered consecutively from 0. */
    public static List<Simulation> renumbered(List<Simulation> simulations) {
        List<Simulation> renumbered = new ArrayList<>();
        for (Simulation simulation : simulations) {
            renumbered.add(new Simulation(
                    renumbered.size(),
                    simulation.point(),
                    simulation.peers(),
                    simulation.metric(),
                    simulation.degree(),
                    simulation.policy(),
                    simulation.label(),
                    simulation.seed()));
        }
        return renumbered;
    }

    /**
     * Returns, for each simulation, the index of its <em>twin</em>: the first simulation that must have the same
     * outcome, because the two differ only in k and the policy ignores k. For most simulations, that is the
     * simulation's own index.
     */
    public int[] twins(List<Simulation> simulations) {
        Map<Twin, Integer> first = new HashMap<>();
        int[] twins = new int[simulations.size()];
        for (Simulation simulation : simulations) {
            // Peers that join after the game open k links even if the others form a full mesh, so with such newcomers
            // the outcome always depends on k. The same holds for groups with their own policies.
            boolean usesK = scenario(simulation).game().newcomers() > 0
                    || !scenario(simulation).groups().isEmpty();
            String links = usesK ? "k " + simulation.degree() : degreeKey(simulation);
            Twin twin = new Twin(
                    simulation.point(),
                    simulation.peers(),
                    simulation.metric(),
                    simulation.policy(),
                    links,
                    simulation.seed());
            Integer earlier = first.putIfAbsent(twin, simulation.index());
            twins[simulation.index()] = earlier == null ? simulation.index() : earlier;
        }
        return twins;
    }

    /**
     * Returns a text that is equal for those values of k that give a simulation the same rows. A user's policy is not
     * asked how many links it opens, because {@code merge} and {@code report} must find its simulations without
     * starting it.
     */
    public String degreeKey(Simulation simulation) {
        boolean hasProgram = scenario(simulation)
                                .policies()
                                .get(simulation.policy())
                                .selection()
                                .program()
                        != null
                || scenario(simulation).groups().policies().stream()
                        .anyMatch(policy -> policy.selection().program() != null);
        return hasProgram || (simulation.peers() > Simulation.MAX_LISTED_MESH && simulation.listsFullMesh())
                ? "k " + simulation.degree()
                : links(simulation) + (hasUnevenLinks(simulation) ? ".5" : "");
    }

    /**
     * Returns the number of links that a peer of the simulation opens: k, unless the policy changes it. With groups, it
     * is the largest number of any group.
     */
    public int links(Simulation simulation) {
        WiringPolicy policy =
                scenario(simulation).policies().get(simulation.policy()).made();
        return scenario(simulation).groups().all().stream()
                .mapToInt(group -> (group.policy() == null
                                ? policy
                                : group.policy().made())
                        .degree(group.degree(simulation.degree()), simulation.peers()))
                .max()
                .orElseGet(() -> policy.degree(simulation.degree(), simulation.peers()));
    }

    /**
     * Returns whether every second peer opens one link more than {@link #links}. When links are used in both
     * directions, that is needed to give peers an odd number k of neighbours on average.
     */
    boolean hasUnevenLinks(Simulation simulation) {
        WiringPolicy policy =
                scenario(simulation).policies().get(simulation.policy()).made();
        return policy.degree(simulation.degree(), simulation.peers(), 1)
                != policy.degree(simulation.degree(), simulation.peers());
    }

    /**
     * Returns the times, in microseconds, at which a simulation samples its policy's recorded values only because the
     * scenario's comparison or an assertion names them.
     */
    public long[] addedSamples(Simulation simulation) {
        return RecordStatistics.addedMicros(scenario(simulation), simulation);
    }
}
