package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.protocol.partialview.PartialViews;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.program.OwnPrograms;
import egoist.sim.scenario.SettingUses.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rejects the scenario settings that cannot work with {@code protocol.upkeep: none}, under which simulated peers send
 * no messages to open or maintain their links. A peer then does not know which peers have a link to it. This rules out,
 * for example, the retransmission of lost application messages, in which both ends of a link must take part.
 */
final class UpkeepRules {
    private static final String KEY = "protocol.upkeep";

    private UpkeepRules() {}

    static List<Problem> problems(Scenario scenario, SelectedSimulations simulations) {
        if (!scenario.simulated()
                || scenario.floods()
                || !scenario.protocol().choice("upkeep").equals("none")) {
            return List.of();
        }
        SettingUses uses = new SettingUses(scenario, simulations.scenario(), simulations);
        if (!scenario.partialViews()) {
            return uses.values(KEY, value -> true)
                    .map(use -> problem(use, " needs partial views", "set 'protocol.view: partial'"))
                    .toList();
        }
        List<Problem> problems = new ArrayList<>();
        scenario.everyPolicy().stream()
                .flatMap(policy -> simulations.stream().map(simulation -> need(policy, simulation)))
                .filter(need -> !need.isEmpty())
                .distinct()
                .forEach(need -> refuse(
                        uses.policies(
                                (policy, simulation) -> need(policy, simulation).equals(need)),
                        need,
                        problems));
        refuse(
                uses.key(
                        "messages", scenario.publishes() && scenario.messages().repair(), "messages that are repaired"),
                "repair needs both ends of a link; set 'messages.repair: false' in mode protocol",
                problems);
        refuse(
                uses.values("groups\\.[^.]+\\.accepts-links", value -> !Boolean.parseBoolean(value)),
                "no link is requested",
                problems);
        return problems;
    }

    private static String need(Scenario.Chosen<WiringPolicy> policy, SelectedSimulations.Combination simulation) {
        if (OwnPrograms.isUnstarted(policy.made())) {
            return "";
        }
        return PartialViews.needOfUpkeep(policy.made(), policy.made().degree(simulation.degree(), simulation.peers()))
                .orElse("");
    }

    private static void refuse(Stream<Use> uses, String reason, List<Problem> problems) {
        uses.forEach(
                use -> problems.add(problem(use, " cannot run with 'upkeep: none': " + reason, "change this setting")));
    }

    private static Problem problem(Use use, String text, String advice) {
        return new Problem(
                ConfigCodes.NOT_TOGETHER,
                use.origin(),
                use.path(),
                use.subject() + text,
                List.of(advice + ", remove '" + KEY + "', or leave out these runs with 'where'"));
    }
}
