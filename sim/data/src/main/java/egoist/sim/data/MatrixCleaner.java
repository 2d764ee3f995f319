package egoist.sim.data;

import egoist.config.ErrorWording;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.ReadChoices;
import egoist.sim.input.ReadSummary;
import egoist.sim.input.ValueRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Corrects and checks a matrix of measurements between network nodes after it has been read from a file. It removes
 * placeholders such as 9999 that mean "not measured", fills in the other half if only one triangle is given, and looks
 * for implausible values.
 *
 * <p>The user is told about each correction. A doubtful correction causes a warning that names the setting to override
 * it. If the data cannot show whether a zero is a measurement, the file is rejected.
 */
public final class MatrixCleaner {
    /** The largest plausible median round trip of a network, in ms. */
    private static final double MAX_MEDIAN_MILLIS = 3_000;

    /**
     * A warning is given if more than this share of the pairs have a round trip in only one direction, because that
     * distorts the simulated paths.
     */
    private static final double MAX_ONE_SIDED = 0.1;

    private final DataFile file;
    private final ValueScale scale;
    private final int[][] values;
    private final int[] diagonal;
    private final List<String> notes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private MatrixStatistics statistics;

    /** The directions that have a row in a list of pairs; null for a matrix. */
    private @Nullable BitSet listed;

    /**
     * Prepares to clean a matrix.
     *
     * @param values the matrix, with the values and negative codes that {@link ValueScale} produces; it is corrected
     *     in place
     */
    public MatrixCleaner(DataFile file, ValueScale scale, int[][] values) {
        this.file = file;
        this.scale = scale;
        this.values = values;
        this.diagonal = new int[values.length];
        for (int row = 0; row < values.length; row++) {
            diagonal[row] = Math.max(0, values[row][row]);
            values[row][row] = ValueScale.MISSING;
        }
        this.statistics = new MatrixStatistics(values);
    }

    /**
     * Declares that the values come from a list of pairs, in which a direction without a row was never tried.
     *
     * @param listed the directions that have a row, as {@link Symmetry#direction} numbers them
     */
    void setListed(BitSet listed) {
        this.listed = listed;
    }

    /**
     * Cleans the matrix and returns it with its summary.
     *
     * @param nodes empty if the nodes have no names
     * @param namesOrigin as in {@link ReadSummary#names}
     */
    public Measurements measurements(
            String formatName,
            List<Node> nodes,
            String namesOrigin,
            List<String> earlierNotes,
            List<String> earlierWarnings) {
        List<String> attributes = IntStream.range(0, nodes.size())
                .filter(row -> NodeRule.isAttribute(nodes.get(row).name())
                        && Arrays.stream(values[row]).allMatch(value -> value < 0))
                .mapToObj(row -> nodes.get(row).name())
                .toList();
        if (!attributes.isEmpty()) {
            throw NodeRule.attributes(file.path(), attributes);
        }
        notes.addAll(earlierNotes);
        warnings.addAll(earlierWarnings);
        Double missing = scale.options().missing();
        Quantity quantity = scale.options().quantity();
        if (missing != null && !missing.isNaN()) {
            remove(scale.value(missing), notes, "as the setting 'missing' specifies");
        }
        if (quantity != Quantity.LOAD && sendersOnlySend()) {
            warnings.add(PairValues.NO_COMMON_NODE);
        }
        if (quantity != Quantity.LOAD && scale.options().mirror() != Mirror.NEVER) {
            mirrorByDefault(missing != null && missing.isNaN());
        }
        if (missing == null && quantity == Quantity.LATENCY) {
            if (isPlaceholder(statistics.largest, statistics.largestCount, statistics.secondLargest, scale)) {
                remove(statistics.largest, warnings, placeholderReason(statistics.secondLargest, scale));
            }
            checkZeros();
        }
        // Only now is it known which values are placeholders.
        if (scale.options().mirror() == Mirror.ALWAYS) {
            noteMirrored(
                    Symmetry.mirrorEach(values, new BitSet()), "without a value, as the setting 'mirror' specifies");
        } else if (scale.options().mirror() == Mirror.AUTO && isRoundTrips()) {
            warnOfOneSidedPairs();
        }
        ValueRange range = statistics.range(quantity);
        if (quantity == Quantity.LATENCY) {
            checkMedian(range);
        }
        for (int[] row : values) {
            for (int i = 0; statistics.zeros > 0 && i < row.length; i++) {
                row[i] = row[i] == 0 ? 1 : row[i];
            }
        }
        // A node's value to itself that exceeds all values between different nodes is a placeholder such as 9999, so
        // it is discarded.
        Arrays.setAll(diagonal, row -> diagonal[row] > statistics.largest ? 0 : diagonal[row]);
        ReadSummary summary = new ReadSummary(
                formatName,
                values.length,
                namesOrigin,
                scale.text(),
                range,
                statistics.missingShare(),
                notes,
                warnings,
                ReadChoices.NONE.withUnitOrigin(scale.origin()));
        return new Measurements(
                nodes.isEmpty() ? Collections.nCopies(values.length, Node.named("")) : nodes,
                values,
                summary,
                diagonal);
    }

