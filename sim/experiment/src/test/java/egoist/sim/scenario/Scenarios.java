package egoist.sim.scenario;

import egoist.config.Checked;
import egoist.protocol.PeerConfig;
import egoist.protocol.metric.Metric;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.preference.Preference;
import egoist.sim.churn.model.ChurnModels;
import egoist.sim.experiment.Grid;
import egoist.sim.game.GameConfig;
import egoist.sim.group.Groups;
import egoist.sim.group.Misbehaviour;
import egoist.sim.messages.MessageLoad;
import egoist.sim.network.NetworkModels;
import egoist.sim.sweep.Condition;
import egoist.sim.sweep.Point;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Reads and runs scenarios without a sweep in tests. */
public final class Scenarios {
    private Scenarios() {}

    /** Reads the scenario of a file, without applying the axes of its sweep. */
    public static Checked<Scenario> read(ScenarioReader reader, Path file, List<String> overrides) {
        Checked<Sweep> sweep = reader.readSweep(file, overrides);
        return sweep.value() == null
                ? Checked.failed(sweep.problems())
                : Checked.of(sweep.value().base());
    }

    /** Returns the simulations of a scenario without axes. */
    public static Grid grid(Scenario scenario) {
        return Grid.of(new Sweep(scenario, Map.of(Point.NONE, scenario)));
    }

    /** Builds a scenario of mode game on a network that no file describes. */
    public static Scenario game(
            int peers,
            List<Integer> degrees,
            Scenario.Chosen<Metric> metric,
            List<Scenario.Chosen<WiringPolicy>> policies,
            int seeds,
            NetworkModels network,
            GameConfig game) {
        return new ScenarioBuilder()
                .name("game")
                .description("")
                .assertions(List.of())
                .peers(List.of(peers))
                .degrees(degrees)
                .metrics(List.of(metric))
                .policies(policies)
                .preference(Preference.UNIFORM)
                .seeds(seeds)
                .seed(1)
                .network(network)
                .game(game)
                .protocol(Parameters.defaults(PeerConfig.parameters()))
                .timing(new Scenario.Timing(1, 0, 1, 0, 0))
                .quick(true)
                .churn(ChurnModels.registry().get("none").create(Map.of()))
                .faults(List.of())
                .misbehaviour(Misbehaviour.NONE)
                .applications(List.of())
                .axes(List.of())
                .where(Condition.ALL)
                .files(List.of())
                .data(List.of())
                .text("")
                .settings(List.of())
                .groups(Groups.NONE)
                .messages(MessageLoad.NONE)
                .measures(List.of())
                .build();
    }
}
