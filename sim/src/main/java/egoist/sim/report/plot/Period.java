package egoist.sim.report.plot;

import egoist.sim.report.figure.Figure;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A part of a chart's axis of time that is shaded and named. */
record Period(String name, double from, double until) {
    /** Returns the faults that begin during the run, if the chart's axis is a time. */
    static List<Period> ofFaults(Figure figure, JsonNode manifest) {
        double unit = figure.secondsPerUnit();
        return manifest.path("fault_seconds")
                .path(figure.setting().point().toString())
                .valueStream()
                .map(fault -> new Period(
                        fault.path("fault").asString(""),
                        fault.path("from").asDouble(0) / unit,
                        fault.path("until").asDouble(0) / unit))
                .filter(period -> period.from > 0)
                .toList();
    }
}
