package egoist.protocol.policy.internal;

/**
 * Detects that a peer has had fewer links than it should for a whole period between two regular choices of links (an
 * <em>epoch</em>).
 *
 * <p>This matters for policies that score neighbours by the arrival times of messages. While a link is missing, the
 * policy is called only to add a link, and the arrival times are saved for its next regular choice. A peer that can
 * never get all its links would thus never score its neighbours. Once a link has been missing for a whole epoch, the
 * policy therefore gets the arrival times anyway.
 */
public final class LinkGap {
    /** Whether the peer has had all its links at some time in this epoch, and in the last one. */
    private boolean filled = true;

    private boolean filledBefore = true;

    /** Must be called when an epoch begins. */
    public void nextEpoch(boolean hasAllLinks) {
        filledBefore = filled;
        filled = hasAllLinks;
    }

    /** Must be called when a rewiring is complete. Until then, new links count together with those that they replace. */
    public void settled(boolean hasAllLinks) {
        filled |= hasAllLinks;
    }

    /** Returns whether the gap has lasted a whole epoch. */
    public boolean isLasting() {
        return !filled && !filledBefore;
    }
}