    private boolean isRoundTrips() {
        return scale.options().quantity() == Quantity.LATENCY && scale.kind() == DelayKind.ROUND_TRIP;
    }

    private void mirrorByDefault(boolean zerosAreValues) {
        BitSet rows = isRoundTrips() ? listed : null;
        if (rows != null) {
            noteMirrored(Symmetry.mirrorEach(values, rows), "without a row");
        } else if (Symmetry.mirror(values, zerosAreValues ? 0 : 1)) {
            notes.add("one half is left out, so each value counts for both directions");
            statistics = new MatrixStatistics(values);
        }
    }

    private void noteMirrored(long directions, String which) {
        if (directions > 0) {
            notes.add("the reverse direction's value is used for " + ErrorWording.count(directions, "direction") + " "
                    + which);
            statistics = new MatrixStatistics(values);
        }
    }

    private void warnOfOneSidedPairs() {
        if (statistics.missing == 0) {
            return;
        }
        long pairs = Symmetry.linkedPairs(values);
        long oneSided = 2 * pairs - statistics.measured;
        if (oneSided > MAX_ONE_SIDED * pairs) {
            warnings.add(
                    "the round trip is missing in one direction for " + oneSided + " of "
                            + ErrorWording.count(pairs, "measured pair")
                            + "; set 'mirror: true' to use it for both, or 'mirror: false' if the other direction carries no traffic");
        }
    }

    /** Returns whether no node is both a sender and a receiver. A single sender is a measurement from one host. */
    private boolean sendersOnlySend() {
        BitSet senders = new BitSet();
        BitSet receivers = new BitSet();
        for (int from = 0; from < values.length && !senders.intersects(receivers); from++) {
            for (int to = 0; to < values.length; to++) {
                if (values[from][to] >= 0) {
                    senders.set(from);
                    receivers.set(to);
                }
            }
        }
        return senders.cardinality() > 1 && !senders.intersects(receivers);
    }

    private void remove(int placeholder, List<String> messages, String reason) {
        long found = 0;
        for (int[] row : values) {
            for (int i = 0; i < row.length; i++) {
                if (row[i] == placeholder) {
                    row[i] = ValueScale.MISSING;
                    found++;
                }
            }
        }
        if (found > 0) {
            messages.add(scale.asWritten(placeholder) + " in " + ErrorWording.count(found, "pair")
                    + " is read as not measured, " + reason);
            statistics = new MatrixStatistics(values);
        }
    }

    /** Returns whether the largest value is far above all others and is a number such as 999, 65535 or 100000. */
    static boolean isPlaceholder(int largest, long occurrences, int secondLargest, ValueScale scale) {
        double number = largest / scale.factor();
        long whole = Math.round(number);
        if (secondLargest == 0
                || largest <= 3L * secondLargest
                || Math.abs(number - whole) > 0.01
                || whole < (occurrences > 1 ? 999 : 9_999)) {
            return false;
        }
        return Long.toString(whole).matches("9+|10+") || Long.bitCount(whole + 1) == 1;
    }

    static String placeholderReason(int secondLargest, ValueScale scale) {
        return "because no other value is above " + scale.asWritten(secondLargest) + "; set 'missing: none' to keep it";
    }

    private void checkZeros() {
        if (statistics.zeros == 0) {
            return;
        }
        String zeros = statistics.zeros + " of " + (statistics.measured + statistics.missing) + " pairs are 0";
        switch (ZeroMeaning.of(values, statistics)) {
            case MISSING ->
                remove(0, warnings, "because the other delays of these nodes differ; set 'missing: none' to keep it");
            case MEASURED ->
                warnings.add(zeros + " and are read as very short delays; if they were not measured, set 'missing: 0'");
            case UNCLEAR ->
                throw DataException.in(
                                file.path(),
                                zeros
                                        + ", which can mean no reply or almost no delay; set 'missing: 0' for the former or 'missing: none' for the latter")
                        .proposing("missing", "0");
        }
    }

    private void checkMedian(ValueRange range) {
        scale.requireUsualMedian(file, isRoundTrips() ? range.median() : range.median() / 2);
        if (range.median() > MAX_MEDIAN_MILLIS) {
            warnings.add("the median round trip is " + ValueRange.number(range.median())
                    + " ms, which is implausible; check the setting 'unit'");
        }
    }
}
