package egoist.sim.scenario;

import egoist.config.GivenSetting;
import egoist.config.Key;
import egoist.config.Section;
import egoist.config.Shape;
import egoist.config.Source;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.input.DataException;
import egoist.sim.network.LatencyModel;
import egoist.sim.policy.PolicyProfile;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Adapts an experiment so that its neighbour selection policies can be compared fairly with the current links of a real
 * overlay. It makes up to three changes:
 *
 * <ul>
 *   <li>If the scenario sets {@code k}, the number of links per peer, to {@code today}, each policy gets as many links
 *       per peer as the real overlay has. A policy that nodes could not follow with so few links is left out.
 *   <li>If the real links carry traffic in both directions, the experiment runs the policies that the scenario lists
 *       under {@code today-both-ways}, instead of those under {@code policies}.
 *   <li>The policy that the real nodes run is added to the experiment.
 * </ul>
 *
 * <p>If there are only delays, the policies for two-way links can instead run with the k of a new overlay.
 */
record AlternativePolicies(PresentOverlay overlay) {
    static final String BOTH_WAYS_KEY = "today-both-ways";

    /** The values of {@code k: today} if the present links are unknown. */
    static final String USUAL_DEGREES = "2..4";

    static Key key() {
        return new Key(
                BOTH_WAYS_KEY,
                new Shape.Several(new Shape.Scalar(Parameter.text(BOTH_WAYS_KEY, null, "")), "names"),
                null,
                false,
                "the names of policies that replace the file's 'policies' if the links of 'today' are used both ways");
    }

    static Parameter newDegree() {
        return Parameter.integer(
                PresentOverlay.NEW_DEGREE_KEY,
                0,
                0,
                64,
                "the value of 'k: today' if no links lie beside the file of delays;"
                        + " the policies of 'today-both-ways' then run, and one is recommended for a new overlay; 0 for neither");
    }

    /**
     * Returns the overrides that resolve {@code k: today} and {@code today-both-ways}. Policies from the command line
     * are kept.
     */
    static List<GivenSetting> settings(Section scenario, ScenarioRegistries registries) {
        boolean needsDegree = TodaysLinks.KEY.equals(scenario.word("k"));
        boolean hasPolicies = scenario.has(BOTH_WAYS_KEY)
                && scenario.origin("policies").source().kind() == Source.Kind.FILE;
        if (!needsDegree && !hasPolicies) {
            return List.of();
        }
        Optional<AlternativePolicies> alternatives = read(scenario, registries);
        Optional<Integer> planned = alternatives.isPresent() ? Optional.empty() : plannedDegree(scenario, registries);
        List<GivenSetting> given = new ArrayList<>();
        if (needsDegree) {
            String degrees = alternatives
                    .map(each -> each.degree(false))
                    .or(() -> planned)
                    .map(String::valueOf)
                    .orElse(USUAL_DEGREES);
            given.add(GivenSetting.flag("k: " + TodaysLinks.KEY, "k", degrees));
        }
        if (hasPolicies
                && (planned.isPresent()
                        || alternatives
                                .filter(each -> each.overlay.isBothWays())
                                .isPresent())) {
            given.add(GivenSetting.flag(BOTH_WAYS_KEY, "policies", String.join(",", scenario.texts(BOTH_WAYS_KEY))));
        }
        return given;
    }

    /** Returns the k of a new overlay, if the scenario asks for one and has a file of delays without links. */
    private static Optional<Integer> plannedDegree(Section scenario, ScenarioRegistries registries) {
        int degree = scenario.parameters().integer(PresentOverlay.NEW_DEGREE_KEY);
        Section network = scenario.section("network");
        if (degree == 0 || !network.selection("latency").values().containsKey("file")) {
            return Optional.empty();
        }
        LatencyModel latency = NetworkChecks.latency(network, registries);
        int peers = scenario.word("peers") == null ? Collections.min(scenario.sweep("peers")) : latency.maxPeers();
        return latency.data().stream()
                .findFirst()
                .filter(delays -> !Files.exists(PresentOverlay.beside(delays, "links")))
                .map(delays -> RunningPolicy.simulatedDegree(true, degree, peers));
    }

