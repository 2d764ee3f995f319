package egoist.sim.scenario;

import egoist.config.Checked;
import egoist.config.ConfigCodes;
import egoist.config.ConfigReader;
import egoist.config.GivenSetting;
import egoist.config.KeyPath;
import egoist.config.Problem;
import egoist.config.Source;
import egoist.sim.messages.MessageLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Adapts two default settings for publish/subscribe messages when they conflict with the rest of a simulation scenario,
 * which would otherwise be rejected. If peers do not know the whole overlay, {@code messages.forwarding} becomes
 * {@code gossip}. If other settings rule out the retransmission of missed messages, {@code messages.repair} becomes
 * false. A change applies to all simulations of the scenario, so that they stay comparable.
 */
final class MessageDefaults {
    private static final String REPAIR = "messages.repair";
    private static final String RULE = "messages.forwarding.rule";

    /**
     * The paths of the settings that conflict with repair: a rule with pieces, a large size, or messages without
     * upkeep.
     */
    private static final String WITHOUT_REPAIR = "messages((\\.classes\\.[^.]+)?\\.(forwarding\\.rule|kbytes))?";

    private static final Map<String, String> REASONS = Map.of(
            REPAIR,
                    "'messages.repair' is false in all runs, because repair does not work with the rule, size or upkeep of some",
            RULE, "'messages.forwarding' is gossip by default, because tree needs full views");

    private MessageDefaults() {}

    /** @param read reads the sweep with some overrides */
    static Checked<Sweep> fit(
            ConfigReader reader,
            Source source,
            List<GivenSetting> given,
            Function<List<GivenSetting>, Checked<Sweep>> read) {
        Checked<Sweep> sweep = read.apply(given);
        List<GivenSetting> fitted = new ArrayList<>(given);
        if (sweep.problems().stream().anyMatch(MessageDefaults::blamesDefaultRule)) {
            fitted.add(GivenSetting.fitted("messages.forwarding", "gossip"));
            sweep = read.apply(fitted);
        }
        if (sweep.problems().stream().noneMatch(MessageDefaults::conflictsWithRepair)
                || reader.written(
                                source,
                                given,
                                KeyPath.ROOT.child(MessageLoad.KEY).child("repair"))
                        .isPresent()) {
            return sweep;
        }
        fitted.add(GivenSetting.fitted(REPAIR, "false"));
        Checked<Sweep> alone = read.apply(fitted);
        // Live peers always repair, so there the setting that was given is at fault.
        return alone.problems().stream().anyMatch(problem -> problem.path().equals(REPAIR)) ? sweep : alone;
    }

    private static boolean blamesDefaultRule(Problem problem) {
        return problem.path().equals(RULE) && problem.origin().isDefault();
    }

    private static boolean conflictsWithRepair(Problem problem) {
        return problem.code().equals(ConfigCodes.NOT_TOGETHER) && problem.path().matches(WITHOUT_REPAIR);
    }

    /** Returns a note for each default that has changed, since it changes what the results mean. */
    static Stream<String> notes(Scenario scenario) {
        return scenario.settings().stream()
                .filter(setting -> setting.origin().isFitted() && REASONS.containsKey(setting.path()))
                .map(setting -> REASONS.get(setting.path()));
    }
}
