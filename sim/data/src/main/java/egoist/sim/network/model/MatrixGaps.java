package egoist.sim.network.model;

import egoist.config.ErrorWording;
import egoist.protocol.metric.PathAlgebra;
import egoist.sim.input.Estimate;
import egoist.sim.network.LinkedPairs.Link;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Fills in missing values in a matrix of measured delays between hosts, so that a real overlay on those hosts can be
 * simulated. Every link of that overlay needs a delay, so only the values for linked pairs of hosts are filled in. If
 * the list of the overlay's links gives a delay for the link, that delay is used. Otherwise the matrix's delay for the
 * opposite direction is used, or as a last resort an estimate.
 */
final class MatrixGaps {
    private MatrixGaps() {}

    /**
     * Returns a matrix that has a delay for both directions of each given link, or the same matrix if none is missing.
     * If a delay must be estimated, it is that of the shortest path through one other host, or else the median of the
     * matrix.
     */
    static Matrix filled(Matrix matrix, List<Link> links, int linked) {
        List<Link> gaps = links.stream()
                .filter(link -> isGap(matrix, link.from(), link.to()) || isGap(matrix, link.to(), link.from()))
                .sorted((a, b) -> Boolean.compare(a.micros() < 0, b.micros() < 0))
                .toList();
        if (gaps.isEmpty()) {
            return matrix;
        }
        int[][] rows = IntStream.range(0, matrix.size())
                .mapToObj(row -> matrix.row(row).clone())
                .toArray(int[][]::new);
        int median = median(rows);
        int estimated = 0;
        for (Link link : gaps) {
            int[] forth = rows[link.from()];
            int[] back = rows[link.to()];
            int known = forth[link.to()] != PathAlgebra.NO_LINK ? forth[link.to()] : back[link.from()];
            int micros = link.micros() < 0 ? known : Math.max(1, Math.min(link.micros(), PathAlgebra.MAX_LINK_COST));
            if (micros == PathAlgebra.NO_LINK) {
                micros = viaOneRow(matrix, link, median);
                estimated++;
            }
            forth[link.to()] = forth[link.to()] == PathAlgebra.NO_LINK ? micros : forth[link.to()];
            back[link.from()] = back[link.from()] == PathAlgebra.NO_LINK ? micros : back[link.from()];
        }
        String warning =
                "the file lacks the delay of " + ErrorWording.count(estimated, "linked pair") + ", so it is estimated";
        Estimate share =
                new Estimate(estimated, linked, "of the present links lack a measured delay, and have an estimate");
        return matrix.with(
                rows,
                estimated > 0
                        ? read ->
                                read.warned(warning).withChoices(read.choices().withEstimate(share))
                        : read -> read.noted("the present links give the delays that it lacks for them"));
    }

    private static boolean isGap(Matrix matrix, int from, int to) {
        return matrix.value(from, to) == PathAlgebra.NO_LINK;
    }

    /** Returns the delay of the shortest measured detour through one other row, or else the given delay. */
    private static int viaOneRow(Matrix matrix, Link link, int otherwise) {
        return IntStream.range(0, matrix.size())
                .filter(via -> !isGap(matrix, link.from(), via) && !isGap(matrix, via, link.to()))
                .map(via -> Math.min(
                        PathAlgebra.MAX_LINK_COST, matrix.value(link.from(), via) + matrix.value(via, link.to())))
                .min()
                .orElse(otherwise);
    }

    private static int median(int[][] rows) {
        int[] measured = Arrays.stream(rows)
                .flatMapToInt(Arrays::stream)
                .filter(micros -> micros != PathAlgebra.NO_LINK)
                .sorted()
                .toArray();
        return measured[measured.length / 2];
    }
}
