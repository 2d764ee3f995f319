package egoist.node.transport;

import java.util.List;

/**
 * Spreads a record that replaces an older one: each node sends it to all connected ones, once. So a change reaches all members
 * at once, also those that exchange no pings with its node for a while.
 */
final class RenewedRecords {
    /** Limits what a member causes that renews its record without end. The others learn it by introductions. */
    private static final double PER_SECOND = 5;

    private static final double AT_ONCE = 256;

    private final LinkTransport links;
    private final TokenBucket limit;

    RenewedRecords(LinkTransport links, WallClock clock) {
        this.limit = new TokenBucket(PER_SECOND, AT_ONCE, clock::nanos);
        this.links = links;
    }

    /** Passes on the record of another node. */
    void passOn(KnownNode node) {
        if (limit.tryTake(1)) {
            send(node);
        }
    }

    void send(KnownNode node) {
        for (Connection link : links.links()) {
            LinkFrames.records(List.of(node)).forEach(link::send);
        }
    }
}
