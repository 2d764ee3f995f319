package egoist.sim.scenario;

import egoist.config.Section;
import egoist.config.Setting;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameters;
import egoist.sim.game.GameConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.commons.math3.util.ArithmeticUtils;

/**
 * Adjusts a scenario's default durations and timers so that they agree with the values that the user has set. For
 * example, if the user makes the whole simulation shorter than the default warm-up period, the warm-up is shortened. A
 * default changes only if the scenario would otherwise be rejected. All times are in microseconds.
 */
final class FittedDefaults {
    /**
     * A speed-up alone never shortens the ping timeout below this, because a speed-up should not change the results.
     */
    static final long MIN_PING_TIMEOUT = 1_000_000;

    /** The k of a scenario without a start: what {@code egoist node invite} gives a new overlay with either view. */
    static final int DEGREE = 6;

    private static final long MILLISECOND = 1000;
    private static final long DAY = Durations.micros("1d");
    private static final long MAX_DURATION = Durations.micros(ScenarioFormat.LONGEST_TIME);
    private static final int SAMPLES = 5;
    private static final int MAX_EPOCHS = 1_000_000;

    private final Section scenario;
    private final SpeedUp speedUp;
    private final Map<String, Setting> settings = new HashMap<>();
    private final Map<String, Object> fitted = new HashMap<>();

    private FittedDefaults(Section scenario) {
        this.scenario = scenario;
        this.speedUp = SpeedUp.of(scenario);
        scenario.settings().forEach(setting -> settings.put(setting.path(), setting));
    }

    /** Returns the changed defaults by their dotted keys. */
    static Map<String, Object> of(Section scenario) {
        FittedDefaults defaults = new FittedDefaults(scenario);
        if (Stream.of("duration", "warmup", "sample", "workload").allMatch(scenario::sound)) {
            defaults.fitRun(MessagesBlock.published(scenario));
        }
        if (scenario.sound("protocol")) {
            defaults.fitTimers(scenario.section("protocol").parameters());
        }
        if (scenario.sound("game")) {
            defaults.fitEpochs(scenario.section("game").parameters());
        }
        if (scenario.sound("k") && defaults.isDefault("k") && StartDegree.hasNoStart(scenario)) {
            defaults.fitted.put("k", DEGREE);
        }
        return defaults.fitted;
    }

    private void fitRun(List<Parameters> messages) {
        boolean sampled = Modes.sendMessages(scenario);
        if (!sampled && messages.isEmpty()) {
            return;
        }
        long from = longest(messages, "from");
        long deadline = (long) (longest(messages, "deadline") * speedUp.factor());
        long lastFault = sampled ? lastFault() : 0;
        if (!measures(sampled, messages) || lastFault >= time("duration")) {
            long start = Math.max(Math.max(time("warmup"), from), lastFault);
            fit(
                    "duration",
                    start + Math.max(time("duration"), 2 * Math.max(time("sample"), deadline)),
                    0,
                    MAX_DURATION);
        }
        long duration = time("duration");
        if (!measures(sampled, messages)) {
            long givenSample = sampled && !isDefault("sample") ? time("sample") : 0;
            long givenDeadline = isDefault("messages.deadline") ? 0 : deadline;
            long needed = Math.max(duration / 2, Math.max(givenSample, 2 * givenDeadline));
            fit("warmup", Math.max(0, duration - needed), 0, time("warmup"));
        }
        long warmup = time("warmup");
        if (sampled && time("sample") > duration - warmup) {
            fit("sample", (duration - warmup) / SAMPLES, MILLISECOND, DAY);
        }
        if (!measures(false, messages)) {
            fit(
                    "messages.deadline",
                    speedUp.shorten(duration - Math.max(warmup, from)) / 2,
                    MILLISECOND,
                    time("messages.deadline"));
        }
        long sample = time("sample");
        if (sampled && scenario.parameters().choice("workload").equals("flood") && warmup % sample != 0) {
            if (isDefault("sample")) {
                fit("sample", ArithmeticUtils.gcd(warmup, sample), MILLISECOND, DAY);
            } else {
                fit("warmup", Math.max(sample, warmup - warmup % sample), 0, duration);
            }
        }
    }

    /** Returns whether the time after the warm-up holds a sample, if one is needed, and a message of each class. */
    private boolean measures(boolean sampled, List<Parameters> messages) {
        long duration = time("duration");
        long warmup = time("warmup");
        return (!sampled || duration - warmup >= time("sample"))
                && messages.stream()
                        .allMatch(load -> speedUp.shorten(duration - Math.max(warmup, load.micros("from")))
                                > load.micros("deadline"));
    }

    private static long longest(List<Parameters> messages, String key) {
        return messages.stream().mapToLong(load -> load.micros(key)).max().orElse(0);
    }

    private long lastFault() {
        if (!scenario.sound("faults")) {
            return 0;
        }
        return scenario.selections("faults").stream()
                .mapToLong(fault -> Durations.micros(
                        fault.values().getOrDefault("from", "0s").toString()))
                .max()
                .orElse(0);
    }

    private void fitTimers(Parameters protocol) {
        long ping = speedUp.shorten(protocol.micros("ping"));
        long timeout = protocol.micros("ping-timeout");
        if (ping > 0 && timeout > ping) {
            if (isDefault("protocol.ping-timeout")) {
                fit(
                        "protocol.ping-timeout",
                        ping,
                        isDefault("protocol.ping") ? MIN_PING_TIMEOUT : MILLISECOND,
                        timeout);
            } else if (!speedUp.shortens()) {
                fit("protocol.ping", timeout, 0, DAY);
            }
        }
        String period = protocol.choice("announce").equals("periodic") ? "announce-period" : "refresh";
        if (protocol.micros("expiry") < 3 * protocol.micros(period)) {
            fit("protocol.expiry", 3 * protocol.micros(period), 0, 3 * DAY);
            fit(
                    "protocol." + period,
                    protocol.micros("expiry") / 3,
                    (period.equals("refresh") ? 1000 : 10) * MILLISECOND,
                    DAY);
        }
    }

    private void fitEpochs(Parameters game) {
        boolean untilSettled = game.integer("epochs") == GameConfig.UNTIL_SETTLED;
        int epochs = untilSettled ? GameConfig.EPOCHS : game.integer("epochs");
        long needed = Math.max(game.integer("measure-epochs"), game.integer("warmup-epochs") + 1);
        if (needed > epochs && (untilSettled || isDefault("game.epochs"))) {
            long given = Math.max(game.integer("measure-epochs"), game.integer("warmup-epochs"));
            fitted.put("game.epochs", Math.min(given + epochs, MAX_EPOCHS));
        }
    }

    /** Replaces a time unless it was given. A time outside the bounds is dropped, so that the conflict is reported. */
    private void fit(String path, long micros, long min, long max) {
        if (isDefault(path) && micros >= min && micros <= max) {
            fitted.put(path, Durations.text(micros / MILLISECOND * MILLISECOND));
        }
    }

    private boolean isDefault(String path) {
        return !settings.containsKey(path) || settings.get(path).origin().isDefault();
    }

    private long time(String path) {
        return Durations.micros(fitted.getOrDefault(
                        path, Objects.requireNonNull(settings.get(path)).value())
                .toString());
    }
}
