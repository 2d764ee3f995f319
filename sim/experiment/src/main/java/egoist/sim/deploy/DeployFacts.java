package egoist.sim.deploy;

import egoist.config.Selection;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.policy.SeeksAllPaths;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.HiddenMembers;
import egoist.protocol.policy.runtime.InLinkLimit;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.input.DataException;
import egoist.sim.policy.Knowledge;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.scenario.ChangePolicies;
import egoist.sim.scenario.PresentOverlay;
import egoist.sim.scenario.RunningPolicy;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.Sweep;
import egoist.sim.scenario.file.MemberFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Collects the facts, other than simulation results, that are needed to recommend a neighbour selection policy for a
 * real overlay. They include the policy that the real nodes run now, and any reason not to deploy each simulated
 * policy. The facts are stored in the result folder's {@code manifest.json}, so that the same recommendation can later
 * be derived from that folder alone.
 */
public final class DeployFacts {
    /** The fact that marks the study of an overlay that is still to be created. */
    public static final String NEW = "new";

    private DeployFacts() {}

    /** Returns nothing unless a study has the row {@code today} or is about a new overlay, ranks by delay, and varies only the policy and k. */
    public static Optional<Map<String, Object>> of(Sweep sweep) {
        Scenario scenario = sweep.base();
        boolean applies = scenario.setting(PresentOverlay.TODAY).equals("true")
                && scenario.metrics().stream().anyMatch(metric -> metric.name().equals("delay"))
                && sweep.axes().isEmpty()
                && sweep.comparison().isEmpty();
        boolean exists =
                scenario.policies().stream().anyMatch(entry -> entry.label().equals(PresentOverlay.TODAY));
        boolean isNew = !scenario.setting(PresentOverlay.NEW_DEGREE_KEY).equals("0")
                && !scenario.setting("network.latency.file").isEmpty()
                && scenario.peers().size() == 1;
        try {
            return scenario.network().latency().data().stream()
                    .filter(delays -> applies && (exists || isNew))
                    .findFirst()
                    .flatMap(delays -> exists
                            ? Optional.of(PresentOverlay.read(delays, scenario.setting(PresentOverlay.DIRECTION_KEY)))
                            : PresentOverlay.planned(delays))
                    .map(overlay -> facts(scenario, overlay));
        } catch (DataException e) {
            return Optional.empty(); // the user has given that label to a policy, and there are no present links
        }
    }

    /** Returns why {@link #of} is empty although the study asks for a real overlay's links; otherwise nothing. */
    public static Optional<String> whyNone(Sweep sweep) {
        if (!sweep.base().setting(PresentOverlay.TODAY).equals("true")
                || sweep.base().setting("network.latency.file").isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                sweep.whyNoPresentLinks()
                        .orElse(
                                "it needs a study by the metric delay that varies only the policy and k, without the keys 'sweep' and 'compare'"));
    }

    private static Map<String, Object> facts(Scenario scenario, PresentOverlay overlay) {
        Map<String, Object> facts = new LinkedHashMap<>();
        if (overlay.links().isEmpty()) {
            facts.put(NEW, true);
        } else {
            overlay.running().ifPresent(policy -> facts.put("running", running(policy, overlay, scenario)));
            facts.put("lacks_reverses", overlay.lacksReverses());
        }
        facts.put("unmeasured", overlay.unmeasured());
        List<Map<String, Object>> rows = new ArrayList<>();
        for (Scenario.Chosen<WiringPolicy> entry : scenario.policies()) {
            boolean isPolicy = !entry.label().equals(PresentOverlay.TODAY) && !ChangePolicies.plansChanges(entry);
            for (int k : isPolicy ? scenario.degrees() : List.<Integer>of()) {
                rows.add(new TreeMap<>(Map.of(
                        "policy", entry.label(),
                        "k", k,
                        "entry", yaml(entry.selection()),
                        "obstacle", obstacle(entry, k, overlay, scenario.partialViews()))));
            }
        }
        facts.put("rows", rows);
        return facts;
    }

    private static Map<String, Object> running(MemberFile.Policy policy, PresentOverlay overlay, Scenario scenario) {
        MemberFile members = overlay.members().orElseThrow();
        Map<String, Object> running = new TreeMap<>(Map.of(
                "policy", policy.name(),
                "k", policy.degree(),
                "members", members.followers(policy),
                "of", members.policies().size()));
        RunningPolicy.of(overlay, scenario.policies()).ifPresent(row -> {
            running.put("row_policy", row.entry().label());
            running.put("row_k", row.degree());
            // A node never gives up its link in the ring, so waiting does not bring the links of a simulation.
            running.put(
                    "adapts",
                    row.entry().made().connectivity() != WiringPolicy.Connectivity.RING
                            && PolicyProfile.orOwn(row.entry().name())
                                            .knows(row.entry().selection().values())
                                    != Knowledge.MEMBERS);
        });
        return running;
    }

    /** Returns why a policy must not be recommended, as a clause after its label; empty if it may be. */
    private static String obstacle(
            Scenario.Chosen<WiringPolicy> entry, int k, PresentOverlay overlay, boolean partialViews) {
        if (entry.selection().program() != null) {
            return "is a program, so name it in each node.yaml";
        }
        WiringPolicy policy = entry.made();
        String difference = NodeDifferences.obstacle(entry.name(), policy, k);
        if (!difference.isEmpty()) {
            return difference;
        }
        if (RunningPolicy.becomesBareRing(policy, k, overlay.size())) {
            return "becomes a bare ring on nodes with k = " + k;
        }
        if (RunningPolicy.isBothWays(policy)
                && PolicyDecorator.unwrap(policy) instanceof SeeksAllPaths
                && InLinkLimit.withPartialView(policy, policy.degree(k, overlay.size())) == InLinkLimit.NONE
                && !PolicyProfile.orOwn(entry.name()).has(PolicyProfile.Trait.AVOIDS_HUBS)) {
            return "builds hubs without a limit";
        }
        Map<String, String> options = new TreeMap<>();
        entry.selection().values().forEach((key, value) -> options.put(key, String.valueOf(value)));
        try {
            Map<String, String> view = Map.of("view", partialViews ? "partial" : "full");
            PeerConfig node = new PeerRecipe(k, entry.name(), options, "delay", view, null).config();
            HiddenMembers members = overlay.reach();
            return members.exceedOneWayLinks(node.policy(), node.degree())
                            || members.exceedInLinks(node.policy(), node.degree())
                    ? "may leave members behind a NAT without links"
                    : "";
        } catch (IllegalArgumentException e) {
            return "is refused by nodes: " + e.getMessage();
        }
    }

    private static String yaml(Selection policy) {
        return policy.values().isEmpty()
                ? policy.name()
                : policy.values().entrySet().stream()
                        .map(option -> ", " + option.getKey() + ": " + option.getValue())
                        .collect(Collectors.joining("", "{policy: " + policy.name(), "}"));
    }
}
