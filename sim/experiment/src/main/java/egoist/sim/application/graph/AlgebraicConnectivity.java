package egoist.sim.application.graph;

import egoist.protocol.random.SplitMix64;
import java.util.Arrays;

/**
 * The algebraic connectivity of an overlay, which is the second smallest eigenvalue of its Laplacian matrix. It is
 * computed with the Lanczos method, in which each step takes time linear in the number of links and can only lower the
 * estimate. The smallest eigenvalue is always 0 and belongs to the constant vector, so the computation keeps its
 * vectors orthogonal to the constant vector.
 *
 * @param value the eigenvalue; an upper bound if the method has not converged
 * @param steps the number of steps taken
 */
record AlgebraicConnectivity(double value, int steps, boolean converged) {
    /** The number of links that all steps together may visit, which is several seconds of work. */
    private static final long WORK = 2_000_000_000;

    private static final int MIN_STEPS = 100;
    private static final int MAX_STEPS = 20_000;
    /** The estimate has converged if it has moved by less than this share in the last fifth of the steps. */
    private static final double TOLERANCE = 1e-9;
    /** A smaller residual means that the steps have exhausted the space that the start vector spans. */
    private static final double EXHAUSTED = 1e-9;

    /** @param present at least two peers */
    static AlgebraicConnectivity of(Undirected graph, int[] present, long seed) {
        if (!graph.connects(present)) {
            return new AlgebraicConnectivity(0, 0, true);
        }
        int most = (int) Math.max(MIN_STEPS, Math.min(MAX_STEPS, WORK / (2L * graph.edges() + 4L * present.length)));
        double[] diagonal = new double[most];
        double[] beside = new double[most + 1];
        double[] current = new double[graph.peers()];
        double[] previous = new double[graph.peers()];
        SplitMix64 random = new SplitMix64(seed);
        Arrays.stream(present).forEach(peer -> current[peer] = random.nextDouble());
        normalize(current, present);
        double estimate = Double.POSITIVE_INFINITY;
        int nextCheck = 20;
        for (int steps = 1; steps <= most; steps++) {
            boolean odd = steps % 2 == 1;
            double[] next = odd ? previous : current;
            diagonal[steps - 1] = step(graph, present, odd ? current : previous, next, beside[steps - 1]);
            beside[steps] = normalize(next, present);
            if (steps == nextCheck || steps == most || beside[steps] < EXHAUSTED) {
                double before = estimate;
                estimate = smallestEigenvalue(diagonal, beside, steps);
                if (beside[steps] < EXHAUSTED || (steps == nextCheck && before - estimate <= TOLERANCE * estimate)) {
                    return new AlgebraicConnectivity(estimate, steps, true);
                }
                nextCheck += Math.max(20, steps / 4);
            }
        }
        return new AlgebraicConnectivity(estimate, most, false);
    }

    /**
     * Replaces the vector before {@code vector} by the one after it, and returns the diagonal entry of the tridiagonal
     * matrix.
     */
    private static double step(Undirected graph, int[] present, double[] vector, double[] other, double beside) {
        double diagonal = 0;
        for (int peer : present) {
            int degree = graph.degree(peer);
            double product = degree * vector[peer];
            for (int i = 0; i < degree; i++) {
                product -= vector[graph.neighbour(peer, i)];
            }
            other[peer] = product - beside * other[peer];
            diagonal += other[peer] * vector[peer];
        }
        for (int peer : present) {
            other[peer] -= diagonal * vector[peer];
        }
        return diagonal;
    }

    /** Gives a vector the mean 0 and the length 1, and returns the length that it had without its mean. */
    private static double normalize(double[] vector, int[] present) {
        double sum = 0;
        for (int peer : present) {
            sum += vector[peer];
        }
        double mean = sum / present.length;
        double squares = 0;
        for (int peer : present) {
            vector[peer] -= mean;
            squares += vector[peer] * vector[peer];
        }
        double length = Math.sqrt(squares);
        for (int peer : present) {
            vector[peer] /= length;
        }
        return length;
    }

    /** Bisects for the greatest shift that leaves the tridiagonal matrix positive definite. */
    private static double smallestEigenvalue(double[] diagonal, double[] beside, int size) {
        double low = 0;
        double high = diagonal[0];
        for (double shift = high / 2; shift > low && shift < high; shift = (low + high) / 2) {
            double pivot = 1;
            for (int i = 0; i < size && pivot > 0; i++) {
                pivot = diagonal[i] - shift - beside[i] * beside[i] / pivot;
            }
            low = pivot > 0 ? shift : low;
            high = pivot > 0 ? high : shift;
        }
        return high;
    }
}
