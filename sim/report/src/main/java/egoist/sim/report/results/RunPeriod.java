package egoist.sim.report.results;

import egoist.protocol.parameter.Durations;
import egoist.sim.measure.Settling;
import egoist.sim.report.results.ResultRows.Sample;
import egoist.sim.result.Remedy;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The time interval of a simulation over which a result is averaged. This class can also suggest the settings for a
 * longer simulation, for use when the result had not stabilised by the end of the interval.
 *
 * <p>Times are in seconds, except in the simulator's mode {@code game}, where they are counted in rounds. In one round,
 * every peer chooses its links once.
 *
 * @param start the time after which samples count
 * @param lastFault the last start or end of a fault, or the last mass failure in a churn trace, or 0
 * @param speedUp the factor by which the scenario's times are longer than the simulated ones
 * @param keepsWarmup whether a {@link #longer} simulation must keep its warm-up, because some simulation of the sweep
 *     has a churn trace, or a fault that starts or ends during the longer time
 */
public record RunPeriod(
        boolean inGame, double start, double end, double lastFault, double speedUp, boolean keepsWarmup) {
    /** The manifest's field with {@code epochs}, {@code measure_epochs} and {@code speed_up} for each point. Results of 0.9 and earlier lack it. */
    public static final String FIELD = "timing";

    /** The duration of a point in that field. Results of 0.12 and earlier lack it. */
    public static final String DURATION = "duration_seconds";

    /** The manifest's field with the seconds of the mass failures at each point that has a trace. Results of 0.13 and earlier lack it. */
    public static final String MASS_FAILURES = "mass_failure_seconds";

    /**
     * Reads the period of a treatment.
     *
     * @param last its latest sample
     * @param afterWarmup whether even mode {@code game} averages the result over all epochs after the warm-up
     */
    static RunPeriod of(JsonNode manifest, Sample last, boolean inGame, boolean afterWarmup) {
        String point = last.treatment().point().toString();
        JsonNode timing = manifest.path(FIELD).path(point);
        double warmup = manifest.path("warmup_seconds").path(point).asDouble(last.timeSeconds() / 2);
        if (inGame) {
            int epochs = timing.path("epochs").asInt(last.epoch());
            double start = afterWarmup
                    ? Math.rint(warmup / last.timeSeconds() * last.epoch())
                    : epochs - timing.path("measure_epochs").asInt(1);
            return new RunPeriod(true, start, epochs, 0, 1, false);
        }
        JsonNode faults = manifest.path("fault_seconds");
        double lastFault = manifest.path(MASS_FAILURES)
                .path(point)
                .valueStream()
                .mapToDouble(time -> time.asDouble(0))
                .reduce(lastChange(faults.path(point), last.timeSeconds()), Math::max);
        boolean hasTrace = !manifest.path(MASS_FAILURES).isEmpty()
                || manifest.path("churn").asString("").matches("churn: model [^,]*trace.*");
        double speedUp =
                timing.path("speed_up").asDouble(manifest.path("speed_up").asDouble(1));
        boolean anyFault = faults.valueStream().anyMatch(there -> lastChange(there, 2 * last.timeSeconds()) > 0);
        return new RunPeriod(false, warmup, last.timeSeconds(), lastFault, speedUp, anyFault || hasTrace);
    }

    private static double lastChange(JsonNode faults, double end) {
        return faults.valueStream()
                .flatMap(fault -> Stream.of(fault.path("from"), fault.path("until")))
                .mapToDouble(time -> time.asDouble(0))
                .filter(time -> time <= end)
                .max()
                .orElse(0);
    }

    double timeOf(Sample sample) {
        return inGame ? sample.epoch() : sample.timeSeconds();
    }

    /** Returns whether a fault starts or ends in the period. The results are then expected to change. */
    public boolean hasFault() {
        return lastFault > 0 && lastFault >= start;
    }

    /** Returns the settings of a run of twice the length, and long enough to show a trend. It measures only the added time, unless that would miss a fault. */
    public Remedy longer() {
        if (inGame) {
            return Remedy.set("game.epochs", Math.max(Math.round(2 * end), Settling.MIN_BLOCKS + 1));
        }
        long micros = 1000 * Math.round(1000 * end * speedUp);
        String duration = Durations.text(2 * micros);
        return keepsWarmup
                ? Remedy.set("duration", duration)
                : Remedy.set("warmup", Durations.text(micros)).and("duration", duration);
    }
}
