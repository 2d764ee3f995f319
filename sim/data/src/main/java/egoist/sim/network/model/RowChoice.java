package egoist.sim.network.model;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.random.SplitMix64;
import egoist.sim.network.Place;
import egoist.sim.network.RowPairs;
import egoist.sim.network.Shuffle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Selects the hosts on which simulated peers may be placed, given a matrix of measured delays with one row for each
 * host. It excludes hosts in two steps.
 *
 * <p>First, if the delay between two hosts is below the setting {@code apart} in either direction, only the host in the
 * earlier row is kept. Measured hosts often share a local network, whereas the peers in the EGOIST papers are all in
 * different networks.
 *
 * <p>Second, the host with the most missing measurements is removed repeatedly; on a tie, the later row is removed. The
 * setting {@code coverage} says when to stop. For example, with 0.9, each remaining host must have measurements to and
 * from at least 90 % of the other remaining hosts. Two peers whose delay is still missing cannot be linked or exchange
 * messages.
 *
 * <p>The input may also be a time series of matrices. The first step then uses each pair's shortest delay. The second
 * step treats a measurement as missing if any matrix lacks it.
 */
final class RowChoice {
    private static final int MAX_LISTED = 5;

    private final List<Matrix> matrices;
    private final int[] eligible;

    /**
     * For each row of the measured data on which no peer may be placed, the reason why the row is excluded, in row
     * order.
     */
    private final Map<Integer, String> leftOut = new TreeMap<>();

    /** The number of rows that are left out for their coverage. */
    private int uncovered;

    /**
     * Selects the eligible rows.
     *
     * @param withoutBandwidth rows to leave out before any other rule applies
     */
    RowChoice(List<Matrix> matrices, double coverage, long apartMicros, Set<Integer> withoutBandwidth) {
        this.matrices = matrices;
        withoutBandwidth.forEach(row -> leftOut.put(row, "has no measured bandwidths"));
        this.eligible = eligible(coverage, apart(apartMicros));
    }

    /** Keeps an earlier choice for matrices that have further values. */
    RowChoice(List<Matrix> matrices, RowChoice earlier) {
        this.matrices = matrices;
        this.eligible = earlier.eligible;
        this.uncovered = earlier.uncovered;
        leftOut.putAll(earlier.leftOut);
    }

    /** Returns the number of rows on which peers may be placed. */
    int count() {
        return eligible.length;
    }

    Set<Integer> leftOutRows() {
        return Set.copyOf(leftOut.keySet());
    }

    /** Returns the rows on which peers may be placed, ascending. */
    int[] eligible() {
        return eligible.clone();
    }

    /**
     * Describes which rows are left out and why, such as {@code row 3 (Oslo) is measured with 82 % of the others, less
     * than 'coverage: 0.9'}; empty if none is.
     */
    String leftOut(List<Place> places) {
        String some = leftOut.entrySet().stream()
                .limit(MAX_LISTED)
                .map(row -> {
                    String name = row.getKey() < places.size()
                            ? places.get(row.getKey()).name()
                            : "";
                    return "row " + (row.getKey() + 1) + (name.isEmpty() ? " " : " (" + name + ") ") + row.getValue();
                })
                .collect(Collectors.joining("; "));
        String most = uncovered > eligible.length ? "most nodes, which 'network.latency.coverage: 0' keeps: " : "";
        return most
                + some
                + (leftOut.size() > MAX_LISTED ? "; and " + (leftOut.size() - MAX_LISTED) + " more" : "")
                + adviceIfSparse();
    }

    /** Returns the end of a message for a file in which most nodes lack most delays, as a table of physical links does. */
    String adviceIfSparse() {
        return uncovered > eligible.length
                ? "; if the file lists physical links, set 'network.latency.paths: best'"
                : "";
    }

    /** Draws a random row for each peer, without repetition while there are enough rows. */
    int[] draw(int peers, SplitMix64 random) {
        return new Shuffle(eligible).draw(peers, random);
    }

