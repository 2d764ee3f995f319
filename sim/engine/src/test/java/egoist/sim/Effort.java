package egoist.sim;

import java.util.stream.LongStream;

/** Scales randomized tests: the default run takes a sample, and {@code ./mvnw verify -Pthorough} takes all cases. */
public final class Effort {
    public static final boolean THOROUGH = Boolean.getBoolean("egoist.thorough");

    private Effort() {}

    /** Returns the number of cases for this run. */
    public static int cases(int byDefault, int thorough) {
        return THOROUGH ? thorough : byDefault;
    }

    /**
     * Returns the seeds for a parameterized test, for {@code @MethodSource}. The test is repeated with several seeds
     * only under the Maven profile {@code thorough}.
     */
    public static LongStream seeds() {
        return LongStream.rangeClosed(1, cases(1, 3));
    }
}
