package egoist.sim.policy;

import egoist.program.MeasureScript;
import egoist.protocol.random.SplitMix64;
import egoist.sim.random.SeedStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Creates and stores each peer's 64-bit key, which a neighbour selection policy can use as the peer's position in a
 * distributed hash table. A simulated peer gets a random key, and a real node uses the first 64 bits of its id. Users'
 * scripts see only the lowest 53 bits.
 */
public final class PeerKeys {
    private static final String FILE = "keys.txt";
    private static final int SCRIPT_BITS = Long.bitCount(MeasureScript.EXACT_BITS);

    private PeerKeys() {}

    /** Draws the keys of one seed. Their lowest 53 bits place the peers where the built-in hash tables have them. */
    public static long[] draw(int peers, SeedStreams seeds) {
        Keys ring = Keys.of(peers, seeds);
        SplitMix64 random = seeds.random("key-bits", 0);
        int lowBits = SCRIPT_BITS - Keys.DRAWN_BITS;
        long place = ((1L << Keys.DRAWN_BITS) - 1) << lowBits;
        long[] keys = new long[peers];
        for (int peer = 0; peer < peers; peer++) {
            keys[peer] = (ring.of(peer) >>> (ring.bits - SCRIPT_BITS) & place) | (random.nextLong() & ~place);
        }
        return keys;
    }

    /**
     * Stores the keys of real nodes in the folder that holds the log of their joins, departures and changes of links.
     */
    public static void write(Path folder, LongStream keys) throws IOException {
        Files.write(folder.resolve(FILE), keys.mapToObj(Long::toString).toList());
    }

    /** Returns the keys that {@link #write} stored in a folder; empty if the peers were simulated. */
    public static Optional<long[]> read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        return Files.exists(file)
                ? Optional.of(Files.readAllLines(file).stream()
                        .mapToLong(Long::parseLong)
                        .toArray())
                : Optional.empty();
    }
}
