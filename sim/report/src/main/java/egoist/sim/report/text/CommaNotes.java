package egoist.sim.report.text;

import egoist.config.Axis;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Warns if a scenario lists two values that look like one number with a thousands separator. For example,
 * {@code peers: 10,500} means two simulations, with 10 and with 500 peers.
 */
public final class CommaNotes {
    private static final Pattern AMBIGUOUS =
            Pattern.compile("(?<![0-9.,\\[])([1-9][0-9]{0,2}),([0-9]{3})(?![0-9.]|,[0-9])");

    private CommaNotes() {}

    public static List<String> of(Scenario scenario) {
        List<String> notes = new ArrayList<>();
        for (String key : List.of("peers", "k")) {
            Matcher pair = AMBIGUOUS.matcher(scenario.setting(key));
            if (pair.find()) {
                notes.add(note(key, pair));
            }
        }
        for (Axis axis : scenario.axes()) {
            Matcher pair =
                    AMBIGUOUS.matcher(axis.origin().source().line(axis.origin().line()));
            if (pair.find() && axis.values().containsAll(List.of(pair.group(1), pair.group(2)))) {
                notes.add(note(axis.name(), pair));
            }
        }
        return notes;
    }

    private static String note(String key, Matcher pair) {
        return "the comma makes " + pair.group() + " two values of '" + key + "'; write " + pair.group(1)
                + pair.group(2) + " for one number, or [" + pair.group(1) + ", " + pair.group(2) + "] for both";
    }
}
