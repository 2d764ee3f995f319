package egoist.sim.result;

import egoist.sim.measure.RecoveryMeasures;
import java.util.List;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names the statistics of a number that a neighbour selection policy reports during a simulation. If the policy reports
 * values under the name {@code error}, their mean is called {@code error}. The other statistics are called
 * {@code error.count}, {@code error.sd}, {@code error.min} and {@code error.max}. These names cannot clash with
 * reported names, which must not contain a dot.
 */
public final class RecordNames {
    public static final String COUNT = ".count";
    public static final String DEVIATION = ".sd";
    public static final String LEAST = ".min";
    public static final String GREATEST = ".max";

    private static final Pattern TIMED = Pattern.compile("[^:]+:(\\d+(\\.\\d+)?)");

    private RecordNames() {}

    /**
     * Returns the names under which policies have recorded numbers, given the names of a simulation's measures without
     * those of the user's programs.
     */
    public static List<String> among(Stream<String> measures) {
        return measures.filter(name -> name.endsWith(COUNT))
                .map(name -> name.substring(0, name.length() - COUNT.length()))
                .toList();
    }

    /** Returns the seconds of a name such as {@code error:300}; empty if it ends in no number. */
    public static OptionalDouble time(String name) {
        Matcher timed = TIMED.matcher(name);
        return timed.matches() ? OptionalDouble.of(Double.parseDouble(timed.group(1))) : OptionalDouble.empty();
    }

    /** Declares the measures of a record. */
    public static Stream<OwnOutcome> outcomes(String name) {
        return Stream.of("", COUNT, DEVIATION, LEAST, GREATEST)
                .map(suffix ->
                        new OwnOutcome(name + suffix, "", false, !suffix.isEmpty() && !suffix.equals(COUNT), ""));
    }

    /** Returns whether a name belongs to Egoist in every run. Those of the application graph, such as hops, are free without it. */
    public static boolean isReserved(String name) {
        return OwnOutcome.isReserved(name)
                || Outcomes.all().stream()
                        .filter(each -> !RecoveryMeasures.ALL.contains(each.name()))
                        .anyMatch(each ->
                                !each.source().startsWith("graph ") && (each.name() + ":").startsWith(name + ":"));
    }

    /** Returns the error for a record whose name is taken. */
    public static String clash(String name) {
        return "a policy records a number as '" + name
                + "', but that name belongs to Egoist's own results; choose another, such as 'my-" + name + "'";
    }
}
