package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.KeyPath;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.changes.AwaitingPlan;
import egoist.sim.changes.BestChanges;
import egoist.sim.data.format.PlacesFormat;
import egoist.sim.network.PeerResolver;
import egoist.sim.policy.UntouchedLinks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Gives each entry of the planner {@link BestChanges} the links that it is to improve, and refuses a scenario that has
 * none. They are those of the key {@code start}, or else of the row {@code today}. Other classes ask here whether an
 * entry of {@code policies} is such a planner.
 */
public final class ChangePolicies {

    private ChangePolicies() {}

    /** Returns the planner that an entry names, or nothing if its peers choose their own links. */
    public static Optional<BestChanges> planner(Scenario.Chosen<WiringPolicy> entry) {
        return Optional.ofNullable(AwaitingPlan.of(entry.made())).map(AwaitingPlan::planner);
    }

    public static boolean plansChanges(Scenario.Chosen<WiringPolicy> entry) {
        return planner(entry).isPresent();
    }

    /**
     * Returns the scenario in which the entries that have no links yet improve those of a file.
     *
     * @param source the settings that identify the file. They join the entry's own, so that other links give other
     *     stored simulations
     */
    static Scenario improving(
            Scenario scenario, WiringPolicy file, Map<String, Object> source, Set<BestChanges.Rows> estimated) {
        List<Scenario.Chosen<WiringPolicy>> policies = new ArrayList<>();
        for (Scenario.Chosen<WiringPolicy> policy : scenario.policies()) {
            if (lacksLinks(policy)) {
                Map<String, Object> values = new TreeMap<>(policy.selection().values());
                values.putAll(source);
                policies.add(new Scenario.Chosen<>(
                        new Selection(policy.name(), policy.label(), values),
                        PolicyDecorator.mapInner(
                                policy.made(), inner -> ((AwaitingPlan) inner).improving(file, estimated))));
            } else {
                policies.add(policy);
            }
        }
        return scenario.with(policies);
    }

    private static boolean lacksLinks(Scenario.Chosen<WiringPolicy> policy) {
        AwaitingPlan awaiting = AwaitingPlan.of(policy.made());
        return awaiting != null && awaiting.file() == null;
    }

    /** Returns the errors of a scenario that has been given all the links that it names. */
    static List<Problem> problems(Scenario scenario, Section section) {
        List<Problem> problems = new ArrayList<>();
        for (int i = 0; i < scenario.policies().size(); i++) {
            if (lacksLinks(scenario.policies().get(i))) {
                problems.add(Problem.of(
                        ConfigCodes.NOT_TOGETHER,
                        section.origin("policies", i),
                        KeyPath.ROOT.child("policies").child(i),
                        scenario.policies().get(i).name() + " improves existing links, but the scenario has none",
                        "name a file of links, as in start: links.csv"));
            }
        }
        scenario.everyPolicy().stream()
                .filter(policy ->
                        plansChanges(policy) && !scenario.groups().policies().isEmpty())
                .limit(1)
                .forEach(policy -> problems.add(section.problem(
                        ConfigCodes.NOT_TOGETHER,
                        GroupFormat.KEY,
                        policy.name() + " plans the links of all peers, so no group can have a policy of its own",
                        "list it under 'policies', and remove 'policy' from the groups")));
        if (scenario.policies().stream().anyMatch(ChangePolicies::plansChanges) && startsFromAllCables(scenario)) {
            problems.add(section.problem(
                    ConfigCodes.NOT_TOGETHER,
                    StartKey.KEY,
                    "the delays come from the links of the start, so no new link is shorter than the path that exists",
                    "for delays by distance, set 'network.latency.format: places'; or name a file of other delays"));
        }
        if (scenario.policies().stream().anyMatch(ChangePolicies::plansChanges)) {
            problems.addAll(unmatchedStart(scenario, section));
        }
        return problems;
    }

    /** Advice for machines in random places would look like advice for the real network, but say nothing about it. */
    private static List<Problem> unmatchedStart(Scenario scenario, Section section) {
        UntouchedLinks start = scenario.start();
        if (start == null) {
            return List.of();
        }
        SeedNetwork network = new SeedNetwork(scenario, Collections.max(scenario.peers()), 0);
        PeerResolver peers = network.resolver();
        return start.file().match(peers, network.peersWith(group -> true)).stream()
                .filter(match -> peers.nodes().measured() && match.isRandomByDefault())
                .map(match -> section.problem(
                        ConfigCodes.NOT_TOGETHER,
                        StartKey.KEY,
                        "the network has none of the names in " + match.file().getFileName()
                                + ", so the delays of its new links are unknown",
                        "use the network's names, such as " + peers.describe(0)
                                + "; or set 'start.assign: random' to study its nodes in random places"))
                .toList();
    }

    private static boolean startsFromAllCables(Scenario scenario) {
        UntouchedLinks start = scenario.start();
        return start != null
                && scenario.network().latency().data().stream()
                        .anyMatch(delays ->
                                delays.file().equals(start.file().summary().file()))
                && scenario.setting("start.where").equals(scenario.setting("network.latency.where"))
                && !scenario.setting("network.latency.format").equals(PlacesFormat.ID)
                && scenario.metrics().stream().allMatch(metric -> metric.name().equals("delay"));
    }
}
