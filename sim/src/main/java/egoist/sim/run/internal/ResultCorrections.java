package egoist.sim.run.internal;

import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.internal.ForwardingPolicy;
import egoist.protocol.policy.internal.SeeksAllPaths;
import egoist.protocol.policy.internal.SoftLimit;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.Sweep;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the reasons why a study had other results in versions up to 0.12. */
public final class ResultCorrections {
    private static final Pattern VERSIONS = Pattern.compile("0\\.(\\d|1[012])\\..*");

    private ResultCorrections() {}

    /** Returns a line for each reason that applies to a stored run of a sweep. */
    public static List<String> of(ResultFolder stored, Sweep sweep) {
        if (!VERSIONS.matcher(stored.manifest().path("egoist").asString("")).matches()) {
            return List.of();
        }
        Set<String> reasons = new LinkedHashSet<>();
        for (Scenario scenario : sweep.scenarios().values()) {
            if (scenario.simulated() && !scenario.partialViews()) {
                scenario.everyPolicy().forEach(policy -> addLinkRules(scenario, policy.made(), reasons));
            }
            for (int i = 0; i < scenario.faults().size(); i++) {
                String key = "faults[" + i + "].";
                String name = scenario.setting(key + "fault");
                if (Stream.of("peers", "to")
                        .anyMatch(end -> scenario.setting(key + end).contains("%"))) {
                    reasons.add(
                            "a fault on a share of the peers hits others now; versions up to 0.12 took the same peers in every seed, and often not that share");
                }
                if (name.equals("pause")
                        || (name.equals("loss") && Double.parseDouble(scenario.setting(key + "probability")) == 1)) {
                    reasons.add(
                            "a pause or a total loss cuts paths from its start now; versions up to 0.12 counted them only once peers had noticed");
                }
            }
        }
        return List.copyOf(reasons);
    }

    private static void addLinkRules(Scenario scenario, WiringPolicy policy, Set<String> reasons) {
        WiringPolicy rule = ForwardingPolicy.unwrap(policy);
        if (rule instanceof SoftLimit limit && limit.isSoft()) {
            reasons.add("a default limit on links is soft now; in versions up to 0.12, a full peer refused links");
        }
        if (rule instanceof SeeksAllPaths
                && rule.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS
                && scenario.protocol().flag("ignore-noise")) {
            reasons.add("'ignore-noise' calms two-way links now; in versions up to 0.12, they followed the noise");
        }
    }
}
