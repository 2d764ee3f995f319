package egoist.sim.measure;

import java.util.Arrays;

/**
 * Accumulates the share of pairs of peers that have no path in an overlay, in total and for each group of peers that a
 * scenario defines. The caller adds the unreachable targets of one sending peer at a time. All shares are NaN until the
 * first sender has been added.
 */
public final class MissingPaths {
    private final Share[] pairs;
    private final Share[] from;
    private final Share[] to;

    private static final class Share {
        double missing;
        double all;

        void add(double moreMissing, double more) {
            missing += moreMissing;
            all += more;
        }

        void add(Share other, double factor) {
            add(other.missing * factor, other.all * factor);
        }

        static double of(Share... parts) {
            Share sum = new Share();
            for (Share part : parts) {
                sum.add(part, 1);
            }
            return sum.missing / sum.all;
        }
    }

    public MissingPaths(int groups) {
        this.pairs = shares(groups);
        this.from = shares(groups);
        this.to = shares(groups);
    }

    private static Share[] shares(int groups) {
        Share[] shares = new Share[groups];
        Arrays.setAll(shares, group -> new Share());
        return shares;
    }

    /**
     * Adds a source.
     *
     * @param share the share of its targets that it does not reach
     * @param missed by group, its weights of those targets
     * @param weights by group, its weights of all targets
     */
    void add(int group, double share, long[] missed, long[] weights) {
        pairs[group].add(share, 1);
        double total = 0;
        for (long weight : weights) {
            total += (double) weight;
        }
        for (int target = 0; total > 0 && target < weights.length; target++) {
            double missing = missed[target] / total;
            double all = weights[target] / total;
            from[group].add(missing, all);
            to[target].add(missing, all);
        }
    }

    /** Adds the sources of one check, each of which counts {@code factor} times. */
    public void add(MissingPaths check, double factor) {
        for (int group = 0; group < pairs.length; group++) {
            pairs[group].add(check.pairs[group], factor);
            from[group].add(check.from[group], factor);
            to[group].add(check.to[group], factor);
        }
    }

    /** Returns the share of all ordered pairs that have no path. */
    public double share() {
        return Share.of(pairs);
    }

    /** Returns that share among the pairs that start in a group. */
    public double share(int group) {
        return Share.of(pairs[group]);
    }

    /** Returns the share of all pairs without a path, if each counts by its source's preference for its target. */
    public double weighted() {
        return Share.of(from);
    }

    /** Returns the weighted share among the pairs that start in a group. */
    public double weightedFrom(int group) {
        return Share.of(from[group]);
    }

    /** Returns the weighted share among the pairs that end in a group. */
    public double weightedTo(int group) {
        return Share.of(to[group]);
    }
}
