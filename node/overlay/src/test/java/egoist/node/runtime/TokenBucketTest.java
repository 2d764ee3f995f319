package egoist.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenBucketTest {
    private static final double NANOS = 1e9;

    private long nanos = -5_000_000_000L;

    /** The reference is a line that is busy for each amount, and saves unused time up to the burst. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void debtsAreRepaidInOrderAtTheRate(int burstSeconds) {
        SplittableRandom random = new SplittableRandom(burstSeconds);
        double rate = 125_000;
        TokenBucket bucket = new TokenBucket(rate, burstSeconds * rate, () -> nanos);
        double freeNanos = Double.NEGATIVE_INFINITY;
        for (int step = 0; step < 2000; step++) {
            nanos += random.nextLong(step % 500 == 0 ? 5_000_000_000L : 10_000_000);
            int amount = random.nextInt(2000);
            freeNanos = Math.max(freeNanos, nanos - burstSeconds * NANOS) + amount / rate * NANOS;
            assertEquals(Math.max(0, freeNanos - nanos), (double) bucket.takeNanos(amount), 2, "step " + step);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 2000})
    void aNewRateAppliesOnlyToTheRestOfTheDebt(int rate) {
        TokenBucket bucket = new TokenBucket(1000, 0, () -> nanos);
        assertEquals(2000, bucket.takeMillis(2000));
        nanos += 1_000_000_000L;
        bucket.setRate(rate);
        assertEquals(1000 * 1000 / rate, bucket.takeMillis(0));
    }
}
