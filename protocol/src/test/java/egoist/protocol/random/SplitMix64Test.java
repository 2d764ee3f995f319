package egoist.protocol.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SplitMix64Test {
    /**
     * Checks every method that draws random numbers. Bounds just above half of the number range cause one draw in two
     * or three to be rejected and repeated, so the rejection loop is tested too.
     */
    private static final List<Function<RandomGenerator, Object>> DRAWS = List.of(
            RandomGenerator::nextLong,
            RandomGenerator::nextInt,
            RandomGenerator::nextBoolean,
            RandomGenerator::nextDouble,
            random -> random.nextInt(1),
            random -> random.nextInt(64),
            random -> random.nextInt(1000),
            random -> random.nextInt((1 << 30) + 1),
            random -> random.nextInt(-5, 12),
            random -> random.nextInt(Integer.MIN_VALUE, 0),
            random -> random.nextInt(Integer.MIN_VALUE, 7),
            random -> random.nextLong(1L << 40),
            random -> random.nextLong((1L << 62) + 1),
            random -> random.nextLong(-5, 3_000_000_000L),
            random -> random.nextLong(Long.MIN_VALUE, 7),
            random -> random.nextDouble(0.1),
            random -> random.nextDouble(-1000, 1000),
            random -> random.nextDouble(1, Math.nextUp(1.0)),
            random -> IntStream.of(random.ints(3, 0, 10).toArray()).boxed().toList(),
            random -> random.longs(3).boxed().toList(),
            random -> random.doubles(3).boxed().toList());

    @ParameterizedTest
    @ValueSource(longs = {0, 1, -1, 42, Long.MIN_VALUE, 0x123456789ABCDEFL})
    void matchesSplittableRandom(long seed) {
        SplittableRandom theirs = new SplittableRandom(seed);
        SplitMix64 ours = new SplitMix64(seed);
        for (int i = 0; i < 21_000; i++) {
            int draw = (i + i / DRAWS.size()) % DRAWS.size();
            assertEquals(DRAWS.get(draw).apply(theirs), DRAWS.get(draw).apply(ours), "draw " + draw + ", step " + i);
        }
    }

    @Test
    void theNumbersAreFixed() {
        SplitMix64 random = new SplitMix64(1234567);
        assertEquals(
                "6457827717110365317 3203168211198807973 9817491932198370423 4593380528125082431 16408922859458223821",
                random.longs(5).mapToObj(Long::toUnsignedString).collect(Collectors.joining(" ")));
        String drawn = DRAWS.stream().map(draw -> draw.apply(random).toString()).collect(Collectors.joining(" "));
        String expected = "7804594928223864054 -1758046753 false 0.43779353926260767 0 36 969 29635036 6 -2097138545"
                + " -53660906 769788776708 78370464877479499 1512362173 -5570990404847074051 0.0928285373195003"
                + " 584.9608740515444 1.0 [7, 7, 1] [5473343319424581194, -3631398757375993345, -5353650642498850081]"
                + " [0.8970985216070024, 0.4759190565033967, 0.8890647909724694]";
        assertEquals(expected, drawn);
    }

    @Test
    void emptyRangesAreRefused() {
        SplitMix64 random = new SplitMix64(1);
        assertThrows(IllegalArgumentException.class, () -> random.nextInt(0));
        assertThrows(IllegalArgumentException.class, () -> random.nextLong(5, 5));
        assertThrows(IllegalArgumentException.class, () -> random.nextDouble(Double.NaN));
    }
}
