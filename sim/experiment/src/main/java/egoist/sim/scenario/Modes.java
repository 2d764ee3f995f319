package egoist.sim.scenario;

import egoist.config.Axis;
import egoist.config.Key;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Setting;
import egoist.config.Shape;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.sweep.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Declares and reads the scenario key {@code mode}, which says whether peers play a turn-based game, exchange simulated
 * messages or use real sockets. If the key lists several modes, the experiment is repeated in each, as for any other
 * varied setting.
 */
final class Modes {
    private Modes() {}

    static Key key() {
        Parameter one = Parameter.choice(Mode.KEY, null, Mode.names(), "a mode");
        return new Key(
                Mode.KEY,
                new Shape.Several(new Shape.Scalar(one), "modes"),
                Mode.GAME.toString(),
                false,
                "game: peers choose in turn on true costs; protocol: every message is simulated; live: real nodes run"
                        + " on this machine; several values are compared side by side. The default is protocol if a setting needs it");
    }

    /** Returns the modes in the order written; empty if the key is invalid. */
    static List<Mode> of(Section scenario) {
        return scenario.sound(Mode.KEY)
                ? scenario.texts(Mode.KEY).stream().map(Mode::named).toList()
                : List.of();
    }

    static boolean has(Section scenario, Mode mode) {
        return of(scenario).contains(mode);
    }

    /** Returns whether peers exchange messages in any of the modes. */
    static boolean sendMessages(Section scenario) {
        return has(scenario, Mode.PROTOCOL) || has(scenario, Mode.LIVE);
    }

    /**
     * Returns the axes of {@code sweep}, followed by an axis of the modes if there are several. A single mode is an
     * axis only if {@code where} selects by it, so that the condition stays valid with {@code --set mode=live}.
     */
    static List<Axis> axes(Section scenario) {
        List<Axis> axes = new ArrayList<>(scenario.axes("sweep"));
        if (scenario.sound(Mode.KEY) && !swept(scenario) && (of(scenario).size() > 1 || selectsByMode(scenario))) {
            axes.add(new Axis(Mode.KEY, Mode.KEY, scenario.texts(Mode.KEY), scenario.origin(Mode.KEY)));
        }
        return axes;
    }

    private static boolean swept(Section scenario) {
        return scenario.axes("sweep").stream()
                .anyMatch(axis -> axis.key().equals(Mode.KEY) || axis.name().equals(Mode.KEY));
    }

    private static boolean selectsByMode(Section scenario) {
        return where(scenario).names().contains(Mode.KEY);
    }

    /** Returns the condition that selects the runs; one that selects all if it is invalid. */
    static Condition where(Section scenario) {
        try {
            return scenario.sound("where")
                    ? Condition.parse(scenario.parameters().text("where"))
                    : Condition.ALL;
        } catch (RefusalException e) {
            // SweepChecks reports the invalid condition.
            return Condition.ALL;
        }
    }

    /** Returns whether any combination of the axes may run on real nodes: in mode live, with full views. */
    static boolean anyNodes(Section scenario, List<Axis> axes) {
        if (scenario.settings().stream()
                        .anyMatch(setting -> setting.path().equals("protocol.view")
                                && setting.value().equals("partial"))
                && axes.stream().noneMatch(axis -> axis.key().matches("protocol(\\.view)?"))) {
            return false;
        }
        return has(scenario, Mode.LIVE)
                || axes.stream()
                        .anyMatch(axis ->
                                axis.key().equals(Mode.KEY) && axis.values().contains(Mode.LIVE.toString()));
    }

    /** Returns any setting unchanged, except that a single mode is written without the brackets of a list. */
    static Setting unwrapped(Setting setting) {
        return setting.path().equals(Mode.KEY) && !setting.value().contains(",")
                ? new Setting(Mode.KEY, setting.value().replaceAll("[\\[\\]]", ""), setting.origin())
                : setting;
    }

    static void check(Section scenario, List<Problem> problems) {
        List<Mode> modes = of(scenario);
        if (Set.copyOf(modes).size() < modes.size()) {
            problems.add(scenario.problem(ScenarioCodes.NO_SUCH_AXIS, Mode.KEY, "the list has the same mode twice"));
        } else if (modes.size() > 1 && swept(scenario)) {
            problems.add(scenario.problem(
                    ScenarioCodes.NO_SUCH_AXIS,
                    Mode.KEY,
                    "'sweep' has an axis for the mode too",
                    "list the modes in one place"));
        }
    }
}
