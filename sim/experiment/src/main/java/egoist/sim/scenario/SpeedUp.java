package egoist.sim.scenario;

import egoist.config.Section;
import egoist.config.Selection;
import egoist.config.Setting;
import egoist.config.Shape;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.churn.ChurnModel;
import egoist.sim.churn.FasterChurn;
import egoist.sim.game.GameConfig;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Applies the scenario key {@code speed-up}, which shortens an experiment by dividing its duration, its periodic timers
 * and the times of its events by a factor. Network delays and timeouts stay unchanged. The division happens once, when
 * the scenario is read, so the simulation sees only the shortened times.
 *
 * @param factor at least 1
 */
public record SpeedUp(double factor) {
    public static final String KEY = "speed-up";

    /** The keys of the {@code protocol:} block that are periods. Its other durations wait for the network. */
    static final Set<String> PERIODS = Set.of(
            "ping",
            "link-ping",
            "keep-alive",
            "shuffle",
            "keep-alive-donated",
            "announce-period",
            "announce-interval",
            "refresh",
            "expiry",
            "remove",
            "path-probe",
            "path-memory",
            "epoch");

    /**
     * A ping on a link counts as lost when the next one is due, so {@code link-ping} is also a timeout. It is not
     * shortened to less than this.
     */
    private static final long SHORTEST_LINK_PING_MICROS = 1_000_000;

    private static final String SHORTENED =
            "duration|warmup|sample|path-check|join-over|game\\.epoch|messages\\.from|faults\\[\\d+]\\.(from|until)|protocol\\.("
                    + String.join("|", PERIODS) + ")";

    static Parameter parameter() {
        return Parameter.number(
                KEY,
                1.0,
                1,
                10_000,
                "divides the duration and all periods, such as epochs, pings and sessions, in every mode; delays and"
                        + " timeouts stay as they are");
    }

    /** Returns the speed-up of a scenario; none if the key is invalid. */
    static SpeedUp of(Section scenario) {
        return new SpeedUp(scenario.sound(KEY) ? scenario.parameters().number(KEY) : 1);
    }

    /** Returns notes on the clock of a run with a speed-up, and on periods that it makes too short for the network. */
    public static List<String> notes(Sweep sweep) {
        return sweep.scenarios().values().stream()
                .flatMap(scenario -> SpeedUpNotes.of(scenario).stream())
                .distinct()
                .toList();
    }

    /** Says on which clock the results are reported. */
    public String clockNote() {
        return "speed-up " + Shape.number(factor)
                + ": times and rates are those of the shortened run, so periodic traffic" + " per second is up to "
                + Shape.number(factor) + " times as high as without it";
    }

    /** Returns whether the factor is above 1. */
    public boolean shortens() {
        return factor > 1;
    }

    /** Returns a period or a point in time on the shortened clock. Only 0, which often means "never", gives 0. */
    public long shorten(long micros) {
        return micros == 0 || !shortens() ? micros : Math.max(1, (long) (micros / factor));
    }

    /** Returns the duration that a scenario must state so that it is shortened to the given time. */
    String written(long micros) {
        return text(Math.round(micros * factor));
    }

    private String shorten(String duration) {
        return shortens() ? text(shorten(Durations.micros(duration))) : duration;
    }

    /** Formats a duration. In microseconds, a long one would have more digits than a duration may have. */
    private static String text(long micros) {
        return Durations.text(micros < 1_000_000_000_000L ? micros : micros / 1000 * 1000);
    }

    /** Returns the value that a run uses for a setting, where that is the written value divided by the factor. */
    public String applied(Setting setting) {
        return applied(setting.path(), setting.value());
    }

    private String applied(String path, String value) {
        if (!shortens() || !path.matches(SHORTENED)) {
            return value;
        }
        long micros = Durations.micros(value);
        long least = path.equals("protocol.link-ping") ? Math.min(micros, SHORTEST_LINK_PING_MICROS) : 0;
        return text(Math.max(least, shorten(micros)));
    }

    /** Shortens the periods among the values of a {@code protocol:} block. */
    Map<String, String> protocol(Map<String, String> values) {
        Map<String, String> shortened = new LinkedHashMap<>(values);
        shortened.replaceAll((key, value) -> applied("protocol." + key, value));
        return shortened;
    }

    Scenario.Timing timing(Parameters top) {
        long sample = top.micros("sample");
        return new Scenario.Timing(
                inSamples(top.micros("duration"), sample),
                inSamples(top.micros("warmup"), sample),
                shorten(sample),
                shorten(top.micros("join-over")),
                top.micros("decision"));
    }

    /** Shortens a time so that rounding does not change which samples lie before it. */
    private long inSamples(long micros, long sampleMicros) {
        return micros / sampleMicros * shorten(sampleMicros) + shorten(micros % sampleMicros);
    }

    GameConfig game(Section game) {
        if (!shortens()) {
            return GameConfig.from(game.parameters());
        }
        Map<String, String> values = new HashMap<>();
        game.settings().forEach(setting -> values.put(setting.path().substring("game.".length()), applied(setting)));
        return GameConfig.from(new Parameters(GameConfig.parameters(), values));
    }

    Selection fault(Selection fault) {
        Map<String, Object> values = new LinkedHashMap<>(fault.values());
        for (String key : List.of("from", "until")) {
            values.computeIfPresent(key, (name, value) -> shorten(value.toString()));
        }
        return new Selection(fault.name(), fault.label(), values, fault.program());
    }

    ChurnModel churn(ChurnModel model) {
        return shortens() ? new FasterChurn(model, factor) : model;
    }
}
