package egoist.node.stream.udp;

/**
 * Counts how many forwarded UDP datagrams were sent and lost on one route through the overlay. It counts both
 * directions: from the client to the server ({@code out}), and from the server to the client ({@code back}). It also
 * has the statistical tests that compare the loss of two routes.
 *
 * <p>Losses are found by pinging the route, because each reply contains the other end's counts of datagrams. If a ping
 * overtakes a datagram, the datagram counts as lost at first, and that loss is subtracted again when it arrives. The
 * number of losses in an interval can therefore be negative.
 */
record LossCount(double sentOut, double lostOut, double sentBack, double lostBack) {
    static final LossCount NONE = new LossCount(0, 0, 0, 0);

    /**
     * The square of the number of standard deviations between a rate and its bounds. Chance alone crosses a bound in
     * about one of 200 samples.
     */
    private static final double BOUND_Z_SQUARED = 2.6 * 2.6;
    /**
     * The square of the number of standard deviations that proves a difference. The test is repeated after every pong,
     * and must therefore be stricter than the bounds.
     */
    private static final double PROOF_Z_SQUARED = 3.8 * 3.8;
    /** With fewer losses, the test is a poor guide. */
    private static final int MIN_PROOF_LOSSES = 6;

    LossCount plus(LossCount other) {
        return new LossCount(
                sentOut + other.sentOut, lostOut + other.lostOut, sentBack + other.sentBack, lostBack + other.lostBack);
    }

    LossCount minus(LossCount other) {
        return new LossCount(
                sentOut - other.sentOut, lostOut - other.lostOut, sentBack - other.sentBack, lostBack - other.lostBack);
    }

    double sent() {
        return sentOut + sentBack;
    }

    double lost() {
        return Math.max(0, lostOut) + Math.max(0, lostBack);
    }

    /** Returns the weight for {@link #rate} that suits this traffic. The quieter direction counts less, but it counts. */
    double outWeight() {
        return Math.sqrt(sentOut) / (Math.sqrt(sentOut) + Math.sqrt(sentBack));
    }

    /**
     * Returns the share of datagrams that were lost.
     *
     * @param outWeight the weight of the direction towards the exit, from 0 to 1
     */
    double rate(double outWeight) {
        return outWeight * share(lostOut, sentOut) + (1 - outWeight) * share(lostBack, sentBack);
    }

    private static double share(double lost, double sent) {
        return sent <= 0 ? 0 : Math.max(0, Math.min(1, lost / sent));
    }

    double lowerBound(double outWeight) {
        return bound(outWeight, -1);
    }

    double upperBound(double outWeight) {
        return bound(outWeight, 1);
    }

    /** Returns an end of Wilson's score interval. */
    private double bound(double outWeight, int sign) {
        double n = size(outWeight);
        double p = rate(outWeight);
        double spread = Math.sqrt(BOUND_Z_SQUARED * (n * p * (1 - p) + BOUND_Z_SQUARED / 4));
        return Math.max(0, Math.min(1, (n * p + BOUND_Z_SQUARED / 2 + sign * spread) / (n + BOUND_Z_SQUARED)));
    }

    /** Returns the size of a plain sample whose rate has the same variance as the weighted one. */
    private double size(double outWeight) {
        return sentOut <= 0 || sentBack <= 0
                ? 0
                : 1 / (outWeight * outWeight / sentOut + (1 - outWeight) * (1 - outWeight) / sentBack);
    }

    /** Returns whether this loss is lower than the other by more than chance explains, by a likelihood-ratio test. */
    boolean isProvenBelow(LossCount other, double outWeight) {
        double n = size(outWeight);
        double m = other.size(outWeight);
        double p = rate(outWeight);
        double q = other.rate(outWeight);
        if (n == 0 || m == 0 || p >= q || other.lost() < MIN_PROOF_LOSSES) {
            return false;
        }
        double pooled = (n * p + m * q) / (n + m);
        return 2 * (n * divergence(p, pooled) + m * divergence(q, pooled)) > PROOF_Z_SQUARED;
    }

    /** Returns the Kullback-Leibler divergence of two shares. */
    private static double divergence(double p, double from) {
        return (p == 0 ? 0 : p * Math.log(p / from)) + (p == 1 ? 0 : (1 - p) * Math.log((1 - p) / (1 - from)));
    }

    /** Returns about how many probes without loss it takes to prove that their route loses less than this. */
    double probesToProve() {
        double weight = outWeight();
        return PROOF_Z_SQUARED * (weight * weight + (1 - weight) * (1 - weight)) / rate(weight);
    }
}
