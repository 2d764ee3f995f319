package egoist.sim.application.propagation;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A simulated connection from one peer to another, which transmits one piece of a broadcast message at a time. While
 * the connection is busy, further pieces wait in a list that is sorted by priority and then by arrival. To signal the
 * end of a transmission, the simulation puts this object itself into its event queue.
 *
 * <p>There are many connections, and few pieces wait on each. One sorted list therefore needs much less memory than a
 * separate list for each priority.
 */
final class Connection implements PieceQueues.Event {
    private static final long[] NO_NUMBERS = {};
    private static final Flight[] NO_FLIGHTS = {};

    final Sender sender;
    final int to;
    boolean busy;

    /** For each deferred copy, its priority (turn) and its value from {@link Transfer#pack}. */
    private long[] numbers = NO_NUMBERS;

    private @Nullable Flight[] flights = NO_FLIGHTS;
    private int first;
    private int end;

    Connection(Sender sender, int to) {
        this.sender = sender;
        this.to = to;
    }

    boolean isIdle() {
        return !busy && first == end;
    }

    void defer(int turn, Flight flight, long packed) {
        if (end == flights.length) {
            int room = 2 * (end - first) + 4;
            flights = Arrays.copyOfRange(flights, first, first + room);
            numbers = Arrays.copyOfRange(numbers, 2 * first, 2 * (first + room));
            end -= first;
            first = 0;
        }
        int at = end;
        while (at > first && numbers[2 * at - 2] > turn) {
            at--;
        }
        System.arraycopy(flights, at, flights, at + 1, end - at);
        System.arraycopy(numbers, 2 * at, numbers, 2 * at + 2, 2 * (end - at));
        flights[at] = flight;
        numbers[2 * at] = turn;
        numbers[2 * at + 1] = packed;
        end++;
    }

    /** Lets the next deferred copy compete for the uplink. */
    void release() {
        busy = false;
        if (first < end) {
            sender.resumed.add(
                    (int) numbers[2 * first], Objects.requireNonNull(flights[first]), numbers[2 * first + 1]);
            flights[first++] = null;
        }
    }

    /** Removes the deferred copies whose messages pass a test. */
    void removeIf(Predicate<Flight> test) {
        int kept = first;
        for (int at = first; at < end; at++) {
            if (!test.test(Objects.requireNonNull(flights[at]))) {
                flights[kept] = flights[at];
                System.arraycopy(numbers, 2 * at, numbers, 2 * kept++, 2);
            }
        }
        Arrays.fill(flights, kept, end, null);
        end = kept;
    }
}
