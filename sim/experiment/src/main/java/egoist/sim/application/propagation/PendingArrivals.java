package egoist.sim.application.propagation;

import egoist.sim.application.propagation.PieceQueues.Shipment;
import egoist.sim.network.transfer.SendingModel;
import egoist.sim.network.transfer.StableHeap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of the simulated transmissions that are on their way to a receiver, ordered by arrival time and then
 * by insertion. Only the transmissions that arrive within about the next millisecond are kept in a heap, because a heap
 * of all would not fit in the processor's caches. Later ones wait in unsorted buckets.
 */
final class PendingArrivals {
    private static final int PERIOD_MICROS = 1_024;

    private final StableHeap<Shipment> near = new StableHeap<>();
    private final Map<Long, Period> later = new HashMap<>();
    /** The keys of {@link #later}, by the start of their periods. */
    private final TaskHeap periods = new TaskHeap();

    private long nearPeriod;

    /**
     * The copies that arrive in one later period. Each takes three numbers: its arrival time, its packed value, and its
     * sender and rank.
     */
    private static final class Period {
        long[] numbers = new long[6];
        final List<Flight> flights = new ArrayList<>();
        int size;
    }

    void add(double micros, Flight flight, int from, long packed, int rank) {
        long period = SendingModel.whole(micros) / PERIOD_MICROS;
        if (period <= nearPeriod) {
            near.add(micros, new Shipment(flight, Transfer.unpack(from, packed, rank)));
            return;
        }
        Period list = later.computeIfAbsent(period, key -> new Period());
        if (list.size == 0) {
            periods.add(period * PERIOD_MICROS, period);
        } else if (list.size == list.numbers.length) {
            list.numbers = Arrays.copyOf(list.numbers, 2 * list.size);
        }
        list.numbers[list.size++] = Double.doubleToRawLongBits(micros);
        list.numbers[list.size++] = packed;
        list.flights.add(flight);
        list.numbers[list.size++] = (long) from << Integer.SIZE | rank;
    }

    /** Returns when {@link #poll} must be called next, or {@link PropagationResult#NEVER}. */
    long nextMicros() {
        return near.isEmpty() ? periods.firstMicros() : SendingModel.whole(near.firstKey());
    }

    /** Returns the copy that arrives at {@link #nextMicros}, or null if only a period begins then. */
    @Nullable
    Shipment poll() {
        if (!near.isEmpty()) {
            return near.remove();
        }
        nearPeriod = periods.remove();
        Period list = Objects.requireNonNull(later.remove(nearPeriod));
        for (int i = 0; i < list.size; i += 3) {
            long pair = list.numbers[i + 2];
            Transfer copy = Transfer.unpack((int) (pair >>> Integer.SIZE), list.numbers[i + 1], (int) pair);
            near.add(Double.longBitsToDouble(list.numbers[i]), new Shipment(list.flights.get(i / 3), copy));
        }
        return null;
    }
}
