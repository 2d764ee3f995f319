package egoist.sim.report.results;

import egoist.protocol.parameter.Durations;
import egoist.sim.result.Remedy;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import tools.jackson.databind.JsonNode;

/**
 * Suggests new scenario settings when simulated peers could not send or deliver their messages in time. It computes
 * either a lower publishing rate or a longer delivery deadline for one class of messages.
 *
 * @param className empty if the scenario has no classes
 * @param rate the publishing rate after any speed-up has been applied, like the duration; 0 if it is unknown
 */
public record MessageAdvice(String className, double rate, long deadlineMicros, long durationMicros, double speedUp) {
    /** The manifest's field with {@code rate}, {@code deadline_us} and {@code duration_us} for each point and class. Results of 0.9 and earlier lack it. */
    public static final String FIELD = "message_loads";

    public static final MessageAdvice UNKNOWN = new MessageAdvice("", 0, 0, 0, 1);

    /** Messages come in bursts, so the advised rate uses only this share of the capacity. */
    private static final double LOAD = 0.5;

    private static final long MAX_DEADLINE_MICROS = Durations.micros("30m");

    static MessageAdvice of(JsonNode manifest, String point, String className) {
        JsonNode load = manifest.path(FIELD).path(point).path(className);
        return new MessageAdvice(
                className,
                load.path("rate").asDouble(0),
                load.path("deadline_us").asLong(0),
                load.path("duration_us").asLong(0),
                manifest.path(RunPeriod.FIELD).path(point).path("speed_up").asDouble(1));
    }

    /** @param carried the share of the present rate that can be sent */
    public Remedy lowerRate(double carried) {
        double advised = LOAD * carried * rate / speedUp;
        if (advised <= 0) {
            return Remedy.inWords("lower '" + key("rate") + "'");
        }
        BigDecimal rounded = BigDecimal.valueOf(advised).round(new MathContext(2, RoundingMode.DOWN));
        return Remedy.set(key("rate"), rounded.stripTrailingZeros().toPlainString());
    }

    /** Publishing stops one deadline before the end, so the run grows with the deadline. */
    public Remedy longerDeadline() {
        if (deadlineMicros == 0) {
            return Remedy.inWords("raise '" + key("deadline") + "'");
        }
        long longer = Math.min(2 * deadlineMicros, MAX_DEADLINE_MICROS);
        if (longer == deadlineMicros) {
            return Remedy.inWords("no longer deadline is allowed");
        }
        long seconds = (long) Math.ceil((durationMicros + longer - deadlineMicros) * speedUp / 1e6);
        return Remedy.set(key("deadline"), Durations.text(longer))
                .and("duration", Durations.text(seconds * 1_000_000))
                .followedBy(", which helps unless the messages are lost");
    }

    private String key(String name) {
        return "messages." + (className.isEmpty() ? "" : "classes." + className + ".") + name;
    }
}
