package egoist.node.transport.partial;

import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.probe.Pinger;
import egoist.node.view.NodeProblem;
import egoist.protocol.message.Ping;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Notices that UDP is blocked, and says so. If no datagram has been answered for a while, it pings a few connected
 * members. UDP counts as blocked if those keep answering only on their connections, and until any datagram is answered
 * again. Earlier answers do not count, because the silence may have come from failed members or an outage.
 */
public final class UdpWatch {
    /** Longer than two shuffles by default, so that one lost datagram causes no pings. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(25);

    private static final int PINGED = 3;

    /** The polls that must each find a new answer on a connection, and none by datagram. */
    private static final int TRIALS = 5;

    private final LinkContext context;
    private final FrameLinks links;
    private final Pinger pinger;
    private volatile long answeredNanos;
    private volatile boolean blocked;

    // Only the thread that polls uses these.
    private long polledNanos;
    private int failedTrials;

    public UdpWatch(LinkContext context, FrameLinks links, Pinger pinger) {
        this.context = context;
        this.links = links;
        this.pinger = pinger;
        this.polledNanos = context.clock().nanos();
        this.answeredNanos = context.clock().nanos() - QUIET_NANOS;
    }

    public boolean isBlocked() {
        return blocked;
    }

    /** Records that a datagram of this node has been answered by a datagram. */
    void answered() {
        answeredNanos = context.clock().nanos();
    }

    /** Called once a second. */
    public void poll() {
        long now = context.clock().nanos();
        boolean quiet = now - answeredNanos >= QUIET_NANOS;
        if (!quiet) {
            failedTrials = 0;
        } else if (pingSome()) {
            failedTrials++;
        }
        blocked = quiet && (blocked || failedTrials >= TRIALS);
        polledNanos = now;
        String text =
                "UDP is blocked: members answer over TCP, but none answers a datagram. With a partial view, the node"
                        + " then needs a connection for each member that it measures, and others rarely link to it. Open UDP port "
                        + context.directory().self().endpoint().port()
                        + " here, and the members' ports for this machine";
        context.reporter()
                .problems("udp", blocked ? List.of(NodeProblem.warning(NodeProblem.Cause.NETWORK, text)) : List.of());
    }

    /** Returns whether one of the pinged members has answered on its connection since the last poll. */
    private boolean pingSome() {
        boolean onlyConnection = false;
        List<? extends FrameLink> some = links.links().stream()
                .filter(link -> !link.node().roster())
                .sorted(Comparator.comparing((FrameLink link) -> link.node().isHidden())
                        .thenComparing(FrameLink::local))
                .limit(PINGED)
                .toList();
        for (FrameLink link : some) {
            KnownNode node = context.directory().record(link.local());
            if (node != null) {
                onlyConnection |= pinger.isMeasuredSince(link.local(), polledNanos)
                        && pinger.probedBy(link.local()).equals("tcp");
                Ping ping = new Ping(context.clock().micros());
                if (blocked) {
                    pinger.ping(link.local(), node, ping);
                } else {
                    pinger.introduce(link.local(), node);
                    pinger.pingOnConnection(link.local(), ping);
                }
            }
        }
        return onlyConnection;
    }
}