    /**
     * Returns a note that says how many pairs of nodes have no measurement, both in all the data and among the nodes
     * on which peers were placed. The note is empty if no measurement is missing.
     */
    List<String> notes(int[] chosen, boolean drawn) {
        int size = matrices.get(0).size();
        long missing = 0;
        for (int a = 0; a < size; a++) {
            missing += missingPairs(a, size);
        }
        if (missing == 0) {
            return List.of();
        }
        long lost = RowPairs.count(chosen, size, (a, b) -> a != b && !measured(a, b));
        String draw = drawn && eligible.length < size
                ? "; peers are drawn among the " + eligible.length + " of " + size
                        + " rows that are measured well enough"
                : "";
        return List.of(String.format(
                Locale.ROOT,
                "%s: %s of ordered pairs have no measurement%s; among the peers chosen %d of %d are missing,"
                        + " and such links cannot be chosen",
                matrices.get(0).file().getFileName(),
                percent(missing, (long) size * (size - 1)),
                draw,
                lost,
                (long) chosen.length * (chosen.length - 1)));
    }

    private static String percent(long part, long whole) {
        return String.format(Locale.ROOT, "%.2f %%", 100.0 * part / whole);
    }

    private long missingPairs(int row, int size) {
        long missing = 0;
        for (int other = 0; other < size; other++) {
            missing += other != row && !measured(row, other) ? 1 : 0;
        }
        return missing;
    }

    private boolean measured(int from, int to) {
        for (Matrix matrix : matrices) {
            if (matrix.value(from, to) == PathAlgebra.NO_LINK) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns which rows remain if, among rows whose delay to each other is below {@code apartMicros}, only the first
     * row is kept.
     */
    private boolean[] apart(long apartMicros) {
        int size = matrices.get(0).size();
        boolean[] kept = new boolean[size];
        for (int row = 0; row < size; row++) {
            kept[row] = !leftOut.containsKey(row);
            for (int other = 0; other < row && kept[row]; other++) {
                kept[row] = !kept[other] || !(closer(row, other, apartMicros) || closer(other, row, apartMicros));
                if (!kept[row]) {
                    leftOut.put(row, "is closer than 'apart' to row " + (other + 1));
                }
            }
        }
        return kept;
    }

    private boolean closer(int from, int to, long micros) {
        for (Matrix matrix : matrices) {
            int delay = matrix.value(from, to);
            if (delay != PathAlgebra.NO_LINK && delay < micros) {
                return true;
            }
        }
        return false;
    }

    private int[] eligible(double coverage, boolean[] left) {
        int size = matrices.get(0).size();
        int[] gaps = new int[size];
        int count = 0;
        for (int a = 0; a < size; a++) {
            count += left[a] ? 1 : 0;
            for (int b = 0; b < size; b++) {
                gaps[a] += a != b && left[b] && !(measured(a, b) && measured(b, a)) ? 1 : 0;
            }
        }
        while (count > 1) {
            int worst = -1;
            for (int row = 0; row < size; row++) {
                worst = left[row] && (worst < 0 || gaps[row] >= gaps[worst]) ? row : worst;
            }
            if (gaps[worst] <= (1 - coverage) * (count - 1)) {
                break;
            }
            left[worst] = false;
            leftOut.put(
                    worst,
                    String.format(
                            Locale.ROOT,
                            "is measured with %.0f %% of the others, less than 'coverage: %s'",
                            Math.floor(100 - 100.0 * gaps[worst] / (count - 1)),
                            coverage));
            count--;
            uncovered++;
            for (int row = 0; row < size; row++) {
                gaps[row] -= left[row] && !(measured(row, worst) && measured(worst, row)) ? 1 : 0;
            }
        }
        int[] rows = new int[count];
        int next = 0;
        for (int row = 0; row < size; row++) {
            if (left[row]) {
                rows[next++] = row;
            }
        }
        return rows;
    }
}
