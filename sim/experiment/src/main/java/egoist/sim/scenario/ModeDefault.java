package egoist.sim.scenario;

import egoist.config.Checked;
import egoist.config.ConfigReader;
import egoist.config.GivenSetting;
import egoist.config.KeyPath;
import egoist.config.Setting;
import egoist.config.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Chooses how a scenario is simulated if it does not set {@code mode}. The default is {@code game}, in which peers
 * choose their links in turn and send no messages. If that mode would reject or ignore one of the user's settings, the
 * default is {@code protocol}, which simulates every message. All simulations of the scenario get the same mode.
 */
final class ModeDefault {
    private ModeDefault() {}

    /** @param read reads the sweep with some overrides */
    static Checked<Sweep> fit(
            ConfigReader reader,
            Source source,
            List<GivenSetting> given,
            Function<List<GivenSetting>, Checked<Sweep>> read) {
        Checked<Sweep> game = read.apply(given);
        if (reader.isWritten(source, given, KeyPath.ROOT.child(Mode.KEY))
                || reader.axes(source, given, "sweep").stream()
                        .anyMatch(axis -> axis.key().equals(Mode.KEY))
                || (game.value() != null && !exceedsGame(game.value()))) {
            return game;
        }
        List<GivenSetting> fitted = new ArrayList<>(given);
        fitted.add(GivenSetting.fitted(Mode.KEY, Mode.PROTOCOL.toString()));
        Checked<Sweep> protocol = read.apply(fitted);
        // A setting that mode game ignores may cause a different error, for example if messages are compared by their
        // times.
        boolean needed = game.value() != null
                || game.problems().stream()
                        .anyMatch(problem -> problem.code().equals(ScenarioCodes.NEEDS_PROTOCOL_MODE))
                || (protocol.value() != null && exceedsGame(protocol.value()));
        return needed ? protocol : game;
    }

    private static boolean exceedsGame(Sweep sweep) {
        return sweep.scenarios().values().stream()
                .anyMatch(point -> point.settings().stream()
                        .filter(Unused::isAskedFor)
                        .map(Setting::path)
                        .anyMatch(ModeSupport.ignoredKeys(RunKind.GAME, point)));
    }
}
