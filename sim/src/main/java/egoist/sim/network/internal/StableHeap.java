package egoist.sim.network.internal;

import java.util.ArrayList;
import java.util.List;

/**
 * A binary min-heap that returns items with equal keys in the order of their insertion. Unlike the JDK's priority queue,
 * it can be saved in a checkpoint.
 */
public final class StableHeap<T> {
    private final List<Entry<T>> entries = new ArrayList<>();
    private long insertions;

    private record Entry<T>(double key, long number, T item) {
        boolean before(Entry<T> other) {
            return key < other.key || (key == other.key && number < other.number);
        }
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns the smallest key, or infinity if the heap is empty. */
    public double firstKey() {
        return entries.isEmpty() ? Double.POSITIVE_INFINITY : entries.get(0).key;
    }

    public void add(double key, T item) {
        Entry<T> added = new Entry<>(key, insertions++, item);
        int at = entries.size();
        entries.add(added);
        while (at > 0 && added.before(entries.get((at - 1) / 2))) {
            entries.set(at, entries.get((at - 1) / 2));
            at = (at - 1) / 2;
        }
        entries.set(at, added);
    }

    /** Removes and returns the item with the smallest key. The heap must not be empty. */
    public T remove() {
        T first = entries.get(0).item;
        Entry<T> moved = entries.remove(entries.size() - 1);
        int size = entries.size();
        int at = 0;
        for (int child = 1; child < size; child = 2 * at + 1) {
            if (child + 1 < size && entries.get(child + 1).before(entries.get(child))) {
                child++;
            }
            if (!entries.get(child).before(moved)) {
                break;
            }
            entries.set(at, entries.get(child));
            at = child;
        }
        if (size > 0) {
            entries.set(at, moved);
        }
        return first;
    }
}
