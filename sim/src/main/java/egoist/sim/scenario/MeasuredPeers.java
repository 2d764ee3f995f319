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
 * Makes a number of {@code peers: all} and {@code peers: at most 50}: a measured network knows how many nodes it has. Degrees
 * that so few peers cannot have are left out then, as the network is only known when its file is.
 */
final class MeasuredPeers {
    static final String ALL = "all";

    /** The words that may stand for a number of peers. */
    static final String WORDS = "all|at most [1-9][0-9]{0,6}";

    /** Where the numbers are from, as {@code config show} and messages say it. */
    static final String ORIGIN = "the measured network";

    private MeasuredPeers() {}

    /** Only a measured network has a number of nodes of its own. */
    static List<Problem> problems(Section scenario, ScenarioRegistries registries) {
        if (!scenario.section("network").sound("latency")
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

    /** The settings that take the word's place in a scenario without {@link #problems}. */
    static List<GivenSetting> numbers(Section scenario, ScenarioRegistries registries) {
        String word = String.valueOf(scenario.word("peers"));
        LatencyModel latency = latency(scenario, registries);
        int newcomers = scenario.section("game").parameters().integer("newcomers");
        int peers = latency.maxPeers() - newcomers;
        if (!word.equals(ALL)) {
            peers = Math.min(peers, Integer.parseInt(word.replaceAll("\\D", "")));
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
