package egoist.sim.data;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Looks at a matrix as a whole for numbers that stand for "not measured", for a half that was left out, and for values no network
 * has. What is certain is mended and said; what is not is said with the setting that mends it, or refused where both readings
 * are sensible.
 */
final class Plausibility {
    /** A round trip in ms that no network has as its median. */
    static final double LONGEST_MILLIS = 3_000;

    /** Below, nodes stand in one building. */
    private static final double SHORTEST_MILLIS = 1;

    private final DataFile file;
    private final Scale scale;
    private final int[][] values;
    private final int[] diagonal;
    private final List<String> notes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private Census census;

    /** @param values as {@link Scale} gives them; mended in place */
    Plausibility(DataFile file, Scale scale, int[][] values) {
        this.file = file;
        this.scale = scale;
        this.values = values;
        this.diagonal = new int[values.length];
        for (int row = 0; row < values.length; row++) {
            diagonal[row] = Math.max(0, values[row][row]);
            values[row][row] = Scale.MISSING;
        }
        this.census = new Census(values);
    }

    /** The network, with what was found out about it. */
    Measurements measurements(String form, SquareLayout layout, List<String> before) {
        Double missing = scale.wanted().missing();
        boolean delays = scale.wanted().quantity() == Quantity.LATENCY;
        if (missing != null && !missing.isNaN()) {
            int mark = scale.value(missing);
            forget(mark, notes, "is taken for not measured, as 'missing' says");
        }
        boolean every = missing != null && missing.isNaN();
        if (scale.wanted().quantity() != Quantity.LOAD && Halves.mirror(values, every ? 0 : 1)) {
            notes.add("one half is left out, so each value counts for both directions");
            census = new Census(values);
        }
        if (missing == null && delays) {
            large();
            zeros();
        }
        Spread spread = census.spread(scale.wanted().quantity());
        if (delays) {
            size(spread);
        }
        for (int[] row : values) {
            for (int i = 0; census.zeros > 0 && i < row.length; i++) {
                row[i] = row[i] == 0 ? 1 : row[i];
            }
        }
        List<String> odd = new ArrayList<>(before);
        odd.addAll(warnings);
        notes.addAll(0, layout.notes());
        if (!file.part().isEmpty()) {
            notes.add(0, file.part());
        }
        Understood understood = new Understood(
                form, values.length, layout.source(), scale.text(), spread, census.missingShare(), notes, odd);
        // A diagonal value above all others is a placeholder such as 9999.
        Arrays.setAll(diagonal, row -> diagonal[row] > census.largest ? 0 : diagonal[row]);
        return new Measurements(nodes(layout), values, understood, diagonal);
    }

    private List<Node> nodes(SquareLayout layout) {
        List<Node> nodes = new ArrayList<>();
        for (int row = 0; row < values.length; row++) {
            nodes.add(Node.named(layout.names().isEmpty() ? "" : layout.names().get(row)));
        }
        return nodes;
    }

    private void forget(int mark, List<String> where, String why) {
        long found = 0;
        for (int[] row : values) {
            for (int i = 0; i < row.length; i++) {
                if (row[i] == mark) {
                    row[i] = Scale.MISSING;
                    found++;
                }
            }
        }
        if (found > 0) {
            where.add(number(mark) + " between " + found + (found == 1 ? " pair " : " pairs ") + why);
            census = new Census(values);
        }
    }

    /** A value as the file has it. */
    private String number(int value) {
        return String.format(Locale.ROOT, "%s", Math.round(value / scale.factor() * 1_000) / 1_000.0)
                .replaceFirst("\\.0$", "");
    }

    /** One large number that recurs, far from all others, is how programs write that there was no answer. */
    private void large() {
        boolean apart = census.largest > 3L * census.next && census.next > 0;
        if (apart && isNone(census.largest / scale.factor(), census.largestCount)) {
            forget(
                    census.largest,
                    warnings,
                    "is taken for not measured, since no other value is above " + number(census.next)
                            + "; 'missing: none' says otherwise");
        }
    }

    /** Whether a number is one that people write for none: 999, 99999, 65535, 100000. */
    static boolean isNone(double number, long times) {
        long whole = Math.round(number);
        if (Math.abs(number - whole) > 0.01 || whole < (times > 1 ? 999 : 9_999)) {
            return false;
        }
        String digits = Long.toString(whole);
        return digits.matches("9+|10+") || Long.bitCount(whole + 1) == 1;
    }

    private void zeros() {
        if (census.zeros == 0) {
            return;
        }
        long pairs = census.zeros;
        String few = pairs + " of " + (pairs + census.measured + census.missing - pairs) + " pairs are 0";
        Zeros zeros = Zeros.of(values, census);
        switch (zeros) {
            case MISSING ->
                forget(
                        0,
                        warnings,
                        "is taken for not measured, since the other delays of these nodes differ; 'missing: none' says"
                                + " otherwise");
            case MEASURED ->
                warnings.add(few + " and taken for the shortest delays; if they were not measured say 'missing: 0'");
            case UNCLEAR ->
                throw DataException.in(
                        file.path(),
                        few
                                + ", which can mean that there was no answer or hardly any delay; say 'missing: 0' for"
                                + " the former, 'missing: none' for the latter");
        }
    }

    private void size(Spread spread) {
        String median = "the median round trip is " + Spread.number(spread.median()) + " ms";
        if (spread.median() > LONGEST_MILLIS) {
            warnings.add(median + ", which no network has; 'unit' says what the numbers are");
        } else if (spread.median() < SHORTEST_MILLIS && scale.wanted().unit() == null) {
            warnings.add(median + ", as within one building; if the numbers are seconds say 'unit: s'");
        }
    }
}
