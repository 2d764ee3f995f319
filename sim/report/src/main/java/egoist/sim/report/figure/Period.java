package egoist.sim.report.figure;

import egoist.sim.sweep.Point;
import java.util.Arrays;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A time interval that is shaded and labelled in a chart, such as the warm-up or the duration of an injected fault. */
public record Period(String name, double from, double until) {
    /** Returns the faults that begin or end during the run, if the chart's axis is a time. */
    public static List<Period> ofFaults(Figure figure, JsonNode manifest) {
        double end = figure.series().stream()
                .flatMapToDouble(series -> Arrays.stream(series.x()))
                .max()
                .orElse(0);
        return ofFaults(manifest, figure.setting().point(), figure.secondsPerUnit(), end);
    }

    /** Returns the faults at a point of the sweep that begin or end before {@code end}, in units of the given seconds. */
    public static List<Period> ofFaults(JsonNode manifest, Point point, double unit, double end) {
        return manifest.path("fault_seconds")
                .path(point.toString())
                .valueStream()
                .map(fault -> new Period(
                        fault.path("fault").asString(""),
                        fault.path("from").asDouble(0) / unit,
                        fault.path("until").asDouble(0) / unit))
                .filter(period -> period.from < Math.min(period.until, end) && (period.from > 0 || period.until < end))
                .toList();
    }
}
