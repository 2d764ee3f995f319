package egoist.sim.result.internal;

import egoist.sim.result.ResultColumn;
import egoist.sim.result.ResultColumn.Form;
import egoist.sim.result.ResultColumn.OverSeeds;
import egoist.sim.result.RunSamples;
import java.util.function.ToDoubleFunction;

/** Builds a {@link ResultColumn} in named steps. By default it is a number that is averaged over the seeds, and that no table shows. */
public final class ColumnBuilder {
    private final String name;
    private final String column;
    private String unit = "";
    private String meaning = "";
    private boolean moreIsBetter;
    private Form form = Form.NUMBER;
    private OverSeeds overSeeds = OverSeeds.MEAN;
    private String title = "";
    private String heading = "";
    private int decimals;

    ColumnBuilder(String name, String column) {
        this.name = name;
        this.column = column;
    }

    /** Starts a figure with the unit and the direction that {@code outcomes.txt} declares. */
    public static ColumnBuilder figure(String name, String column) {
        Outcome declared = Outcomes.describe(name);
        return new ColumnBuilder(name, column).unit(declared.unit()).moreIsBetter(declared.moreIsBetter());
    }

    public ColumnBuilder unit(String unit) {
        this.unit = unit;
        return this;
    }

    public ColumnBuilder meaning(String meaning) {
        this.meaning = meaning;
        return this;
    }

    public ColumnBuilder moreIsBetter(boolean moreIsBetter) {
        this.moreIsBetter = moreIsBetter;
        return this;
    }

    public ColumnBuilder form(Form form) {
        this.form = form;
        return this;
    }

    public ColumnBuilder overSeeds(OverSeeds overSeeds) {
        this.overSeeds = overSeeds;
        return this;
    }

    public ColumnBuilder title(String title) {
        this.title = title;
        return this;
    }

    public ColumnBuilder heading(String heading) {
        this.heading = heading;
        return this;
    }

    public ColumnBuilder decimals(int decimals) {
        this.decimals = decimals;
        return this;
    }

    /** Returns a figure that is computed from the samples of a run. */
    public ResultColumn build(ToDoubleFunction<RunSamples> value) {
        return new ResultColumn(
                name, column, unit, meaning, moreIsBetter, form, overSeeds, title, heading, decimals, value);
    }

    /** Returns a column whose values come from elsewhere. */
    ResultColumn build() {
        return build(run -> Double.NaN);
    }
}
