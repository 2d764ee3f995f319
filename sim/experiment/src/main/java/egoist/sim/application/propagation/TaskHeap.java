package egoist.sim.application.propagation;

import java.util.Arrays;

/**
 * A binary min-heap of scheduled events, each stored as two {@code long} values: its time and a code for the task to
 * run. All values are in one array, because cache misses dominate the running time when a large broadcast is simulated.
 */
final class TaskHeap {
    /** The pairs, from index 2. The children of the pair at i are at 2i and 2i + 2. */
    private long[] pairs = new long[4];

    private int last;

    /** Returns the earliest time, or {@link PropagationResult#NEVER} if the heap is empty. */
    long firstMicros() {
        return last == 0 ? PropagationResult.NEVER : pairs[2];
    }

    boolean isEmpty() {
        return last == 0;
    }

    int size() {
        return last / 2;
    }

    /** Returns the task that {@link #remove} would return. */
    long first() {
        return pairs[3];
    }

    void add(long micros, long task) {
        last += 2;
        if (last == pairs.length) {
            pairs = Arrays.copyOf(pairs, 2 * last);
        }
        siftUp(last, micros, task);
    }

    /** Removes and returns the lowest of the earliest tasks. */
    long remove() {
        long first = pairs[3];
        int at = 2;
        for (int child = 4; child < last; child = 2 * at) {
            child += child + 2 < last && isAfter(child, pairs[child + 2], pairs[child + 3]) ? 2 : 0;
            set(at, pairs[child], pairs[child + 1]);
            at = child;
        }
        siftUp(at, pairs[last], pairs[last + 1]);
        last -= 2;
        return first;
    }

    private void siftUp(int from, long micros, long task) {
        int at = from;
        for (int parent = at / 4 * 2; at > 2 && isAfter(parent, micros, task); parent = at / 4 * 2) {
            set(at, pairs[parent], pairs[parent + 1]);
            at = parent;
        }
        set(at, micros, task);
    }

    private boolean isAfter(int at, long micros, long task) {
        return pairs[at] == micros ? pairs[at + 1] > task : pairs[at] > micros;
    }

    private void set(int at, long micros, long task) {
        pairs[at] = micros;
        pairs[at + 1] = task;
    }
}
