package egoist.sim.input;

/**
 * The share of a network's delays that Egoist has estimated, because the user's file lacks them.
 *
 * @param what the words that follow the share, such as "of the delays are estimated from distances"
 */
public record Estimate(long estimated, long total, String what) {
    /** Rounds up, so that no estimate appears as 0 %. */
    public int percent() {
        return (int) ((100 * estimated + total - 1) / total);
    }
}
