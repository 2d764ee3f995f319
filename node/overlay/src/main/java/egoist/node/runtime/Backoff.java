package egoist.node.runtime;

/**
 * Computes the pauses of an exponential back-off, in which each pause is twice the previous one, up to a maximum. The
 * caller chooses the unit of time.
 *
 * @param first the first pause
 * @param max the longest pause
 */
public record Backoff(long first, long max) {
    /** Returns the pause that follows another, or the first one after 0. */
    public long after(long pause) {
        return Math.min(max, Math.max(first, 2 * pause));
    }
}
