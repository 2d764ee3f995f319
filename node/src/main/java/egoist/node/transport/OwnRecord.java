package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.Endpoint;
import egoist.node.NodeSettings;
import egoist.node.view.NodeEvent;
import java.util.List;

/**
 * This node's own record. It is replaced when the overlay keys changed, because it contains a proof with them. It is also
 * replaced when others have a newer one, from a copy of this node or from a run with a wrong clock.
 */
final class OwnRecord {
    /** Two nodes with one key replace each other's record without end. The growing pause limits the traffic. */
    private static final long FIRST_PAUSE_NANOS = 5_000_000_000L;

    private static final long LONGEST_PAUSE_NANOS = 300_000_000_000L;

    private final LinkContext context;
    private final byte[] probeKey;
    private final RenewedRecords renewed;

    @GuardedBy("this")
    private List<Endpoint> reached;

    @GuardedBy("this")
    private long outdoneNanos;

    @GuardedBy("this")
    private long pauseNanos = FIRST_PAUSE_NANOS;

    OwnRecord(LinkContext context, byte[] probeKey, RenewedRecords renewed) {
        this.context = context;
        this.probeKey = probeKey;
        this.renewed = renewed;
        this.outdoneNanos = context.clock().nanos() - LONGEST_PAUSE_NANOS;
        this.reached = context.directory().self().endpoints();
    }

    /** Creates a record newer than all before, and sends it to all connected nodes, which pass it on. */
    synchronized void renew() {
        renew(context.directory().self().issuedMicros());
    }

    /** Replaces the record if the endpoints of this node changed. Returns the new ones, or none. */
    synchronized List<Endpoint> move() {
        List<Endpoint> now = context.endpointsNow();
        if (now.equals(reached)) {
            return List.of();
        }
        renew(context.directory().self().issuedMicros(), now);
        return now;
    }

    @GuardedBy("this")
    private void renew(long laterThanMicros) {
        renew(laterThanMicros, context.endpointsNow());
    }

    @GuardedBy("this")
    private void renew(long laterThanMicros, List<Endpoint> endpoints) {
        reached = endpoints;
        boolean roster = context.settings().role() == NodeSettings.Role.BOOTSTRAP;
        long issued = Math.max(context.clock().micros(), laterThanMicros + 1);
        KnownNode fresh = context.office().own(probeKey, endpoints, roster, issued);
        context.directory().renew(fresh);
        renewed.send(fresh);
    }

    /** Handles a valid record of this node from elsewhere. If it is newer than its own, others would use its address. */
    synchronized void heard(KnownNode shown) {
        KnownNode own = context.directory().self();
        long now = context.clock().nanos();
        if (shown.issuedMicros() <= own.issuedMicros() || now - outdoneNanos < pauseNanos) {
            return;
        }
        boolean again = now - outdoneNanos < 4 * pauseNanos;
        pauseNanos = again ? Math.min(LONGEST_PAUSE_NANOS, 2 * pauseNanos) : FIRST_PAUSE_NANOS;
        outdoneNanos = now;
        if (!shown.endpoint().equals(own.endpoint())) {
            context.reporter()
                    .happened(new NodeEvent(
                            NodeEvent.Kind.WARNING,
                            own.id().toString(),
                            "duplicate-id",
                            "a node with this node's key was at " + shown.endpoint()
                                    + " after this one started; the others are told that it is at " + own.endpoint()));
        }
        renew(shown.issuedMicros());
    }
}
