package egoist.sim.scenario;

import egoist.config.GivenSetting;
import egoist.config.Origin;
import egoist.config.Setting;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.sweep.Point;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Declares and reads the scenario key {@code penalty}, the cost of a pair of peers that has no path.
 *
 * <p>With churn or faults, any overlay lacks some paths for a while. The usual penalty grows with the number of peers,
 * and would then outweigh all delays. Such a study therefore has no penalty by default, so that its cost covers the
 * paths that exist.
 */
final class PenaltyKey {
    static final String NAME = "penalty";

    static final Parameter PARAMETER = new Parameter(
            NAME,
            Parameter.Kind.NUMBER,
            0.0,
            0,
            1e12,
            List.of(Parameter.NONE),
            "the cost of a pair without a path, in ms or units of load; 0 for n times the most expensive link; none"
                    + " leaves such pairs out of the cost, and is the default with churn or faults");

    private PenaltyKey() {}

    /** Returns the value for {@link Scenario#penalty}. */
    static long read(Parameters top) {
        return Double.isNaN(top.number(NAME)) ? OverlayCosts.NO_PENALTY : Math.round(top.number(NAME) * 1000);
    }

    /** Applies the default for churn and faults. If one point has them, all get it, so that their costs are comparable. */
    static Sweep withDefault(Sweep sweep) {
        if (sweep.scenarios().values().stream().noneMatch(PenaltyKey::losesPaths)) {
            return sweep;
        }
        Map<Point, Scenario> scenarios = new LinkedHashMap<>(sweep.scenarios());
        scenarios.replaceAll((point, scenario) -> noneUnlessGiven(scenario));
        return new Sweep(noneUnlessGiven(sweep.base()), scenarios);
    }

    private static boolean losesPaths(Scenario scenario) {
        boolean faults = scenario.faults().stream().anyMatch(fault -> fault.fromMicros() < fault.untilMicros());
        return scenario.simulated() && (ScenarioChurn.exists(scenario) || faults);
    }

    private static Scenario noneUnlessGiven(Scenario scenario) {
        Setting none = new Setting(
                NAME,
                Parameter.NONE,
                Origin.whole(GivenSetting.fitted(NAME, Parameter.NONE).source()));
        List<Setting> settings = scenario.settings().stream()
                .map(setting -> setting.path().equals(NAME) && setting.origin().isDefault() ? none : setting)
                .toList();
        return settings.contains(none)
                ? new ScenarioBuilder()
                        .from(scenario)
                        .penalty(OverlayCosts.NO_PENALTY)
                        .settings(settings)
                        .build()
                : scenario;
    }
}
