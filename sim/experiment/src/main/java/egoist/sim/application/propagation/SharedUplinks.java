package egoist.sim.application.propagation;

import egoist.sim.engine.Carriage;
import egoist.sim.network.transfer.SendingModel;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Computes when transmissions finish if each peer's upload bandwidth is shared equally among its active connections.
 * The results are exactly those of the general {@link SendingModel}, but are computed much faster. This shortcut
 * requires constant delays, unlimited download bandwidth, no congestion windows, and at most one transmission at a time
 * on each connection.
 */
final class SharedUplinks {
    /** {@link Transfer#pack} has the same limit on peer ids. */
    private static final int PEER_BITS = 24;

    private final Uplink[] uplinks;
    private final PendingArrivals arrivals;
    /**
     * The times at which transmissions end. A heap key holds the bits of a double, which sort like its value. A task
     * holds a serial number followed by the peer, and is obsolete unless it is the peer's latest.
     */
    private final TaskHeap ends = new TaskHeap();

    private long serial;

    private static final class Uplink {
        /** The transmission time that a connection would have received if it had always been active. */
        double service;

        double serviceAtMicros;
        int active;
        long latestTask;
        /** The ends of the list of its transmissions, in the order in which they end. */
        @Nullable
        Transmission first;

        @Nullable
        Transmission last;

        /** Credits the active connections with their part of the time that has passed. */
        void serve(double micros) {
            if (micros > serviceAtMicros) {
                service += active == 0 ? 0 : (micros - serviceAtMicros) / active;
                serviceAtMicros = micros;
            }
        }

        /** Inserts a transmission. Among copies of one size, it is the last. */
        void insert(Transmission added) {
            Transmission before = last != null && last.endService <= added.endService ? last : null;
            Transmission after = before == null ? first : null;
            while (after != null && after.endService <= added.endService) {
                before = after;
                after = after.next;
            }
            added.next = after;
            if (before == null) {
                first = added;
            } else {
                before.next = added;
            }
            last = after == null ? added : last;
        }
    }

    /** A copy on an uplink, with what its arrival needs. */
    static final class Transmission {
        private final Connection connection;
        private final Flight flight;
        private final long packed;
        private final int rank;
        private final long delayMicros;
        /** The value of {@link Uplink#service} at which it ends. */
        private double endService;

        private @Nullable Transmission next;

        Transmission(Connection connection, Flight flight, long packed, int rank, long delayMicros) {
            this.connection = connection;
            this.flight = flight;
            this.packed = packed;
            this.rank = rank;
            this.delayMicros = delayMicros;
        }
    }

    SharedUplinks(int peers, PendingArrivals arrivals) {
        this.uplinks = new Uplink[peers];
        this.arrivals = arrivals;
        Arrays.setAll(uplinks, peer -> new Uplink());
    }

    /** @param micros the time that the copy would take if it had the uplink to itself */
    void add(long now, Transmission copy, double micros) {
        Uplink uplink = uplinks[copy.connection.sender.peer];
        uplink.serve((double) now);
        uplink.active++;
        copy.endService = uplink.service + micros;
        uplink.insert(copy);
        schedule(uplink);
    }

    private void schedule(Uplink uplink) {
        Transmission first = uplink.first;
        if (first != null) {
            double micros = uplink.serviceAtMicros + Math.max(0, first.endService - uplink.service) * uplink.active;
            uplink.latestTask = ++serial << PEER_BITS | first.connection.sender.peer;
            ends.add(Double.doubleToRawLongBits(micros), uplink.latestTask);
        }
    }

    /** Returns when {@link #poll} must be called next, or {@link PropagationResult#NEVER}. */
    long nextMicros() {
        return ends.isEmpty()
                ? PropagationResult.NEVER
                : SendingModel.whole(Double.longBitsToDouble(ends.firstMicros()));
    }

    /** Lets the next copy travel, and returns its connection, or null if nothing was due after all. */
    @Nullable
    Connection poll() {
        double micros = Double.longBitsToDouble(ends.firstMicros());
        long task = ends.remove();
        int peer = (int) task & ((1 << PEER_BITS) - 1);
        Uplink uplink = uplinks[peer];
        if (task != uplink.latestTask) {
            return null;
        }
        uplink.serve(micros);
        Transmission copy = Objects.requireNonNull(uplink.first);
        uplink.first = copy.next;
        uplink.last = copy.next == null ? null : uplink.last;
        uplink.active--;
        schedule(uplink);
        if (copy.delayMicros != Carriage.LOST) {
            arrivals.add(micros + copy.delayMicros, copy.flight, peer, copy.packed, copy.rank);
        }
        return copy.connection;
    }
}
