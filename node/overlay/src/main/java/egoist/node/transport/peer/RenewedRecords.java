package egoist.node.transport.peer;

import egoist.node.runtime.TokenBucket;
import egoist.node.runtime.WallClock;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.member.KnownNode;
import java.util.List;
import java.util.function.Consumer;

/**
 * Floods a node's updated record, the signed statement of its keys and addresses: each node forwards the new record
 * once to all connected nodes. A change therefore reaches all members promptly, including those that rarely exchange
 * pings with the record's owner.
 */
public final class RenewedRecords {
    /**
     * The rate limit on forwarding, against a member that reissues its record continuously. Nodes that miss a record
     * receive it later with a ping from its owner.
     */
    private static final double PER_SECOND = 5;

    private static final double BURST = 256;

    private final FrameLinks links;
    private final TokenBucket limit;

    public RenewedRecords(FrameLinks links, WallClock clock) {
        this.limit = new TokenBucket(PER_SECOND, BURST, clock::nanos);
        this.links = links;
    }

    /**
     * Passes another node's record on, subject to the rate limit.
     *
     * @param spread either {@link #send}, or an offer of the record
     */
    public void passOn(KnownNode node, Consumer<KnownNode> spread) {
        if (limit.tryTake(1)) {
            spread.accept(node);
        }
    }

    public void send(KnownNode node) {
        for (FrameLink link : links.links()) {
            LinkFrames.records(List.of(node)).forEach(link::send);
        }
    }
}
