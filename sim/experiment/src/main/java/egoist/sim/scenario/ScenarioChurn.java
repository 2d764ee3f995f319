package egoist.sim.scenario;

import egoist.config.Setting;
import java.util.stream.Stream;

/**
 * Tells whether peers join and leave in a scenario, and whether they follow a recorded trace in doing so. It considers
 * both the scenario's general churn model and the models of its groups of peers.
 */
public final class ScenarioChurn {
    private ScenarioChurn() {}

    public static boolean exists(Scenario scenario) {
        return models(scenario).anyMatch(model -> !model.equals("none"));
    }

    public static boolean hasTrace(Scenario scenario) {
        return scenario.simulated() && models(scenario).anyMatch("trace"::equals);
    }

    private static Stream<String> models(Scenario scenario) {
        return scenario.settings().stream()
                .filter(setting -> setting.path().endsWith("churn.model"))
                .map(Setting::value);
    }
}
