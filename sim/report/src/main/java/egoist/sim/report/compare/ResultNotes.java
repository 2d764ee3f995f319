package egoist.sim.report.compare;

import egoist.sim.measure.Measured;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.report.Interval;
import egoist.sim.report.NumberText;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows.MeasureMean;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Remedy;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the caveats that accompany a table of the mean path costs of neighbour selection policies. One caveat says
 * that a cost includes a penalty, which is charged for each pair of peers that has no path between them. Another names
 * the policies that have fewer links than their competitors. A third says what share of a policy's links the simulator
 * used to join all peers in a ring, which keeps the overlay connected. A fourth reports simulations in which the peers
 * never stopped changing their links.
 */
public final class ResultNotes {
    /**
     * Two policies count as having equally many links if the smaller count divided by the larger exceeds this ratio.
     * Counts vary slightly, because two peers that choose each other share one link.
     */
    private static final double EQUAL_LINKS = 0.95;

    /** A smaller share of ring links hardly changes a policy. */
    static final double LARGE_RING_SHARE = 0.05;

    private ResultNotes() {}

    /** Explains the penalties in a table, and says which simulations converged. */
    public static List<String> of(List<Summary.Row> rows) {
        List<String> notes = new ArrayList<>();
        addPenalty(rows, notes);

        addSettling(rows, notes);
        return notes;
    }

    /** Returns a note on the policies that gave links to the ring. If some gave many, its statement names only those. */
    public static List<Note> ring(Stream<MeasureMean> means) {
        Map<String, Double> shares = new TreeMap<>();
        means.filter(mean -> mean.measure().equals(Measured.RING_LINKS)
                        && mean.at().equals("share")
                        && mean.value().mean() > 0)
                .forEach(mean ->
                        shares.merge(mean.treatment().policy(), mean.value().mean(), Math::max));
        if (shares.isEmpty()) {
            return List.of();
        }
        String taken = shares.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(share -> percent(share.getValue()) + " of the links of " + share.getKey())
                .collect(Collectors.joining(", "));
        String byPolicy = shares.size() > 1 ? ". In the worst setting, it takes " + taken : "";
        double greatest = Collections.max(shares.values());
        boolean large = greatest > LARGE_RING_SHARE;
        shares.values().removeIf(share -> large && share <= LARGE_RING_SHARE);
        // A scenario's list of policies needs a policy's name or file, so a custom label cannot serve as the example.
        String entry = shares.keySet().stream()
                .filter(label -> PolicyProfile.of(label).isPresent() || label.matches(".+\\.(py|java)"))
                .findFirst()
                .map(name -> "'{policy: " + name + ", ring: false}'")
                .orElse("'ring: false' in a policy's entry");
        return List.of((large ? NoteKind.RING : NoteKind.SMALL_RING)
                .note("a ring that keeps all peers connected takes up to " + percent(greatest) + " of the links of "
                        + String.join(", ", shares.keySet()))
                .onPolicies(shares.keySet())
                .advising(new Remedy(entry + " turns it off", large ? Map.of("ring", "false") : Map.of()))
                .withDetail("Some peers were unreachable without it" + byPolicy + "; see " + Measured.RING_LINKS
                        + " in measures.csv"));
    }

    private static String percent(double share) {
        return NumberText.text(Math.ceil(1000 * share) / 10) + " %";
    }

    /**
     * Returns whether the row's cost includes a penalty for pairs without a path. Older results record such pairs only
     * at the end of the run.
     */
    public static boolean isPenalised(Summary.Row row) {
        return !Treatment.widerIsBetter(row.metric()) && isDisconnected(row) && !lacksPenalty(row);
    }

    /** Returns whether the row's cost covers only the paths that exist. */
    public static boolean lacksPenalty(Summary.Row row) {
        return row.runs().values().stream()
                .anyMatch(run -> ResultColumn.lacksPenalty(column -> run.getOrDefault(column, Double.NaN)));
    }

    public static boolean isDisconnected(Summary.Row row) {
        return row.value(ResultColumn.UNREACHABLE_SHARE) > 0 || row.value(ResultColumn.UNREACHABLE) > 0;
    }

    private static void addPenalty(List<Summary.Row> rows, List<String> notes) {
        if (rows.stream().anyMatch(row -> isDisconnected(row) && !isPenalised(row) && !lacksPenalty(row))) {
            notes.add("A pair without a path counts with a bandwidth of 0; 'penalty: none' leaves these pairs out.");
        }
        groups(rows.stream().filter(ResultNotes::isPenalised).toList(), Summary.Row::metric)
                .forEach((metric, penalised) -> notes.add(penalty(metric, penalised)));
    }

    private static String penalty(String metric, List<Summary.Row> rows) {
        double[] penalties = sorted(runs(rows), ResultColumn.PENALTY);
        if (penalties.length == 0) {
            return "The cost includes a penalty for pairs without a path.";
        }
        double[] shares = rows.stream()
                .mapToDouble(row -> 100 * row.value(ResultColumn.PENALTY_SHARE))
                .sorted()
                .toArray();
        return "The cost includes a penalty of " + (range(penalties, 0) + " " + Treatment.unit(metric)).strip()
                + " for each pair without a path. It makes up " + range(shares, 1)
                + " % of the cost in the rows that have such pairs; 'penalty: none' leaves these pairs out.";
    }

