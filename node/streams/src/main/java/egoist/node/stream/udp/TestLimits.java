package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.tcp.StreamRefusal;
import egoist.node.view.NodeEvent;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node accepts the traffic of a throughput test that another member runs with
 * {@code egoist node test}. The setting {@code allow-tests} must permit tests by that member, and only one member may
 * test at a time. The node accepts test traffic for a total of 600 seconds per hour.
 */
final class TestLimits {
    /** The seconds of load that can be saved up. It takes an hour to save them. */
    static final int MAX_SECONDS = 600;

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);
    private static final long COST_NANOS = HOUR / MAX_SECONDS;
    /** How long a member keeps its turn without load. A test pauses while it connects and measures loss. */
    private static final long TURN_NANOS = 15 * SECOND;

    private final FlowNetwork network;
    private @Nullable GlobalId tester;
    /** The start of the latest second of load. */
    private long admittedNanos;
    /** The time at which all seconds of load will have been saved up again. */
    private long repaidNanos;

    TestLimits(FlowNetwork network) {
        this.network = network;
        this.repaidNanos = network.nanos();
    }

    /** Returns the reason for refusing a member's load, or null if the load is admitted. */
    @Nullable
    StreamRefusal admit(GlobalId entry, long now) {
        boolean running = tester != null && now - admittedNanos < TURN_NANOS;
        if (entry.equals(tester) && now - admittedNanos < SECOND) {
            return null;
        }
        if (!network.allowsTests(entry)) {
            return new StreamRefusal(StreamRefusal.Reason.NOT_EXPOSED, "");
        }
        if (running && !entry.equals(tester)) {
            return new StreamRefusal(StreamRefusal.Reason.BUSY, "another member is testing it; try again in a minute");
        }
        long debt = Math.max(0, repaidNanos - now) + COST_NANOS;
        if (debt > HOUR) {
            return new StreamRefusal(
                    StreamRefusal.Reason.BUSY, "it answers tests for " + MAX_SECONDS + " s an hour; try again later");
        }
        if (!running) {
            network.report(new NodeEvent(
                    NodeEvent.Kind.WAY, entry.toString(), "tested", "the member tests its routes to this node"));
        }
        tester = entry;
        admittedNanos = now;
        repaidNanos = now + debt;
        return null;
    }
}
