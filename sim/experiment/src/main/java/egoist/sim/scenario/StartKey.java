package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.Key;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.config.Shape;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import egoist.protocol.policy.runtime.FixedLinks;
import egoist.sim.changes.AwaitingPlan;
import egoist.sim.changes.LinkedDelays;
import egoist.sim.group.Group;
import egoist.sim.input.NumberMeaning;
import egoist.sim.network.LinkedPairs;
import egoist.sim.policy.UntouchedLinks;
import egoist.sim.policy.file.FixedWirings;
import egoist.sim.sweep.Point;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares, reads and checks the scenario key {@code start}, which names a file with the links that the peers have when
 * a simulation begins. Every neighbour selection policy in the scenario starts from these links. This class also adds a
 * policy that never changes them, so that the results include the initial overlay as a baseline.
 */
final class StartKey {
    static final String KEY = UntouchedLinks.START;

    /** The policy whose reader and settings a start shares. */
    private static final String WIRINGS = "wirings";

    /** @param links null if peers start in the default way of their mode */
    private record Start(@Nullable UntouchedLinks links) {}

    private StartKey() {}

    static Key key() {
        return Key.selected(
                KEY,
                new Shape.Selected(registry(), "model", List.of()),
                "a file with the links from which every policy starts; they are also ranked unchanged, as the row"
                        + " 'start'");
    }

    private static Registry<Start> registry() {
        Registry.Entry<WiringPolicy> wirings =
                FixedWirings.besides(BuiltInPolicies.registry()).get(WIRINGS);
        List<Parameter> parameters = wirings.parameters().stream()
                .map(parameter -> switch (parameter.name()) {
                    case "any-degree" -> parameter.withDefault(true);
                    case "opener" -> parameter.withDefault("fewer-links");
                    default -> parameter;
                })
                .toList();
        return new Registry<Start>("start")
                .add("none", "peers begin without links, or as 'game.start' says", List.of(), any -> new Start(null))
                .add(
                        "links",
                        "peers begin with the links of a file",
                        parameters,
                        given -> new Start(new UntouchedLinks(wirings.factory().apply(given))));
    }

    /** Returns the file's links, or null if the scenario names none. */
    static @Nullable UntouchedLinks read(Section section) {
        return section.made(KEY, registry(), Start.class).links;
    }

    /** Returns the settings that contradict a start, and the error of a file that does not fit the network of a seed. */
    static List<Problem> problems(Scenario scenario, Section section, Point point) {
        UntouchedLinks start = scenario.start();
        if (start == null) {
            return List.of();
        }
        String conflict = conflict(scenario, section, start);
        try {
            if (conflict.isEmpty()) {
                SeedNetwork.all(scenario).forEach(network -> place(start, scenario, network, point));
                return List.of();
            }
        } catch (RefusalException e) {
            conflict = String.valueOf(e.getMessage());
        }
        return List.of(section.problem(ConfigCodes.NOT_TOGETHER, KEY, conflict));
    }

    /** Refuses to assume one-way links in a ranking against two-way policies, or in a plan of changes. */
    static List<Problem> directionProblems(Scenario scenario, Section section) {
        UntouchedLinks start = scenario.start();
        Stream<WiringPolicy> ofGroups = scenario.groups().all().stream()
                .flatMap(group -> Stream.ofNullable(group.policy()))
                .map(Group.Policy::made);
        if (start == null
                || Stream.concat(scenario.policies().stream().map(Scenario.Chosen::made), ofGroups)
                        .noneMatch(policy ->
                                policy.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS || AwaitingPlan.of(policy) != null)
                || !start.file().lacksDirection()) {
            return List.of();
        }
        String file = String.valueOf(start.file().summary().file().getFileName());
        return List.of(section.problem(
                ConfigCodes.NOT_TOGETHER,
                KEY,
                file + " does not say whether its links carry traffic both ways, on which the result depends",
                "set 'links: both-ways' or 'links: one-way', as in start: {file: " + file + ", links: both-ways}"));
    }

    private static String conflict(Scenario scenario, Section section, UntouchedLinks start) {
        if (!section.section("game").origin("start").isDefault()) {
            return "'start' and 'game.start' both give the first links; remove one of them";
        }
        if (scenario.simulated() && !section.origin("join-over").isDefault()) {
            return "the peers of 'start' are online from the beginning; remove 'join-over', or let peers join with"
                    + " 'churn'";
        }
        if (scenario.policies().stream().anyMatch(policy -> policy.label().equals(KEY))) {
            return "the row 'start' has the file's links; give the policy with that label another one";
        }
        if (scenario.partialViews()
                && scenario.protocol().choice("upkeep").equals("none")
                && start.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS) {
            return "with 'upkeep: none', the far end of a link does not know of it; list both directions in the file,"
                    + " and set 'links: one-way'";
        }
        return "";
    }

    private static void place(UntouchedLinks start, Scenario scenario, SeedNetwork network, Point point) {
        scenario.metrics()
                .forEach(metric -> scenario.degrees()
                        .forEach(degree -> start.file()
                                .in(network.links(metric.name(), degree, point, network.peersWith(group -> true)))));
    }

    /** Returns the scenario with the baseline, if it has a start. */
    static Scenario withBaseline(Scenario scenario, Section section) {
        UntouchedLinks start = scenario.start();
        if (start == null) {
            return scenario;
        }
        Selection selection = new Selection(WIRINGS, KEY, section.selection(KEY).values());
        return new ScenarioBuilder()
                .from(scenario)
                .policies(Stream.concat(
                                scenario.policies().stream(),
                                Stream.of(new Scenario.Chosen<WiringPolicy>(selection, start)))
                        .toList())
                .data(Stream.concat(
                                scenario.data().stream(), Stream.of(start.file().summary()))
                        .toList())
                .build();
    }

    /** Returns a valid scenario in which each link of the start has a delay, and plans of changes know those links. */
    static Scenario withAllLinks(Scenario scenario, Point point) {
        UntouchedLinks start = scenario.start();
        if (start == null) {
            return scenario;
        }
        SeedNetwork network = new SeedNetwork(scenario, Collections.max(scenario.peers()), 0);
        BitSet all = network.peersWith(group -> true);
        // Links between random peers, or between ids, do not show that two hosts can reach each other.
        boolean betweenHosts = scenario.network().latency() instanceof LinkedPairs
                && start.file()
                        .match(network.resolver(), all)
                        .filter(match -> match.mayBeByName() && match.meaning() == NumberMeaning.NODES)
                        .isPresent();
        if (!betweenHosts) {
            return ChangePolicies.improving(scenario, start.policy(), Map.of(), Set.of());
        }
        WiringPolicy links = start.file()
                .in(network.links(
                        scenario.metrics().get(0).name(), scenario.degrees().get(0), point, all));
        boolean bothWays = links.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
        LinkedDelays delays = new LinkedDelays(scenario.network().latency(), network.peers, network.seeds);
        for (int peer = 0; peer < network.peers; peer++) {
            for (int other : Objects.requireNonNull(FixedLinks.of(links, peer)).toArray()) {
                delays.addUsed(scenario.pulls() ? other : peer, scenario.pulls() ? peer : other, bothWays);
            }
        }
        return ChangePolicies.improving(
                scenario.with(delays.completed()), start.policy(), Map.of(), delays.estimated());
    }
}