    /**
     * Returns a note on the policies with fewer links than another policy. It leaves out a policy whose missing links
     * another note explains.
     */
    public static List<Note> unequalTerms(List<Summary.Row> rows, Predicate<String> explained) {
        List<Summary.Row> competitors = rows.stream()
                .filter(row -> !Treatment.isMesh(row.policy()) && row.value(ResultColumn.DIRECTED_LINKS) >= 0)
                // Further links are the purpose of such a policy, and no k changes their number.
                .filter(row -> !PolicyProfile.orOwn(row.policy()).has(PolicyProfile.Trait.PLANS_CHANGES))
                .toList();
        Map<Treatment.Setting, Double> maxLinks = competitors.stream()
                .collect(Collectors.toMap(
                        row -> row.treatment().setting(), row -> row.value(ResultColumn.DIRECTED_LINKS), Math::max));
        List<String> fewer = competitors.stream()
                .filter(row -> row.value(ResultColumn.DIRECTED_LINKS)
                        < EQUAL_LINKS * maxLinks.getOrDefault(row.treatment().setting(), 0.0))
                .map(Summary.Row::policy)
                .filter(explained.negate())
                .distinct()
                .sorted()
                .toList();
        return fewer.isEmpty()
                ? List.of()
                : List.of(NoteKind.FEWER_LINKS
                        .note("there are over 5 % fewer links with " + String.join(", ", fewer)
                                + " than with another policy")
                        .advising("try several values of 'k', and compare rows with equal links")
                        .onPolicies(fewer)
                        .along(ComparisonSettings.POLICY));
    }

    private static void addSettling(List<Summary.Row> rows, List<String> notes) {
        List<String> alwaysAtRest = new ArrayList<>();
        groups(rows, Summary.Row::policy).forEach((policy, own) -> {
            List<Map<ResultColumn, Double>> games = runs(own).stream()
                    .filter(run -> !run.getOrDefault(ResultColumn.UNCONVERGED, Double.NaN)
                            .isNaN())
                    .toList();
            List<Map<ResultColumn, Double>> unconverged = games.stream()
                    .filter(run -> run.getOrDefault(ResultColumn.UNCONVERGED, Double.NaN) == 0)
                    .toList();
            double[] rests = sorted(games, ResultColumn.REST_EPOCH);
            if (!unconverged.isEmpty()) {
                notes.add(policy + ": " + (games.size() - unconverged.size()) + " of " + games.size()
                        + " simulations converged"
                        + (rests.length == 0 ? "" : " (median: epoch " + median(rests, 1, 0) + ")") + ", "
                        + describeUnconverged(unconverged));
            } else if (rests.length > 0) {
                alwaysAtRest.add(policy + " " + median(rests, 1, 0));
            }
        });
        if (!alwaysAtRest.isEmpty()) {
            notes.add("Converged in every simulation, at epoch (median): " + String.join(", ", alwaysAtRest) + ".");
        }
    }

    private static String describeUnconverged(List<Map<ResultColumn, Double>> games) {
        double[] periods = sorted(games, ResultColumn.CYCLE_EPOCHS);
        List<String> kinds = new ArrayList<>();
        if (periods.length > 0) {
            kinds.add(periods.length + (periods.length == 1 ? " repeats" : " repeat") + " a cycle of "
                    + range(periods, 0) + " epochs");
        }
        int changing = games.size() - periods.length;
        if (changing > 0) {
            kinds.add(changing + (changing == 1 ? " keeps" : " keep") + " changing");
        }
        double[] ranges = sorted(games, ResultColumn.COST_RANGE);
        if (ranges.length == 0) {
            return String.join(" and ", kinds) + ".";
        }
        return String.join(" and ", kinds) + ". In those that did not converge, "
                + median(sorted(games, ResultColumn.REWIRED), 1, 1)
                + " peers re-wire in an epoch and the cost moves by " + median(ranges, 100, 2) + " % (medians; at most "
                + NumberText.fixed(100 * ranges[ranges.length - 1], 2) + " %).";
    }

    private static Map<String, List<Summary.Row>> groups(List<Summary.Row> rows, Function<Summary.Row, String> key) {
        return rows.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private static List<Map<ResultColumn, Double>> runs(List<Summary.Row> rows) {
        return rows.stream().flatMap(row -> row.runs().values().stream()).toList();
    }

    private static double[] sorted(Collection<Map<ResultColumn, Double>> runs, ResultColumn column) {
        return runs.stream()
                .mapToDouble(run -> run.getOrDefault(column, Double.NaN))
                .filter(value -> !Double.isNaN(value))
                .sorted()
                .toArray();
    }

    private static String median(double[] sorted, double factor, int decimals) {
        double[] middle = Arrays.copyOfRange(sorted, (sorted.length - 1) / 2, sorted.length / 2 + 1);
        return NumberText.fixed(factor * Interval.of(middle).mean(), decimals);
    }

    private static String range(double[] sorted, int decimals) {
        String low = NumberText.fixed(sorted[0], decimals);
        String high = NumberText.fixed(sorted[sorted.length - 1], decimals);
        return low.equals(high) ? low : low + " to " + high;
    }
}
