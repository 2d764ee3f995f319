package egoist.sim.scenario;

import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Shape;
import egoist.protocol.PeerConfig;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.game.GameConfig;
import java.util.List;

/**
 * Rejects a scenario whose {@code speed-up}, the factor by which all periodic timers are shortened, is too high. Each
 * shortened period must stay within the range that its setting allows, and the interval between pings must not fall
 * below the ping timeout.
 */
final class SpeedUpChecks {
    private final Section scenario;
    private final SpeedUp speedUp;
    private final List<Problem> problems;

    private SpeedUpChecks(Section scenario, List<Problem> problems) {
        this.scenario = scenario;
        this.speedUp = SpeedUp.of(scenario);
        this.problems = problems;
    }

    static void check(Section scenario, List<Problem> problems) {
        if (SpeedUp.of(scenario).shortens()) {
            new SpeedUpChecks(scenario, problems).check();
        }
    }

    private void check() {
        if (scenario.sound("protocol")) {
            Parameters protocol = scenario.section("protocol").parameters();
            timeout(protocol.micros("ping"), protocol.micros("ping-timeout"));
            PeerConfig.parameters().stream()
                    .filter(key -> SpeedUp.PERIODS.contains(key.name()))
                    .forEach(key -> minimum("protocol.", key, protocol));
        }
        if (scenario.sound("game")) {
            GameConfig.parameters().stream()
                    .filter(key -> key.name().equals("epoch"))
                    .forEach(key ->
                            minimum("game.", key, scenario.section("game").parameters()));
        }
        if (scenario.sound("sample")) {
            minimum("sample", scenario.parameters().micros("sample"), Durations.micros(ScenarioFormat.SHORTEST_SAMPLE));
        }
    }

    private void timeout(long ping, long timeout) {
        if (timeout <= ping && speedUp.shorten(ping) < timeout) {
            boolean shrinks =
                    scenario.section("protocol").origin("ping-timeout").isDefault();
            long least = shrinks ? FittedDefaults.MIN_PING_TIMEOUT : timeout;
            refuse(
                    "'protocol.ping' would be " + text(speedUp.shorten(ping)) + ", which is shorter than "
                            + (shrinks ? "the least default of " : "") + "'protocol.ping-timeout', "
                            + Durations.text(least),
                    ping / least,
                    "set 'protocol.ping-timeout' to at most " + text(speedUp.shorten(ping))
                            + " and above the longest round trip");
        }
    }

    private void minimum(String prefix, Parameter key, Parameters values) {
        minimum(prefix + key.name(), values.micros(key.name()), (long) key.min());
    }

    private void minimum(String path, long micros, long least) {
        if (speedUp.shorten(micros) < least) {
            refuse(
                    "'" + path + "' would be " + text(speedUp.shorten(micros)) + ", but must be at least "
                            + Durations.text(least),
                    micros / least,
                    "lengthen '" + path + "'");
        }
    }

    private void refuse(String consequence, long most, String otherwise) {
        problems.add(scenario.problem(
                ScenarioCodes.TOO_FAST,
                SpeedUp.KEY,
                "with a speed-up of " + Shape.number(speedUp.factor()) + ", " + consequence,
                "use a speed-up of at most " + most + ", or " + otherwise));
    }

    /** Formats a shortened period, rounded down to milliseconds. */
    static String text(long micros) {
        return Durations.text(micros < 1000 ? micros : micros / 1000 * 1000);
    }
}
