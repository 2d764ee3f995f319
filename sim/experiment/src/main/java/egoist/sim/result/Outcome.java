package egoist.sim.result;

import egoist.sim.result.ResultColumn.Form;
import egoist.sim.result.ResultColumn.OverSeeds;

/**
 * Describes one quantity by which simulations can be compared: its title, its unit, and whether more is better. The
 * quantity may be built into the simulator, computed by a user's program, or reported by a neighbour selection policy.
 *
 * @param name {@code [label/]name[:at]}
 * @param unit empty for none, or {@code metric} for the unit of the link metric
 * @param omits the name of the share that the quantity's mean leaves out, such as pairs without a path; empty if there
 *     is none
 * @param worst what the omitted values count as; empty if that is unknown
 */
public record Outcome(
        String name,
        String title,
        String unit,
        boolean moreIsBetter,
        Samples samples,
        Absence absence,
        String omits,
        String worst) {
    /** The series that shows whether an outcome has settled. */
    public enum Samples {
        /** Its column of {@code timeseries.csv}, or else that of the cost. */
        OVERLAY,
        /** The measures of its name that have times. */
        RECORDED,
        /** It is the value at one time, which a longer run would not change. */
        NONE
    }

    /** What it means if a finished simulation has no row for an outcome. */
    public enum Absence {
        NO_VALUE,
        ZERO,
        /** An event has not happened. The count is 0, unless the simulation has no policy that could record it. */
        NO_EVENT
    }

    /** Returns this outcome under another name. */
    public Outcome called(String other) {
        return new Outcome(other, title, unit, moreIsBetter, samples, absence, omits, worst);
    }

    /** Returns this outcome as a column, for which more is better if either it or the caller says so. */
    public ResultColumn column(boolean more) {
        return new ResultColumn(
                name,
                name,
                unit,
                "",
                more || moreIsBetter,
                Form.NUMBER,
                OverSeeds.MEAN,
                title,
                "",
                2,
                run -> Double.NaN);
    }
}
