package egoist.sim.scenario;

import egoist.config.GivenSetting;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.sim.policy.UntouchedLinks;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Resolves {@code k: start}, the default with a start, under which each peer keeps the number of links that it opens
 * in the file of the key {@code start}. The scenario's k becomes the file's mean number of links. It labels the results,
 * and applies to the peers that the file lacks.
 */
public final class StartDegree {

    static final String WORD = StartKey.KEY;

    /** What {@code config show} and messages give as the origin of k. */
    private static final String ORIGIN = "the links of 'start'";

    private StartDegree() {}

    /** Returns whether neither the scenario nor an axis of its sweep has a start from which k could come. */
    static boolean hasNoStart(Section scenario) {
        return scenario.sound(StartKey.KEY)
                && StartKey.read(scenario) == null
                && (!scenario.has("sweep") || scenario.sound("sweep"))
                && Modes.axes(scenario).stream().noneMatch(axis -> axis.key().startsWith(StartKey.KEY));
    }

    /** Returns whether each peer opens as many links as it does in the start, instead of k. */
    public static boolean applies(Scenario scenario) {
        return scenario.settings().stream()
                .anyMatch(setting ->
                        setting.path().equals("k") && setting.origin().text().equals(ORIGIN));
    }

    private static boolean isAsked(Section scenario) {
        return WORD.equals(scenario.word("k"));
    }

    /** Returns an error if k must come from a start, but the scenario has none. */
    static List<Problem> problems(Section scenario) {
        return isAsked(scenario)
                        && scenario.sound("k")
                        && scenario.sound(StartKey.KEY)
                        && StartKey.read(scenario) == null
                ? List.of(
                        scenario.missing(
                                "k",
                                "'k' is the number of links per peer, like 4, [2, 4] or 2..8; only a scenario with the key 'start' can take it from there"))
                : List.of();
    }

    /** Returns the override with the resolved k, if the scenario needs one. It must have no {@link #problems}. */
    static List<GivenSetting> settings(Section scenario) {
        UntouchedLinks start = isAsked(scenario) ? StartKey.read(scenario) : null;
        return start == null
                ? List.of()
                : List.of(GivenSetting.flag(
                        ORIGIN,
                        "k",
                        start.file().meanDegrees().stream().map(String::valueOf).collect(Collectors.joining(","))));
    }
}
