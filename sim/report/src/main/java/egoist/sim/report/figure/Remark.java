package egoist.sim.report.figure;

import egoist.sim.result.NumberStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a chart must say beside a value, because the value alone could mislead. For example, the mean delay of an
 * overlay that has fallen apart is short, so the share of its missing paths stands beside it.
 *
 * @param missing what the value leaves out, such as {@link #NO_PATH}
 * @param percent the share of that; 0 or NaN if nothing is missing
 * @param isLowerBound whether a deadline or the end of the run has cut the value off
 * @param cannotWin whether so much is missing that the ranking does not let the value win
 */
public record Remark(String missing, double percent, boolean isLowerBound, boolean cannotWin) {
    public static final String NO_PATH = "pairs without a path";
    static final Remark NONE = new Remark(NO_PATH, 0, false, false);

    /** @param share of the pairs of peers, from 0 to 1 */
    public static Remark noPath(double share) {
        return new Remark(NO_PATH, 100 * share, false, false);
    }

    Remark barred(boolean barred) {
        return new Remark(missing, percent, isLowerBound, barred);
    }

    /** Returns the missing share, such as {@code 3.6 %}; empty if nothing is missing. */
    public String share() {
        return percent > 0 ? NumberStyle.rounded(percent, 2) + " %" : "";
    }

    /** Returns the whole remark; empty if there is nothing to say. */
    public String text() {
        return Stream.of(
                        percent > 0 ? missing + ": " + share() : "",
                        isLowerBound ? "lower bound" : "",
                        cannotWin ? "cannot win" : "")
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** Sums up the remarks on the points of each curve, for the foot of a chart. */
    public static List<String> footnotes(Map<String, List<Remark>> byCurve) {
        List<String> notes = new ArrayList<>();
        byCurve.values().stream()
                .flatMap(List::stream)
                .filter(remark -> remark.percent > 0)
                .findFirst()
                .ifPresent(any -> notes.add(any.missing + ": "
                        + byCurve.entrySet().stream()
                                .map(curve -> greatest(curve.getValue()) + " with " + curve.getKey())
                                .collect(Collectors.joining(", "))));
        addNames(notes, "delivers too little to win: ", byCurve, Remark::cannotWin);
        addNames(notes, "only a lower bound: ", byCurve, Remark::isLowerBound);
        return notes;
    }

    /** Returns the greatest missing share, such as {@code up to 3.6 %}. */
    static String greatest(List<Remark> remarks) {
        Remark most = remarks.stream().reduce(NONE, (one, other) -> other.percent > one.percent ? other : one);
        return most.percent > 0 ? (remarks.size() > 1 ? "up to " : "") + most.share() : "none";
    }

    private static void addNames(
            List<String> notes, String start, Map<String, List<Remark>> byCurve, Predicate<Remark> applies) {
        List<String> names = new ArrayList<>();
        byCurve.forEach((name, remarks) -> {
            long count = remarks.stream().filter(applies).count();
            if (count > 0) {
                names.add(name + (count < remarks.size() ? " at " + count + " of " + remarks.size() + " points" : ""));
            }
        });
        if (!names.isEmpty()) {
            notes.add(start + String.join(", ", names));
        }
    }
}
