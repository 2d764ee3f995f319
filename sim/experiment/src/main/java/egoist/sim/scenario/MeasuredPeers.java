package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.GivenSetting;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.sim.network.LatencyModel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Resolves the scenario settings {@code peers: all} and {@code peers: at most 50} to a number, using the number of
 * machines in the scenario's file of measured delays. If a value of k, the number of links per peer, is too large for
 * so few peers, that value is dropped. A generated network can have any size, so for a generated network
 * {@code at most 50} means 50.
 */
final class MeasuredPeers {
    static final String ALL = "all";

    /** Matches the phrases that are allowed instead of a number of peers. */
    static final String WORDS = "all|at most [1-9][0-9]{0,6}";

    /**
     * The text that {@code config show} and messages give as the origin of {@code peers} and {@code k} when these
     * values were derived from the measured network.
     */
    static final String ORIGIN = "the measured network";

    private MeasuredPeers() {}

    /** Returns an error if the number of peers must come from the network, but the network is not a measured one. */
    static List<Problem> problems(Section scenario, ScenarioRegistries registries) {
        if (!scenario.sound("peers")
                || !ALL.equals(scenario.word("peers"))
                || !scenario.section("network").sound("latency")
                || !latency(scenario, registries).data().isEmpty()) {
            return List.of();
        }
        String why = "only a measured network has a fixed number of nodes";
        return List.of(
                scenario.origin("peers").isDefault()
                        ? scenario.missing("peers", why)
                        : scenario.problem(ConfigCodes.NOT_TOGETHER, "peers", "must be a number here: " + why));
    }

    private static LatencyModel latency(Section scenario, ScenarioRegistries registries) {
        return NetworkChecks.latency(scenario.section("network"), registries);
    }

    /**
     * Returns overrides with the resolved {@code peers} and, if needed, {@code k}. The scenario must have no
     * {@link #problems}.
     */
    static List<GivenSetting> numbers(Section scenario, ScenarioRegistries registries) {
        String word = String.valueOf(scenario.word("peers"));
        LatencyModel latency = latency(scenario, registries);
        int newcomers = scenario.section("game").parameters().integer("newcomers");
        int peers = latency.maxPeers() - newcomers;
        if (!word.equals(ALL)) {
            peers = Math.min(peers, Integer.parseInt(word.replaceAll("\\D", "")));
        }
        if (latency.data().isEmpty()) {
            return List.of(GivenSetting.flag("'peers: " + word + "'", "peers", Integer.toString(peers)));
        }
        List<GivenSetting> given = new ArrayList<>();
        given.add(GivenSetting.flag(ORIGIN, "peers", Integer.toString(peers)));
        int most = peers - 1;
        List<Integer> degrees = scenario.sweep("k");
        List<Integer> possible = degrees.stream().filter(k -> k <= most).toList();
        if (possible.size() < degrees.size() && !possible.isEmpty()) {
            String text = possible.stream().map(String::valueOf).collect(Collectors.joining(","));
            given.add(GivenSetting.flag(ORIGIN, "k", text));
        }
        return given;
    }
}
