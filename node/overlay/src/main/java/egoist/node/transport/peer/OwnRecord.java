package egoist.node.transport.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.Endpoint;
import egoist.node.runtime.Backoff;
import egoist.node.runtime.EventSink;
import egoist.node.runtime.WallClock;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.view.NodeEvent;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Signs and floods this node's record, the statement that tells other nodes its addresses and keys. The record is
 * reissued when the node's addresses or credentials change. It is also reissued if other nodes hold a record for this
 * node's id with a later timestamp. That can come from a cloned machine, or from an earlier start with a wrong clock.
 */
public final class OwnRecord {
    /**
     * The back-off between reissues of this node's record that are triggered by receiving a newer record with
     * the same id. Two nodes with the same key would otherwise supersede each other's records continuously.
     */
    private static final Backoff PAUSE_NANOS = new Backoff(5_000_000_000L, 300_000_000_000L);

    private final Directory directory;
    private final NodeRecords verifier;
    private final WallClock clock;
    private final EventSink reporter;
    private final Supplier<List<Endpoint>> endpointsNow;
    private final Consumer<KnownNode> flood;

    @GuardedBy("this")
    private List<Endpoint> reached;

    @GuardedBy("this")
    private long supersededNanos;

    /** The newest record with this node's id that another node has sent. */
    @GuardedBy("this")
    private @Nullable KnownNode conflicting;

    @GuardedBy("this")
    private long pauseNanos = PAUSE_NANOS.first();

    public OwnRecord(
            Directory directory,
            NodeRecords verifier,
            WallClock clock,
            EventSink reporter,
            Supplier<List<Endpoint>> endpointsNow,
            Consumer<KnownNode> flood) {
        this.directory = directory;
        this.verifier = verifier;
        this.clock = clock;
        this.reporter = reporter;
        this.endpointsNow = endpointsNow;
        this.flood = flood;
        this.supersededNanos = clock.nanos() - PAUSE_NANOS.max();
        this.reached = directory.self().endpoints();
    }

    /** Issues a record that supersedes all earlier ones and sends it to all connected nodes, which forward it. */
    public synchronized void renew() {
        renew(directory.self().issuedMicros());
    }

    /**
     * Reissues the record if this node's endpoints have changed. Returns the new endpoints, or an empty list if they
     * are unchanged.
     */
    public synchronized List<Endpoint> move() {
        List<Endpoint> now = endpointsNow.get();
        if (now.equals(reached)) {
            return List.of();
        }
        renew(directory.self().issuedMicros(), now);
        return now;
    }

    @GuardedBy("this")
    private void renew(long laterThanMicros) {
        renew(laterThanMicros, endpointsNow.get());
    }

    @GuardedBy("this")
    private void renew(long laterThanMicros, List<Endpoint> endpoints) {
        reached = endpoints;
        KnownNode self = directory.self();
        long issued = Math.max(clock.micros(), laterThanMicros + 1);
        clock.evidence().used(issued);
        KnownNode fresh = verifier.own(self.probeKey(), endpoints, self.roster(), issued);
        directory.renew(fresh);
        flood.accept(fresh);
    }

    /**
     * Handles a valid record with this node's id that another node sent. If the received record is newer than this
     * node's own, issues a still newer one, because other nodes would otherwise use the address in the received
     * record.
     */
    public synchronized void heard(KnownNode shown) {
        if (conflicting == null || shown.issuedMicros() > conflicting.issuedMicros()) {
            conflicting = shown;
        }
        poll();
    }

    /** Supersedes a record that arrived during the back-off, which no node would send again. Called once a second. */
    public synchronized void poll() {
        KnownNode shown = conflicting;
        KnownNode own = directory.self();
        long now = clock.nanos();
        if (shown == null || shown.issuedMicros() <= own.issuedMicros() || now - supersededNanos < pauseNanos) {
            return;
        }
        boolean again = now - supersededNanos < 4 * pauseNanos;
        pauseNanos = again ? PAUSE_NANOS.after(pauseNanos) : PAUSE_NANOS.first();
        supersededNanos = now;
        if (!shown.endpoint().equals(own.endpoint())) {
            reporter.happened(new NodeEvent(
                    NodeEvent.Kind.WARNING,
                    own.id().toString(),
                    "duplicate-id",
                    "a node with this node's key was at " + shown.endpoint()
                            + " after this one started; this node now advertises " + own.endpoint()));
        }
        renew(shown.issuedMicros());
        clock.evidence().sawLaterRecord();
    }
}
