package egoist.sim.result;

import egoist.protocol.metric.Metrics;
import egoist.sim.measure.MeasureLabels;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks up the title and the unit of each built-in quantity by which simulations can be compared, and whether higher or
 * lower values are better. Examples of these quantities are the path cost and the delivery time of messages. The
 * declarations come from {@link StandardResults} and the resource {@code outcomes.txt}.
 */
public final class Outcomes {
    private static final String METRIC = "metric";

    private Outcomes() {}

    public static List<DeclaredOutcome> all() {
        return DeclaredOutcome.ALL;
    }

    /** Returns the column of {@code runs.csv} with a name, if there is one. */
    public static Optional<ResultColumn> figure(String name) {
        return ResultColumn.ALL.stream().filter(column -> column.isCalled(name)).findFirst();
    }

    /**
     * Returns a column that describes an outcome. An undeclared outcome has its name as its title.
     *
     * @param moreIsBetter whether more is better even if the declaration says otherwise
     */
    public static ResultColumn column(String name, boolean moreIsBetter) {
        return describe(name).column(moreIsBetter);
    }

    /** Returns the name under which an outcome is declared. A user may also call a result by its column. */
    public static String declaredName(String name) {
        return find(name).isPresent()
                ? name
                : figure(name).map(ResultColumn::name).orElse(name);
    }

    /** Describes a built-in outcome. */
    public static Outcome describe(String name) {
        Optional<DeclaredOutcome> declared = find(name);
        String omits = declared.map(DeclaredOutcome::omits).orElse("");
        boolean omitsZero = omits.equals("0");
        return new Outcome(
                name,
                declared.map(each -> title(each, name, each.showsAt())).orElse(name),
                declared.map(DeclaredOutcome::unit).orElse(""),
                declared.filter(DeclaredOutcome::moreIsBetter).isPresent(),
                Outcome.Samples.OVERLAY,
                omitsZero ? Outcome.Absence.ZERO : Outcome.Absence.NO_VALUE,
                omitsZero ? "" : omits,
                declared.map(DeclaredOutcome::worst).orElse(""));
    }

    /** Returns the title of an outcome when it is read for groups. */
    public static String titleForGroups(ResultColumn outcome) {
        String name = outcome.name() + ":group-G";
        return find(name).map(declared -> title(declared, name, false)).orElse(outcome.title());
    }

    /** Returns whether higher values of an outcome are better under a metric. */
    public static boolean moreIsBetter(ResultColumn outcome, String metric) {
        return outcome.moreIsBetter() || (Metrics.widerIsBetter(metric) && followsMetric(outcome.name()));
    }

    /**
     * Returns whether two names stand for the same quantity, so that a direction given for one holds for the other. They may
     * differ in {@code at}, and one may lack the label. A record's extremes have its direction, but its count and deviation do not.
     */
    public static boolean shareDirection(String one, String other) {
        String label = MeasureLabels.label(one);
        String otherLabel = MeasureLabels.label(other);
        return quantity(one).equals(quantity(other))
                && (label.isEmpty() || otherLabel.isEmpty() || label.equals(otherLabel));
    }

    private static String quantity(String name) {
        String base = MeasureLabels.plain(name).split(":", 2)[0];
        return declaredName(base).replaceFirst("\\.(min|max)$", "");
    }

    /** Returns whether the metric decides if more is better, as it does for costs. */
    public static boolean followsMetric(String name) {
        return find(name).filter(each -> each.better().equals(METRIC)).isPresent();
    }

    /** Returns the unit of an outcome under a metric; empty if it has none. */
    public static String unit(ResultColumn outcome, String metric) {
        if (outcome.unit().equals(ResultColumn.EFFICIENCY.unit()) && !metric.equals("delay")) {
            return "";
        }
        return outcome.unit().equals(METRIC) ? Metrics.unit(metric) : outcome.unit();
    }

    /** Returns the declaration of an outcome, if it has one. */
    public static Optional<DeclaredOutcome> find(String name) {
        return DeclaredOutcome.find(name);
    }

    private static String title(DeclaredOutcome declared, String name, boolean showsAt) {
        String title = declared.pattern()
                .matcher(MeasureLabels.plain(name))
                .replaceFirst(declared.title().replace("#", "$1"));
        String details = Stream.of(MeasureLabels.label(name), showsAt ? name.split(":", 2)[1] : "")
                .filter(detail -> !detail.isEmpty())
                .collect(Collectors.joining(", "));
        return details.isEmpty() ? title : title + " (" + details + ")";
    }
}
