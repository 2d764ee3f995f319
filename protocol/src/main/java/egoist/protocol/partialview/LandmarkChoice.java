package egoist.protocol.partialview;

import static egoist.protocol.partialview.DistanceVector.hash;

import egoist.protocol.message.ViewMessage.PackedVector;
import java.util.Arrays;

/**
 * Chooses the reference peers (<em>landmarks</em>) by which a peer rates possible neighbours during one search of the
 * policy {@code bounded-best-response}, or of a policy that reads the input {@code landmarks}. A peer's <em>vector</em>
 * holds its distances to the landmarks, but different vectors may have different landmarks. This class therefore picks
 * one vector as the <em>reference</em>, and only its landmarks count.
 *
 * <p>The reference is normally the choosing peer's own vector. All peers recompute their vectors periodically, and
 * another peer's vector becomes the reference if it comes from a later period. It also becomes the reference if its
 * landmarks reveal a part of the overlay that the choosing peer cannot reach.
 */
final class LandmarkChoice {
    /** A vector with this many landmarks shows that vectors are common among the peers. So do a few short ones. */
    private static final int MANY_LANDMARKS = 8;

    private static final int SEVERAL_VECTORS = 3;

    private final int landmarks;
    private long[] reference;
    private int generation;
    private int seen;

    /** Starts with the peer's own vector as the reference. */
    LandmarkChoice(int landmarks, long[] own, int generation) {
        this.landmarks = landmarks;
        this.reference = own;
        this.generation = generation;
    }

    long[] reference() {
        return reference;
    }

    int generation() {
        return generation;
    }

    /** Returns whether a reply has shown a newer generation or another root than those of a peer's own vector. */
    boolean outdates(DistanceVector own) {
        return own.frozenGeneration() < generation
                || hash(DistanceVector.height(own.frozen())) != hash(DistanceVector.height(reference));
    }

    /** Returns whether enough peers send vectors to decide by them. */
    boolean suffice() {
        return reference.length >= MANY_LANDMARKS || seen >= SEVERAL_VECTORS;
    }

    /** Makes a {@link PackedVectors#named} vector the reference if it is newer or has many better landmarks. */
    void consider(PackedVector named) {
        long[] theirs = named.landmarks();
        if (theirs.length == 0) {
            return;
        }
        seen++;
        boolean newer = named.generation() > generation && 2 * theirs.length > reference.length;
        if (newer || (named.generation() >= generation && isForeign(theirs))) {
            reference = Arrays.copyOf(PackedVectors.unpack(named), Math.min(theirs.length, landmarks));
            generation = named.generation();
        }
    }

    /**
     * Returns whether a vector has many landmarks that the reference lacks, although their hashes are small enough to
     * belong in it. The landmarks are the peers with the smallest hashes, so such a vector comes from a part of the
     * overlay that the reference does not cover. With that vector as the reference, a link into that part gets a very
     * good rating.
     */
    private boolean isForeign(long[] theirs) {
        int last = reference.length - 1;
        if (last >= 0 && theirs.length == reference.length && hash(theirs[last]) == hash(reference[last])) {
            return false;
        }
        int at = 0;
        int better = 0;
        for (long entry : theirs) {
            while (at < reference.length && hash(reference[at]) < hash(entry)) {
                at++;
            }
            better += at < landmarks && (at == reference.length || hash(reference[at]) != hash(entry)) ? 1 : 0;
        }
        return 4 * better > reference.length;
    }
}