    /** Returns nothing if the links are missing or unreadable, which {@link TodaysLinks} reports. */
    private static Optional<AlternativePolicies> read(Section scenario, ScenarioRegistries registries) {
        String direction = scenario.parameters().choice(PresentOverlay.DIRECTION_KEY);
        try {
            return NetworkChecks.latency(scenario.section("network"), registries).data().stream()
                    .findFirst()
                    .map(delays -> new AlternativePolicies(PresentOverlay.read(delays, direction)));
        } catch (DataException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the real overlay's number of links per member. If the running policy is known, this is its k rather than
     * the counted links, because any other policy would also lose links to members behind a NAT and to peers that
     * choose each other.
     */
    private int links() {
        return overlay.running()
                .filter(policy -> !PolicyProfile.orOwn(policy.name()).isMesh())
                .map(policy -> overlay.isBothWays() ? Math.max(2, policy.degree() / 2 * 2) : policy.degree())
                .orElse((int) Math.max(
                        overlay.isBothWays() ? 2 : 1,
                        Math.rint(overlay.distinct().size() / (double) overlay.size())));
    }

    /** Returns the largest k with which a node has at most the real overlay's number of links; 0 if there is none. */
    int degree(boolean bothWays) {
        return bothWays && links() < 2 ? 0 : RunningPolicy.simulatedDegree(bothWays, links(), overlay.size());
    }

    /**
     * Returns the scenario with the running policy added at its own k. Each policy runs only with the values of k that
     * are meant for it, and the policies that ignore k run with all values.
     *
     * @param matched whether the scenario has {@code k: today}
     */
    Scenario added(Scenario scenario, boolean matched) {
        List<Scenario.Chosen<WiringPolicy>> policies = new ArrayList<>(scenario.policies());
        Map<String, Set<Integer>> degrees = new LinkedHashMap<>();
        for (Scenario.Chosen<WiringPolicy> policy : policies) {
            // A user's program is not asked, because 'merge' must find its simulations without starting the program.
            boolean bothWays = policy.selection().program() == null && RunningPolicy.isBothWays(policy.made());
            boolean misleads = bothWays && RunningPolicy.becomesBareRing(policy.made(), degree(true), overlay.size());
            degrees.put(
                    policy.label(),
                    new TreeSet<>(matched ? List.of(misleads ? 0 : degree(bothWays)) : scenario.degrees()));
        }
        RunningPolicy.of(overlay, policies).ifPresent(running -> {
            if (!policies.contains(running.entry())) {
                policies.add(running.entry());
            }
            degrees.computeIfAbsent(running.entry().label(), label -> new TreeSet<>())
                    .add(running.degree());
        });
        Set<Integer> all = new TreeSet<>();
        policies.stream()
                .filter(policy -> !ignoresDegree(policy))
                .forEach(policy -> all.addAll(degrees.getOrDefault(policy.label(), Set.of())));
        all.remove(0);
        if (all.isEmpty() || !matched) {
            all.addAll(scenario.degrees());
        }
        // Planned changes are the same with every k, and take too long to repeat.
        policies.stream()
                .filter(AlternativePolicies::ignoresDegree)
                .forEach(policy -> degrees.put(
                        policy.label(), ChangePolicies.plansChanges(policy) ? Set.of(Collections.max(all)) : all));
        boolean restricted = degrees.values().stream().anyMatch(own -> !own.equals(all));
        return new ScenarioBuilder()
                .from(scenario)
                .policies(policies)
                .degrees(all.equals(Set.copyOf(scenario.degrees())) ? scenario.degrees() : List.copyOf(all))
                .where(restricted ? scenario.where().withDegrees(degrees) : scenario.where())
                .build();
    }

    private static boolean ignoresDegree(Scenario.Chosen<WiringPolicy> policy) {
        return policy.label().equals(TodaysLinks.KEY)
                || ChangePolicies.plansChanges(policy)
                || PolicyProfile.orOwn(policy.name()).isMesh();
    }
}
