package egoist.sim.scenario;

import egoist.config.Selection;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import egoist.sim.scenario.file.MemberFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The neighbour selection policy that most members of a real overlay run, expressed as settings for the simulator: the
 * policy with its options, and the number of links per peer. An experiment uses these settings to compare the overlay's
 * present policy with other policies.
 *
 * @param entry the policy as an item of the scenario's list
 * @param degree the k that gives a simulated peer as many links as a real node has
 */
public record RunningPolicy(Scenario.Chosen<WiringPolicy> entry, int degree) {
    /**
     * Returns the scenario's entry for the policy that most members run, or a new entry if the scenario has none.
     * Returns nothing if the policy is unknown, is a program that the scenario does not list, or has options of a later
     * version.
     */
    public static Optional<RunningPolicy> of(PresentOverlay overlay, List<Scenario.Chosen<WiringPolicy>> entries) {
        return overlay.running()
                .flatMap(running -> entries.stream()
                        .filter(entry -> isSame(entry, running))
                        .findFirst()
                        .or(() -> builtIn(running, entries))
                        .map(entry -> new RunningPolicy(
                                entry, simulatedDegree(isBothWays(entry.made()), running.degree(), overlay.size()))));
    }

    private static boolean isSame(Scenario.Chosen<WiringPolicy> entry, MemberFile.Policy running) {
        Map<String, String> options = new TreeMap<>();
        entry.selection().values().forEach((key, value) -> options.put(key, String.valueOf(value)));
        return withoutFolder(entry.name()).equals(withoutFolder(running.name())) && options.equals(running.options());
    }

    private static String withoutFolder(String name) {
        return name.replaceFirst("(?s)^.*[/\\\\]", "");
    }

    private static Optional<Scenario.Chosen<WiringPolicy>> builtIn(
            MemberFile.Policy running, List<Scenario.Chosen<WiringPolicy>> entries) {
        boolean taken = entries.stream().anyMatch(entry -> entry.label().equals(running.name()));
        Selection selection = new Selection(
                running.name(), running.name() + (taken ? "-running" : ""), new TreeMap<>(running.options()));
        try {
            return Optional.of(new Scenario.Chosen<>(selection, selection.create(BuiltInPolicies.registry())));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public static boolean isBothWays(WiringPolicy policy) {
        return policy.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /**
     * Returns whether nodes would replace all links of a policy by the ring that repairs a split overlay. With one
     * two-way link for each node, the overlay splits for a moment while they choose, and they keep the ring from then
     * on. Mode game does not show that, because its peers choose one after another. Among three, the ring is a mesh.
     */
    public static boolean becomesBareRing(WiringPolicy policy, int k, int members) {
        return policy.connectivity() == WiringPolicy.Connectivity.RING && isBothWays(policy) && k < 4 && members > 3;
    }

    /**
     * Returns the k that gives a simulated peer the links of a node. A node accepts a k that its overlay is too small for,
     * but a scenario does not. Two-way links count twice, and only the simulator lets some peers open a further one for
     * an odd k.
     */
    public static int simulatedDegree(boolean bothWays, int degree, int members) {
        int others = members - 1;
        return bothWays ? 2 * Math.min(Math.max(1, degree / 2), others) : Math.min(degree, others);
    }
}
