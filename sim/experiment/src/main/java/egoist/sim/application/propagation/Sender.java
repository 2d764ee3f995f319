package egoist.sim.application.propagation;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of one simulated peer during a broadcast: its queued transmissions and its connections to other
 * peers. {@link PieceQueues} replaces the object when the peer goes offline, so a restarted peer begins with empty
 * queues.
 */
final class Sender {
    private static final Connection[] NO_CONNECTIONS = {};

    final int peer;
    final TurnQueue waiting = new TurnQueue();
    /** The deferred copies whose connections are free again. They are older than those that wait. */
    final TurnQueue resumed = new TurnQueue();

    /** Whether it is scheduled to look for a copy to start. */
    boolean starting;
    /** Without the model of sending, the time at which a serial uplink is idle. */
    double freeMicros;

    private int copies;
    /** A hash table with open addressing. Idle connections stay until it is full, because most are used again. */
    private @Nullable Connection[] connections = NO_CONNECTIONS;
    /** The receiver of each connection, which saves a cache miss for each slot that is passed. */
    private int[] receivers = {};

    private int used;

    Sender(int peer) {
        this.peer = peer;
    }

    boolean hasWaitingCopies() {
        return copies > 0;
    }

    /** Counts copies that begin to wait, or with a negative number, that cease to. */
    void countWaiting(Flight flight, int more) {
        copies += more;
        flight.pendingCopies += more;
        flight.launch.limits().count(more);
    }

    /** Returns the queue that has the next copy, if there is any. */
    TurnQueue next() {
        return resumed.firstTurn() <= waiting.firstTurn() ? resumed : waiting;
    }

    Connection connection(int to) {
        if (4 * used >= 3 * connections.length) {
            keepOnlyActiveConnections();
        }
        int slot = slot(to);
        Connection known = connections[slot];
        return known != null ? known : put(slot, new Connection(this, to));
    }

    private int slot(int to) {
        int slot = (to * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(connections.length - 1);
        while (connections[slot] != null && receivers[slot] != to) {
            slot = (slot + 1) & (connections.length - 1);
        }
        return slot;
    }

    private Connection put(int slot, Connection connection) {
        connections[slot] = connection;
        receivers[slot] = connection.to;
        used++;
        return connection;
    }

    private void keepOnlyActiveConnections() {
        List<Connection> active = Arrays.stream(connections)
                .filter(Objects::nonNull)
                .filter(connection -> !connection.isIdle())
                .toList();
        connections = new @Nullable Connection[Math.max(32, 4 * Integer.highestOneBit(active.size()))];
        receivers = new int[connections.length];
        used = 0;
        active.forEach(connection -> put(slot(connection.to), connection));
    }

    /**
     * Drops the copies whose messages pass a test. Copies in {@link #resumed} are kept, because their connections are
     * released only when they are taken from that queue.
     */
    void drop(Predicate<Flight> test) {
        Predicate<Flight> counted = flight -> {
            boolean dropped = test.test(flight);
            countWaiting(flight, dropped ? -1 : 0);
            return dropped;
        };
        waiting.removeWhile(counted);
        Arrays.stream(connections).filter(Objects::nonNull).forEach(connection -> connection.removeIf(counted));
    }
}
