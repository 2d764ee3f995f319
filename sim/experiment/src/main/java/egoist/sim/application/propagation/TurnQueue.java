package egoist.sim.application.propagation;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of the transmissions that a simulated peer has yet to send. Each transmission has a small integer
 * priority, called its turn. The lowest turn is served first, and transmissions with the same turn are served in order
 * of insertion. Adding and removing take constant time.
 */
final class TurnQueue {
    /** Higher turns count as this one. */
    private static final int LAST_TURN = Long.SIZE - 1;

    /** The items of each turn. */
    private long[][] items = {};
    /** The message of each item. */
    private @Nullable Flight[][] flights = {};
    /** For each turn, the index of its first item and the index after its last. */
    private int[] bounds = {};
    /** A bit for each turn that has items. */
    private long turns;

    boolean isEmpty() {
        return turns == 0;
    }

    /** Returns the turn of the next item, or more than any turn if the queue is empty. */
    int firstTurn() {
        return Long.numberOfTrailingZeros(turns);
    }

    void add(int wanted, Flight flight, long item) {
        int turn = Math.min(wanted, LAST_TURN);
        if (turn >= items.length) {
            items = Arrays.copyOf(items, turn + 1);
            flights = Arrays.copyOf(flights, turn + 1);
            bounds = Arrays.copyOf(bounds, 2 * items.length);
        }
        int first = bounds[2 * turn];
        int end = bounds[2 * turn + 1];
        if (items[turn] == null || end == items[turn].length) {
            items[turn] = end == 0 ? new long[8] : Arrays.copyOfRange(items[turn], first, 2 * end - first + 8);
            flights[turn] = end == 0
                    ? new @Nullable Flight[8]
                    : Arrays.copyOfRange(flights[turn], first, first + items[turn].length);
            bounds[2 * turn] = 0;
            end -= first;
        }
        items[turn][end] = item;
        flights[turn][end] = flight;
        bounds[2 * turn + 1] = end + 1;
        turns |= 1L << turn;
    }

    /** Returns the message of the next item. */
    Flight firstFlight() {
        return firstFlight(firstTurn());
    }

    private Flight firstFlight(int turn) {
        return Objects.requireNonNull(flights[turn][bounds[2 * turn]]);
    }

    long remove() {
        return remove(firstTurn());
    }

    private long remove(int turn) {
        int first = bounds[2 * turn]++;
        if (first + 1 == bounds[2 * turn + 1]) {
            turns &= ~(1L << turn);
            bounds[2 * turn] = 0;
            bounds[2 * turn + 1] = 0;
        }
        flights[turn][first] = null;
        return items[turn][first];
    }

    /** Removes items from the front of each turn for as long as their messages pass a test. */
    void removeWhile(Predicate<Flight> test) {
        for (int turn = 0; turn < items.length; turn++) {
            while ((turns & 1L << turn) != 0 && test.test(firstFlight(turn))) {
                remove(turn);
            }
        }
    }
}
