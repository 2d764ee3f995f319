package egoist.node.transport.probe;

import static org.junit.jupiter.api.Assertions.fail;

import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.ProbeRecord;
import egoist.protocol.message.Chirp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;

/** A line in virtual time: a queue in front of a token bucket, with loss and other traffic, and a receiver behind it. */
final class ModelLine {
    /** With the headers of UDP, IP and Ethernet. */
    static final int WIRE_BYTES = Train.PACKET_BYTES + 42;

    private static final GlobalId SENDER = new GlobalId(1, 2);
    private static final long SEND_NANOS = 10_000;

    int bucketBytes = 32_000;
    int queuePackets = 1000;
    double loss;
    double otherShare;
    /** For how long the receiver's thread stalls in every 30 ms. */
    long stallNanos;

    private final double packetNanos;
    private final SplittableRandom random;
    private final Deque<Long> departures = new ArrayDeque<>();
    private final List<Chirp> reports = new ArrayList<>();
    private final TrainReceiver receiver = new TrainReceiver((chirp, to) -> reports.add(chirp), why -> fail(why));

    /** When the bucket is full again. */
    private double fullNanos;

    private long otherNanos;
    private long now;

    ModelLine(int kbps, long seed) {
        this.packetNanos = WIRE_BYTES * 8e6 / kbps;
        this.random = new SplittableRandom(seed);
    }

    /** Runs a search to its end, and returns the number of packets sent. */
    int run(BandwidthSearch search) {
        int packets = 0;
        while (!search.isDone()) {
            now = Math.max(now, (long) fullNanos) + random.nextLong(1, 50_000_000);
            Train train = new Train(now, search.nextKbps());
            long start = now;
            int index = 0;
            for (; index < train.packets(); index++) {
                now = Math.max(now + SEND_NANOS, start + train.dueNanos(index) + random.nextLong(100_000));
                send(train.packet(SENDER, index));
            }
            for (; result(train) < 0; index++) {
                now += 20_000_000;
                send(train.packet(SENDER, index));
            }
            search.arrived(result(train));
            reports.clear();
            packets += index;
        }
        return packets;
    }

    private int result(Train train) {
        return reports.stream()
                .flatMapToInt(report -> train.arrivalKbps(report.sentMicros(), report.estimateKbps()).stream())
                .findFirst()
                .orElse(-1);
    }

    private void send(ProbeRecord packet) {
        while (otherShare > 0 && otherNanos < now) {
            enqueue(otherNanos);
            otherNanos += (long) (random.nextDouble(2) * packetNanos / otherShare);
        }
        long arrival = enqueue(now);
        if (arrival < 0 || random.nextDouble() < loss) {
            return;
        }
        long read = arrival + Math.max(0, stallNanos - arrival % 30_000_000);
        receiver.arrived(1, packet, read);
    }

    /** Returns when a packet leaves the queue, or -1 if that is full. */
    private long enqueue(long nanos) {
        while (!departures.isEmpty() && departures.peekFirst() <= nanos) {
            departures.removeFirst();
        }
        if (departures.size() >= queuePackets) {
            return -1;
        }
        fullNanos = Math.max(fullNanos, (double) nanos) + packetNanos;
        departures.addLast(Math.max(nanos, (long) (fullNanos - packetNanos * bucketBytes / WIRE_BYTES)));
        return departures.peekLast();
    }
}
