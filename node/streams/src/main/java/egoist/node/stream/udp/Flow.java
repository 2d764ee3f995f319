package egoist.node.stream.udp;

import egoist.node.view.CarriedFlows;
import java.util.concurrent.TimeUnit;

/**
 * One <em>flow</em>: the forwarded UDP traffic between one client address and one service. The client's node and the
 * service's node each keep an instance. It holds the flow's number, the time of the latest datagram, and the counts of
 * datagrams and bytes.
 *
 * @param <A> the type of this node's state for exchanging datagrams with the other node
 */
abstract class Flow<A extends Association> {
    final A association;
    final int service;
    /** The number that identifies the flow in its association. The entry chooses it. */
    final int id;

    final long beganNanos;
    final FlowContext.Counts counts = new FlowContext.Counts();
    long usedNanos;

    final long serialNumber;
    private final long sinceMillis;

    Flow(A association, int service, int id, long now) {
        this.association = association;
        this.service = service;
        this.id = id;
        this.beganNanos = now;
        this.usedNanos = now;
        this.serialNumber = association.network.serialNumber();
        this.sinceMillis = association.network.millis();
    }

    /** Records a datagram in this flow and in the node's totals. */
    void count(FlowContext.Counts totals, boolean toService, int bytes, long now) {
        usedNanos = now;
        counts.add(toService, bytes);
        totals.add(toService, bytes);
    }

    CarriedFlows.Flow snapshot(String role, String from, String to, long roundTripNanos, long directNanos) {
        return new CarriedFlows.Flow(
                serialNumber,
                role,
                from,
                to,
                service,
                association.route().relayIds(),
                association.selected() == null,
                sinceMillis,
                counts.snapshot(),
                micros(roundTripNanos),
                micros(directNanos),
                association instanceof EntryAssociation entry && entry.pinned != null);
    }

    private static long micros(long nanos) {
        return nanos < 0 ? -1 : TimeUnit.NANOSECONDS.toMicros(nanos);
    }
}
