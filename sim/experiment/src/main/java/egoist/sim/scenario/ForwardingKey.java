package egoist.sim.scenario;

import egoist.config.Key;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.config.Shape;
import egoist.config.UserProgram;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.parameter.Registry;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.messages.MessageLoad;
import egoist.sim.program.OwnPrograms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Declares and reads the key {@code forwarding} of a scenario file. The key selects the algorithm, such as flooding or
 * gossip, by which peers pass on a broadcast message. It occurs in two places: in the {@code messages:} block, and in
 * the settings of {@code propagation}, which measures how fast a broadcast spreads.
 */
final class ForwardingKey {
    static final String NAME = "forwarding";

    private static final String UPLINK = "uplink-mbps";

    private ForwardingKey() {}

    /** Declares the key, with the name of the default rule if there is one. */
    static Key key(@Nullable String byDefault, String description, OwnPrograms programs) {
        return new Key(
                NAME,
                new Shape.Selected(
                        ForwardingRules.withPieceRules(), "rule", List.of(), programs.of(ForwardingRule.class)),
                byDefault,
                false,
                description);
    }

    /** Returns the files of the user's rule that a block selects, if it selects one. */
    static List<Path> programFiles(Section block) {
        UserProgram program = block.has(NAME) ? block.selection(NAME).program() : null;
        return program == null ? List.of() : program.files();
    }

    /**
     * Creates the rule that a block selects.
     *
     * @param uplinkMbps the uplink rate of the peers, for a built-in rule that plans with one and is given none
     */
    static ForwardingRule read(Section block, double uplinkMbps) {
        Registry<ForwardingRule> rules = ForwardingRules.withPieceRules();
        Selection selection = block.selection(NAME);
        if (selection.program() != null) {
            return selection.create(rules);
        }
        Registry.Entry<ForwardingRule> entry = rules.get(selection.name());
        Map<String, Object> values = new LinkedHashMap<>(selection.values());
        if (entry.parameters().stream().anyMatch(parameter -> parameter.name().equals(UPLINK))) {
            values.putIfAbsent(UPLINK, uplinkMbps);
        }
        return entry.create(values);
    }

    /** Reports the applications and classes whose messages have too many pieces for the largest selected simulation. */
    static List<Problem> sizeProblems(Scenario scenario, SelectedSimulations simulations) {
        int peers = simulations.stream()
                .mapToInt(SelectedSimulations.Combination::peers)
                .max()
                .orElse(0);
        List<Problem> problems = new ArrayList<>();
        for (int i = 0; i < scenario.applications().size(); i++) {
            String reason = scenario.applications().get(i) instanceof Propagation each ? each.whyTooLarge(peers) : "";
            if (!reason.isEmpty()) {
                problems.add(simulations
                        .scenario()
                        .item("applications", i)
                        .problem(ScenarioCodes.TOO_MANY_PEERS, NAME, reason));
            }
        }
        for (MessageLoad load : scenario.messages().published().values()) {
            String reason = load.repair() ? "" : Propagation.whyTooLarge(load, peers);
            if (!reason.isEmpty()) {
                problems.add(simulations
                        .scenario()
                        .section(MessageLoad.KEY)
                        .blockProblem(ScenarioCodes.TOO_MANY_PEERS, reason));
            }
        }
        return problems;
    }
}
