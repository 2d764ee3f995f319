package egoist.node.stream.route;

/**
 * The route that a node has chosen to another member of the overlay, with the reason for the choice. A choice applies
 * to one class of traffic, such as downloads.
 *
 * @param sinceNanos when the route was chosen
 */
public record Choice(Route route, Reason reason, long sinceNanos) {
    /** Why a route was chosen. */
    public enum Reason {
        /** No other route has proved better. */
        DEFAULT,
        ROUND_TRIP,
        /** The previous route lost more packets. */
        LOSS,
        /** The route had a higher throughput in a trial. */
        THROUGHPUT,
        /** The route's throughput is being measured. */
        TRIAL,
        /** The previous route failed or is no longer allowed. */
        FAILOVER,
        /** The {@code forward} setting names its route with {@code direct} or {@code via}. */
        PINNED
    }
}
