package egoist.sim.data;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;

/** Corrupts files at random. */
public final class Damage {
    /** The longest acceptable time to reject a damaged file. */
    public static final double MOST_SECONDS = 1;

    private static final String SIGNS = "0123456789.,;-\"[]{}<>|\n\t e";

    private Damage() {}

    /**
     * Returns a copy with one to four random changes: a replaced byte, a truncation, or a duplicated, deleted or
     * inserted range.
     */
    public static byte[] to(byte[] input, SplittableRandom random) {
        byte[] bytes = input.clone();
        for (int change = random.nextInt(1, 5); change > 0; change--) {
            int at = random.nextInt(bytes.length);
            int to = Math.min(bytes.length, at + random.nextInt(1, 40));
            switch (random.nextInt(6)) {
                case 0 -> bytes[at] = (byte) random.nextInt(256);
                case 1 -> bytes[at] = (byte) SIGNS.charAt(random.nextInt(SIGNS.length()));
                case 2 -> bytes = Arrays.copyOf(bytes, Math.max(1, at));
                case 3 -> bytes = joined(bytes, at, bytes, to);
                case 4 -> bytes = joined(bytes, to, bytes, at);
                default -> bytes = joined(bytes, at, "99999999999999999999".getBytes(StandardCharsets.US_ASCII), 0);
            }
        }
        return bytes;
    }

    /** Returns the shortest running time of up to three attempts, which tolerates a busy machine. */
    public static double seconds(Runnable reading) {
        double least = Double.MAX_VALUE;
        for (int attempt = 0; attempt < 3 && least >= MOST_SECONDS; attempt++) {
            long start = System.nanoTime();
            reading.run();
            least = Math.min(least, (System.nanoTime() - start) / 1e9);
        }
        return least;
    }

    /** Returns {@code first} up to {@code end}, followed by {@code second} from {@code from} on. */
    private static byte[] joined(byte[] first, int end, byte[] second, int from) {
        byte[] joined = Arrays.copyOf(first, Math.max(1, end + second.length - from));
        System.arraycopy(second, from, joined, end, second.length - from);
        return joined;
    }
}
