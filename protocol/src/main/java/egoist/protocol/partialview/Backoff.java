package egoist.protocol.partialview;

/**
 * Makes a peer search for better links less often while its searches find none. One search probes only a few peers and
 * may miss by chance, so the pauses begin after the second failure in a row. Each further failure adds an epoch.
 */
final class Backoff {
    /** Searches also measure the peer's own links, so a longer pause would hide changes of the network for too long. */
    private static final int MAX_SKIPPED_EPOCHS = 3;

    private int failures;
    private int epochsToWait;

    void nextEpoch() {
        epochsToWait = Math.max(0, epochsToWait - 1);
    }

    /** Returns whether the peer skips this epoch's search. One that lacks a link searches nevertheless. */
    boolean waits() {
        return epochsToWait > 0;
    }

    /** Records the end of a search, and whether it changed a link. */
    void searched(boolean changed) {
        failures = changed ? 0 : Math.min(failures + 1, MAX_SKIPPED_EPOCHS + 1);
        epochsToWait = failures;
    }
}
