package egoist.protocol.partialview;

import static egoist.protocol.partialview.DistanceVector.MAX_DISTANCE;

import egoist.protocol.message.ViewMessage.Distances;
import egoist.protocol.message.ViewMessage.PackedVector;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;

/**
 * Compresses a peer's list of distances to a few reference peers (<em>landmarks</em>) to one byte per distance, and
 * expands such lists again. Peers that run the policy {@code bounded-best-response} reply to surveys in this format.
 */
final class PackedVectors {
    static final PackedVector EMPTY = pack(PartialPeerContext.NO_ENTRIES, 0);

    private static final int MAX_STEPS = 255;

    private PackedVectors() {}

    /** Rounds the hash and the distance of an entry to the precision of {@link Distances}; the distance upwards. */
    static long rounded(long entry) {
        long hash = DistanceVector.hash(entry);
        long distance = entry & MAX_DISTANCE;
        long up = Math.min(MAX_DISTANCE, distance + insignificant(distance));
        return (hash & ~insignificant(hash)) << DistanceVector.DISTANCE_BITS | (up & ~insignificant(up));
    }

    /** Returns a mask of the bits of a number that lie beyond that precision. */
    private static long insignificant(long number) {
        return Math.max(0, (Long.highestOneBit(number) >>> (Distances.PRECISION - 1)) - 1);
    }

    /** Returns a digest of the landmarks of a vector. */
    static int digest(long[] vector) {
        long digest = 0;
        for (long entry : vector) {
            digest = SplitMix64.mix(digest + DistanceVector.hash(entry));
        }
        return (int) digest;
    }

    /** Packs a vector, with the names of its landmarks. */
    static PackedVector pack(long[] vector, int generation) {
        long[] landmarks = new long[vector.length];
        long greatest = 1;
        for (int i = 0; i < vector.length; i++) {
            landmarks[i] = vector[i] & ~MAX_DISTANCE;
            greatest = Math.max(greatest, vector[i] & MAX_DISTANCE);
        }
        int step = (int) ((greatest + MAX_STEPS - 1) / MAX_STEPS);
        byte[] steps = new byte[vector.length];
        for (int i = 0; i < vector.length; i++) {
            steps[i] = (byte) (((vector[i] & MAX_DISTANCE) + step / 2) / step);
        }
        int toRoot = vector.length == 0 ? 0 : (int) (vector[0] & MAX_DISTANCE);
        return new PackedVector(generation, digest(vector), landmarks, toRoot, step, steps);
    }

    /** Returns a packed vector for a peer whose landmarks have the given digest. */
    static PackedVector addressed(PackedVector vector, int digest) {
        return digest != vector.digest()
                ? vector
                : new PackedVector(
                        vector.generation(),
                        digest,
                        PartialPeerContext.NO_ENTRIES,
                        vector.toRoot(),
                        vector.step(),
                        vector.steps());
    }

    /**
     * Returns a received vector with its landmarks, whose distances mean nothing. It is empty if it names none and they
     * are not the known ones.
     *
     * @param known a vector with the landmarks that the receiver has named in its survey
     */
    static PackedVector named(PackedVector packed, long[] known, int knownDigest) {
        long[] landmarks = packed.digest() == knownDigest ? known : packed.landmarks();
        return landmarks.length != packed.steps().length
                ? EMPTY
                : new PackedVector(
                        packed.generation(),
                        packed.digest(),
                        landmarks,
                        packed.toRoot(),
                        packed.step(),
                        packed.steps());
    }

    /** Returns the {@link DistanceVector#height} of a {@link #named} vector. */
    static long height(PackedVector named) {
        return named.steps().length == 0 ? NeighbourLinks.NO_HEIGHT : entry(named, 0);
    }

    /** Unpacks a {@link #named} vector. */
    static long[] unpack(PackedVector named) {
        long[] vector = new long[named.steps().length];
        Arrays.setAll(vector, i -> entry(named, i));
        return vector;
    }

    private static long entry(PackedVector named, int i) {
        return (named.landmarks()[i] & ~MAX_DISTANCE) | distance(named, i);
    }

    /** Returns the distance to the landmark at a position. */
    static long distance(PackedVector packed, int i) {
        long distance = i == 0 ? packed.toRoot() : (long) Byte.toUnsignedInt(packed.steps()[i]) * packed.step();
        return Math.min(MAX_DISTANCE, distance);
    }

    /**
     * Returns the distances to the landmarks of {@code reference} over a link to a peer with a {@link #named} vector.
     *
     * @param far the greatest distance, which is also that of the landmarks that the peer lacks
     */
    static int[] distances(PackedVector named, long[] reference, int length, int far) {
        if (named.landmarks() != reference || reference.length == 0) {
            return distances(unpack(named), reference, length, far);
        }
        byte[] steps = named.steps();
        int step = named.step();
        int link = Math.min(far, length);
        int[] distances = new int[steps.length];
        for (int i = 0; i < distances.length; i++) {
            distances[i] = Math.min(far, Byte.toUnsignedInt(steps[i]) * step + link);
        }
        distances[0] = Math.min(far, named.toRoot() + link);
        return distances;
    }

    /** Like the previous method, for a vector that is not packed. */
    static int[] distances(long[] vector, long[] reference, int length, int far) {
        int[] distances = new int[reference.length];
        for (int i = 0, at = 0; i < distances.length; i++) {
            long landmark = reference[i] & ~MAX_DISTANCE;
            while (at < vector.length && vector[at] < landmark) {
                at++;
            }
            distances[i] = at == vector.length ? far : (int) Math.min(far, vector[at] - landmark + length);
        }
        return distances;
    }
}
