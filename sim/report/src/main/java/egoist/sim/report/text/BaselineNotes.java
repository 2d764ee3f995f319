package egoist.sim.report.text;

import egoist.config.Selection;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.group.Group;
import egoist.sim.policy.Baselines;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.policy.PolicyProfile.Trait;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Warns the user where a neighbour selection policy that imitates another system behaves differently from the real
 * system. For example, a real distributed hash table routes by keys, whereas the simulator measures shortest paths over
 * the table's links. This class checks every policy in a scenario, whether all peers run it or only a group of them.
 */
final class BaselineNotes {
    /** A policy with the smallest k at which some peers run it. */
    private record Use(Selection selection, WiringPolicy made, int degree) {}

    private BaselineNotes() {}

    static List<String> of(Scenario scenario) {
        int k = Collections.min(scenario.degrees());
        int peers = Collections.max(scenario.peers());
        List<Use> uses = new ArrayList<>();
        scenario.policies().forEach(policy -> uses.add(new Use(policy.selection(), policy.made(), k)));
        for (Group group : scenario.groups().all()) {
            Group.Policy policy = group.policy();
            if (policy != null) {
                uses.add(new Use(policy.selection(), policy.made(), group.degree(k)));
            }
        }
        List<String> notes = new ArrayList<>();
        List<Use> byKeys = uses.stream()
                .filter(use -> PolicyProfile.orOwn(use.selection.name()).has(Trait.ROUTES_BY_KEYS))
                .toList();
        if (!byKeys.isEmpty()) {
            notes.add("The real systems behind " + labels(byKeys) + " route by keys. Egoist measures shortest paths"
                    + " over their links, so real lookups take longer than these results show.");
        }
        int table = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(peers);
        List<Use> thinned = byKeys.stream()
                .filter(use -> use.made.degree(use.degree, peers) < table)
                .toList();
        if (!thinned.isEmpty()) {
            notes.add("A routing table for " + peers + " peers has about " + table + " distances. Peers of "
                    + labels(thinned) + " that open fewer links keep evenly spaced ones.");
        }
        if (scenario.applications().stream().anyMatch(Propagation.class::isInstance)) {
            uses.stream()
                    .filter(use -> Baselines.outburst(use.made) > use.degree)
                    .forEach(use -> notes.add("In propagation, a source with " + use.selection.label()
                            + " sends to up to " + Baselines.outburst(use.made) + " peers, not only over its k links;"
                            + " 'outburst: 0' compares the links alone."));
        }
        return notes;
    }

    private static String labels(List<Use> uses) {
        return uses.stream().map(use -> use.selection.label()).distinct().collect(Collectors.joining(", "));
    }
}
