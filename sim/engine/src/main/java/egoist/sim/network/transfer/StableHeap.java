package egoist.sim.network.transfer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue, implemented as a binary min-heap, that returns items with equal keys in the order in which they
 * were added. Unlike the JDK's {@code PriorityQueue}, it can be saved in the simulator's checkpoints. The heap itself
 * holds only keys and indices in primitive arrays, so reordering it never moves an object reference.
 */
public final class StableHeap<T> {
    private final List<@Nullable T> items = new ArrayList<>();
    private double[] keys = {};
    /** The number of each entry's insertion. */
    private long[] numbers = {};
    /** The index of each entry's item. The free slots follow after the entries. */
    private int[] slots = {};

    private int size;
    private long insertions;

    public boolean isEmpty() {
        return size == 0;
    }

    /** Returns the smallest key, or infinity if the heap is empty. */
    public double firstKey() {
        return size == 0 ? Double.POSITIVE_INFINITY : keys[0];
    }

    public void add(double key, T item) {
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, 2 * size + 8);
            numbers = Arrays.copyOf(numbers, keys.length);
            slots = Arrays.copyOf(slots, keys.length);
        }
        if (size == items.size()) {
            slots[size] = size;
            items.add(null);
        }
        int slot = slots[size];
        items.set(slot, item);
        int at = size++;
        for (; at > 0 && key < keys[(at - 1) / 2]; at = (at - 1) / 2) {
            move((at - 1) / 2, at);
        }
        keys[at] = key;
        numbers[at] = insertions++;
        slots[at] = slot;
    }

    /** Removes and returns the item with the smallest key. The heap must not be empty. */
    public T remove() {
        int freed = slots[0];
        int last = --size;
        int at = 0;
        for (int child = 1; child < size; child = 2 * at + 1) {
            if (child + 1 < size && before(child + 1, child)) {
                child++;
            }
            if (!before(child, last)) {
                break;
            }
            move(child, at);
            at = child;
        }
        move(last, at);
        slots[last] = freed;
        return Objects.requireNonNull(items.set(freed, null));
    }

    private boolean before(int one, int other) {
        return keys[one] < keys[other] || (keys[one] == keys[other] && numbers[one] < numbers[other]);
    }

    private void move(int from, int to) {
        keys[to] = keys[from];
        numbers[to] = numbers[from];
        slots[to] = slots[from];
    }
}
