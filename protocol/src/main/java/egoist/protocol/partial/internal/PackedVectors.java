package egoist.protocol.partial.internal;

import static egoist.protocol.partial.internal.DistanceVector.MAX_DISTANCE;

import egoist.protocol.message.ViewMessage.BriefDistances;
import egoist.protocol.message.ViewMessage.PackedVector;
import egoist.protocol.random.SplitMix64;

/** Converts vectors to and from the form that takes one byte for each distance. */
final class PackedVectors {
    private static final int MAX_STEPS = 255;

    private PackedVectors() {}

    /** Rounds the hash and the distance of an entry to the precision of {@link BriefDistances}; the distance upwards. */
    static long rounded(long entry) {
        long hash = DistanceVector.hash(entry);
        long distance = entry & MAX_DISTANCE;
        long up = Math.min(MAX_DISTANCE, distance + insignificant(distance));
        return (hash & ~insignificant(hash)) << DistanceVector.DISTANCE_BITS | (up & ~insignificant(up));
    }

    /** Returns a mask of the bits of a number that lie beyond that precision. */
    private static long insignificant(long number) {
        return Math.max(0, (Long.highestOneBit(number) >>> (BriefDistances.PRECISION - 1)) - 1);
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
                        vector.generation(), digest, Self.NO_ENTRIES, vector.toRoot(), vector.step(), vector.steps());
    }

    /**
     * Unpacks a vector. It is empty if the packed one names no landmarks and they are not the known ones.
     *
     * @param known a vector with the landmarks that the receiver has named in its survey
     */
    static long[] unpack(PackedVector packed, long[] known, int knownDigest) {
        long[] landmarks = packed.digest() == knownDigest ? known : packed.landmarks();
        if (landmarks.length != packed.steps().length) {
            return Self.NO_ENTRIES;
        }
        long[] vector = new long[landmarks.length];
        for (int i = 0; i < vector.length; i++) {
            long distance = i == 0 ? packed.toRoot() : (long) Byte.toUnsignedInt(packed.steps()[i]) * packed.step();
            vector[i] = (landmarks[i] & ~MAX_DISTANCE) | Math.min(MAX_DISTANCE, distance);
        }
        return vector;
    }
}
