package egoist.sim.measure;

import egoist.protocol.parameter.Percentages;
import egoist.protocol.parameter.RefusalException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Parses and formats the percentages in results of the kind "time until 67 % of the peers have a message". A scenario
 * lists the percentages that it wants under the key {@code quantiles}.
 */
public final class ReportedShares {
    private static final int MAX_COUNT = 100;

    private ReportedShares() {}

    /**
     * Reads a list such as {@code 33.3%, 67%}.
     *
     * @throws IllegalArgumentException if an entry is not a percentage above 0 and up to 100
     */
    public static List<Double> parse(String list) {
        List<Double> percentages = list.isBlank()
                ? List.of()
                : Arrays.stream(list.split(",", -1))
                        .map(String::strip)
                        .map(ReportedShares::percent)
                        .toList();
        if (percentages.size() > MAX_COUNT) {
            throw new RefusalException(
                    "'quantiles' has " + percentages.size() + " entries; at most " + MAX_COUNT + " are allowed");
        }
        return percentages;
    }

    private static double percent(String entry) {
        double percent = Percentages.matches(entry) ? Double.parseDouble(entry.replace("%", "")) : 0;
        if (percent == 0 || percent > 100) {
            throw new RefusalException(
                    "'quantiles' must list shares above 0% and up to 100%, like \"33.3%, 67%\", not '" + entry + "'");
        }
        return percent;
    }

    /** Returns the usual percentages and further ones, ascending and without duplicates. */
    public static double[] union(double[] usual, List<Double> further) {
        return DoubleStream.concat(Arrays.stream(usual), further.stream().mapToDouble(Double::doubleValue))
                .distinct()
                .sorted()
                .toArray();
    }

    /** Formats a percentage as it appears in the name of a measure: {@code 67} or {@code 33.3}. */
    public static String text(double percent) {
        return BigDecimal.valueOf(percent).stripTrailingZeros().toPlainString();
    }
}
