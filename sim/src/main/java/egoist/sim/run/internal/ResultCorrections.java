package egoist.sim.run.internal;

import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.internal.FixedLinks;
import egoist.protocol.policy.internal.ForwardingPolicy;
import egoist.protocol.policy.internal.SeeksAllPaths;
import egoist.protocol.policy.internal.SoftLimit;
import egoist.protocol.policy.internal.UndeclaredPolicy;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.Sweep;
import egoist.sim.scenario.internal.PresentOverlay;
import egoist.sim.scenario.internal.ScenarioChurn;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Names the reasons why a study had other results in versions up to 0.15. */
public final class ResultCorrections {
    private static final Pattern UP_TO_0_12 = Pattern.compile("0\\.(\\d|1[012])\\..*");

    /** The faults that can keep two running peers from pinging each other. */
    private static final Set<String> OBSTACLES = Set.of("hidden", "cut", "partition", "loss");

    private ResultCorrections() {}

    /**
     * Returns a line for each reason that applies to a stored run of a sweep.
     *
     * @param otherEvents whether the repetition had other events, rather than only other figures
     */
    public static List<String> of(ResultFolder stored, Sweep sweep, boolean otherEvents) {
        String version = stored.manifest().path("egoist").asString("");
        boolean older = UP_TO_0_12.matcher(version).matches();
        Set<String> reasons = new LinkedHashSet<>();
        if (older) {
            addOlderReasons(sweep, reasons);
        }
        if (older || version.startsWith("0.13.")) {
            for (Scenario scenario : sweep.scenarios().values()) {
                reasons.addAll(FaultCorrections.of(scenario));
                scenario.everyPolicy().forEach(policy -> addOfferedLinks(scenario, policy.made(), reasons));
                if (hasDistantMembers(scenario)) {
                    reasons.add(
                            "a member is alive while links lead to it now; versions up to 0.13 took it for dead unless a peer or its partners could ping it");
                } else if (otherEvents && mayAskAboutCrashes(scenario)) {
                    reasons.add(
                            "peers ask about a crashed member while links lead to it now, which shifts their random numbers; versions up to 0.13 did not");
                }
            }
        }
        if ((older || version.matches("0\\.1[34]\\..*")) && studiesRealOverlay(sweep.base())) {
            reasons.add(
                    "the row 'today' keeps links without a round trip, and the other policies with two-way links get an even k now;"
                            + " versions up to 0.14 dropped those links, and could study two values of k");
        }
        if ((older || version.matches("0\\.1[345]\\..*")) && measuresOtherPairs(stored, sweep)) {
            reasons.add(
                    "a list of round trips is mirrored pair by pair now, except over a lost probe; versions up to 0.15"
                            + " mirrored all pairs or none, as 'mirror: true' and 'mirror: false' do");
        }
        return List.copyOf(reasons);
    }

    /** Returns whether the network's file now yields another share of measured pairs than the stored run had. */
    private static boolean measuresOtherPairs(ResultFolder stored, Sweep sweep) {
        JsonNode before = stored.manifest().path("data").path(0).path("not_measured");
        return before.isNumber()
                && sweep.data().stream()
                        .limit(1)
                        .filter(file -> !file.understood().choices().format().equals("matrix"))
                        .anyMatch(file -> Math.abs(file.understood().missing() - before.asDouble()) > 1e-9);
    }

    private static boolean studiesRealOverlay(Scenario scenario) {
        return Boolean.parseBoolean(scenario.setting(PresentOverlay.TODAY))
                && scenario.policies().stream()
                        .anyMatch(policy -> policy.label().equals(PresentOverlay.TODAY));
    }

    private static boolean hasDistantMembers(Scenario scenario) {
        return followsLinks(scenario) && hasFault(scenario, OBSTACLES);
    }

    /** The links to a silent member last if the neighbour that should withdraw them has failed too. */
    private static boolean mayAskAboutCrashes(Scenario scenario) {
        return followsLinks(scenario)
                && (ScenarioChurn.exists(scenario) || hasFault(scenario, Set.of("crash", "pause")));
    }

    private static boolean followsLinks(Scenario scenario) {
        return scenario.simulated()
                && !scenario.partialViews()
                && scenario.protocol().flag("distant-members");
    }

    private static boolean hasFault(Scenario scenario, Set<String> names) {
        return IntStream.range(0, scenario.faults().size())
                .anyMatch(i -> names.contains(scenario.setting("faults[" + i + "].fault")));
    }

    private static void addOlderReasons(Sweep sweep, Set<String> reasons) {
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
    }

    private static void addOfferedLinks(Scenario scenario, WiringPolicy policy, Set<String> reasons) {
        if (ForwardingPolicy.unwrap(policy) instanceof FixedLinks) {
            reasons.add(
                    "peers open only the links of their file now; in versions up to 0.13, they also opened random ones");
        }
        if (scenario.simulated() && UndeclaredPolicy.wraps(policy)) {
            reasons.add(
                    "a policy without 'reads' sees only the current links that it may keep now; in versions up to 0.13, it also saw those to failed or leaving peers");
        }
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
