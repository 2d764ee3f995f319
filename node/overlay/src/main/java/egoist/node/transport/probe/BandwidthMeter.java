package egoist.node.transport.probe;

import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.PeerInput;
import egoist.node.transport.frame.Nonces;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import egoist.protocol.message.ChirpReport;
import egoist.protocol.metric.Metric;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Measures the available bandwidth to each member that answers pings, and passes the estimates to the overlay protocol.
 * It sends packet trains, which are short bursts of UDP datagrams whose arrival rate the receiver reports. One thread
 * sends all trains, so that they do not compete for the node's uplink.
 */
public final class BandwidthMeter implements AutoCloseable {
    private static final long POLL_MILLIS = 100;
    private static final long FIRST_WAIT_MILLIS = 20;
    private static final long MAX_WAIT_MILLIS = 3000;

    private final LinkContext context;
    private final ProbeSocket socket;
    private final SentRates sent;
    private final PeerInput delivery;
    private final boolean enabled;
    private final BandwidthTable table;
    private final NodeThreads.Standing sender;
    private volatile @Nullable Flight flight;
    private int packets;

    /** The train that awaits its report. */
    private record Flight(int to, Train train, BlockingQueue<Integer> arrivalKbps) {}

    public BandwidthMeter(LinkContext context, ProbeSocket socket, SentRates sent, PeerInput delivery) {
        this.context = context;
        this.socket = socket;
        this.sent = sent;
        this.delivery = delivery;
        this.enabled = context.settings().peer().config().metric().probe() == Metric.Probe.CHIRP;
        this.table = new BandwidthTable(context.clock()::nanos, new Nonces()::next);
        this.sender = context.threads().standing("bandwidth probes", this::measureNext);
        if (enabled) {
            sent.enable();
        }
    }

    public void start() {
        if (enabled) {
            sender.start();
        }
    }

    /** Called when a member has answered a ping by datagram. */
    public void answered(int member) {
        if (enabled) {
            table.answered(member);
            deliver(member);
        }
    }

    /** Gives the peer the estimate, if there is one. Every pong needs this, because lost pings clear a cost. */
    public void deliver(int member) {
        int kbps = table.kbps(member);
        if (kbps > 0) {
            delivery.message(member, new ChirpReport(ChirpReport.FROM_DRIVER, kbps, 0));
        }
    }

    /** Handles a member's report on a train. Only the first one counts. */
    public void reported(int member, ChirpReport report) {
        Flight awaited = flight;
        if (awaited != null && awaited.to == member) {
            awaited.train
                    .arrivalKbps(report.sentMicros(), report.estimateKbps())
                    .ifPresent(awaited.arrivalKbps::offer);
        }
    }

    /** Discards the measurements of a node, because its local id is being given to another node. */
    public void forget(int member) {
        table.forget(member);
    }

    private void measureNext() throws InterruptedException {
        BandwidthTable.Path path = table.next().orElse(null);
        if (path == null) {
            Thread.sleep(POLL_MILLIS);
            return;
        }
        KnownNode node = context.directory().record(path.member);
        BandwidthSearch search = table.search(path);
        search.ownTraffic(node == null ? 0 : sent.kbps(node.id()));
        packets = 0;
        while (node != null && !search.isDone()) {
            Integer kbps = send(path.member, node, new Train(context.clock().micros(), search.nextKbps()));
            if (kbps == null) {
                break;
            }
            search.arrived(kbps);
        }
        table.measured(path, search, packets).forEach(this::deliver);
    }

    /** Sends a train, and returns its arrival rate, or null if no report comes. */
    private @Nullable Integer send(int member, KnownNode node, Train train) throws InterruptedException {
        BlockingQueue<Integer> report = new ArrayBlockingQueue<>(1);
        flight = new Flight(member, train, report);
        long start = context.clock().nanos();
        for (int i = 0; i < train.packets(); i++) {
            LockSupport.parkNanos(start + train.dueNanos(i) - context.clock().nanos());
            sendPacket(node, train, i);
        }
        // The end packet is repeated, because the train may have filled a queue.
        Integer kbps = report.poll(FIRST_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        for (long wait = 2 * FIRST_WAIT_MILLIS; kbps == null && wait < MAX_WAIT_MILLIS; wait *= 2) {
            sendPacket(node, train, train.packets());
            kbps = report.poll(wait, TimeUnit.MILLISECONDS);
        }
        return kbps;
    }

    private void sendPacket(KnownNode node, Train train, int index) {
        socket.send(node, train.packet(context.directory().self().id(), index), Train.PACKET_BYTES, false);
        packets++;
    }

    @Override
    public void close() {
        sender.end();
    }
}
