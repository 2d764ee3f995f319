package egoist.node.transport.probe;

import egoist.node.transport.frame.ProbeRecord;
import egoist.protocol.message.Chirp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * Computes the arrival rate of the packet trains (bursts of UDP datagrams) that other nodes send to measure their
 * bandwidth to this node. The rate is then reported to the sender. Only the thread that reads the UDP socket may call
 * this class.
 */
public final class TrainReceiver {
    private static final int MIN_PACKETS = 8;

    private final ObjIntConsumer<Chirp> results;
    private final Consumer<String> rejected;
    /** The unfinished train of each sender, which sends one at a time. */
    private final Map<Integer, Arrivals> trains = new HashMap<>();

    private record Arrivals(long number, List<Long> nanos) {}

    /**
     * @param results receives what to report, and to which node
     * @param rejected receives the reason for each dropped packet
     */
    public TrainReceiver(ObjIntConsumer<Chirp> results, Consumer<String> rejected) {
        this.results = results;
        this.rejected = rejected;
    }

    /** Records a packet of a train. */
    public void arrived(int from, ProbeRecord packet, long atNanos) {
        long label = packet.t1();
        if (!Train.isLabel(label)) {
            rejected.accept("chirp-malformed");
            return;
        }
        long number = Train.numberOf(label);
        Arrivals train = trains.get(from);
        if (train == null || train.number != number) {
            train = new Arrivals(number, new ArrayList<>());
            trains.put(from, train);
        }
        Train.Part part = Train.Part.of(label);
        if (part == Train.Part.END) {
            trains.remove(from);
            results.accept(new Chirp(label, kbps(train.nanos)), from);
        } else if (part != Train.Part.HEAD && train.nanos.size() < Train.MAX_BODY) {
            train.nanos.add(atNanos);
        }
    }

    /** Returns the median rate of all runs of half the packets, which a few late readings do not change. */
    private static int kbps(List<Long> nanos) {
        if (nanos.size() < MIN_PACKETS) {
            return 0;
        }
        int half = nanos.size() / 2;
        long[] spans = new long[half];
        Arrays.setAll(spans, i -> nanos.get(i + half) - nanos.get(i));
        Arrays.sort(spans);
        return (int) Math.min(half * Train.KBPS_NANOS / Math.max(1, spans[half / 2]), Integer.MAX_VALUE);
    }
}
