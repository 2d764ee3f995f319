package egoist.sim.engine;

import java.util.Arrays;

/**
 * The priority queue that holds the pending events of the discrete-event simulator. An event consists of a time in
 * integer microseconds and a payload of {@value #PAYLOAD_BITS} bits, which the caller interprets. Events are ordered by
 * time. Within one microsecond, events that were added as urgent come first, and the order is otherwise that of
 * insertion.
 *
 * <p>The queue is a hierarchical timing wheel. It divides each microsecond into two <em>steps</em>: one for urgent
 * events, then one for all others. The wheel has three levels:
 *
 * <ul>
 *   <li>Each <em>near</em> bucket spans 1,024 steps. It stores one long per event, with the event's step and payload. A
 *       bucket is radix-sorted when it becomes the current (<em>open</em>) bucket.
 *   <li>Each <em>far</em> bucket spans about a second, and stores two longs per event. Together, the far buckets reach
 *       between 36 and 72 minutes into the future.
 *   <li>One <em>distant</em> list holds all later events.
 * </ul>
 *
 * <p>Events move to the next finer level as their time approaches. The buckets and the distant list all keep their
 * events in insertion order. A bucket receives its events from the coarser level before any new event is added to it
 * directly. Events with equal times therefore stay in insertion order without a sequence number.
 *
 * <p>A push or pop takes a few nanoseconds regardless of the number of pending events, and allocates nothing once the
 * arrays have grown.
 */
public final class EventQueue {
    /** Size of a payload, in bits. */
    static final int PAYLOAD_BITS = 54;

    private static final long PAYLOAD_MASK = (1L << PAYLOAD_BITS) - 1;
    private static final int BUCKET_BITS = 10;
    /**
     * Log2 of the number of near buckets in a <em>group</em> (the span of one far bucket), and of the number of far
     * buckets in an <em>epoch</em>. The near ring covers two groups and the far ring two epochs.
     */
    private static final int GROUP_BITS = 11;

    private static final int GROUP_SHIFT = BUCKET_BITS + GROUP_BITS;
    /** Largest bucket for which insertion sort is faster than radix sort. */
    private static final int INSERTION_SORT = 8;
    /**
     * Bits per digit of the radix sort that orders a bucket's events. Two passes with small digits are faster than one
     * with a large digit, because a bucket usually has far fewer events than possible times.
     */
    private static final int DIGIT_BITS = BUCKET_BITS / 2;

    private static final int DIGITS = 1 << DIGIT_BITS;

    private final BucketRing near = new BucketRing();
    private final BucketRing far = new BucketRing();
    private long[] distant = new long[64];
    private int distantEnd;

    /**
     * The number of the current group, which is the span of time that one far bucket covers. The ring of near buckets
     * covers this group and the next.
     */
    private long group;

    /**
     * Number of the open bucket, from which events are currently popped. Its remaining events are in {@code open},
     * sorted, from {@code position} to {@code openEnd}.
     */
    private long openBucket;

    private long openStep;
    private long[] open = new long[64];
    private int position;
    private int openEnd;
    private final int[] counts = new int[2 * DIGITS];
    private long[] halfSorted = new long[64];

    private long now;
    private long payload;
    private long size;

    /**
     * Adds an event.
     *
     * @throws IllegalArgumentException if {@code micros} is before {@link #nowMicros()} or the payload does not fit
     */
    public void push(long micros, long payload) {
        check(micros, payload);
        add(2 * micros + 1, payload);
    }

    /**
     * Adds an urgent event, which precedes all normal events of the same microsecond. If a normal event of that
     * microsecond has already been popped, the new event is ordered like a normal one.
     *
     * @throws IllegalArgumentException if {@code micros} is before {@link #nowMicros()} or the payload does not fit
     */
    void pushUrgent(long micros, long payload) {
        check(micros, payload);
        add(Math.max(2 * micros, now), payload);
    }

    private void check(long micros, long payload) {
        if (micros < nowMicros() || (payload & ~PAYLOAD_MASK) != 0) {
            throw new IllegalArgumentException("cannot queue an event at " + micros + " us with payload " + payload
                    + "; the current time is " + nowMicros() + " us");
        }
    }

    private void add(long step, long payload) {
        size++;
        long bucket = step >> BUCKET_BITS;
        if (bucket == openBucket) {
            insert(step << PAYLOAD_BITS | payload);
        } else if ((bucket >> GROUP_BITS) - group <= 1) {
            near.append(bucket, step << PAYLOAD_BITS | payload);
        } else {
            pushFar(step, payload);
        }
    }

    /**
     * Removes the first event if it is due before {@code untilMicros}. Its time and payload are then available from
     * {@link #nowMicros()} and {@link #payload()}. If the first event is due later, the clock advances to
     * {@code untilMicros}. If the queue is empty, nothing changes.
     *
     * @return whether an event was removed
     */
    public boolean pop(long untilMicros) {
        long until = untilMicros > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : 2 * untilMicros;
        if (position == openEnd && !openNext(until)) {
            if (size > 0) {
                now = Math.max(now, until);
            }
            return false;
        }
        long event = open[position];
        long step = openStep + (event >>> PAYLOAD_BITS);
        if (step >= until) {
            now = Math.max(now, until);
            return false;
        }
        position++;
        size--;
        now = step;
        payload = event & PAYLOAD_MASK;
        return true;
    }

    /**
     * Returns the current time: that of the last event popped, or the limit to which {@link #pop} advanced the clock.
     */
    public long nowMicros() {
        return now >> 1;
    }

    /** Returns the payload of the last event popped. */
    public long payload() {
        return payload;
    }

    /** Returns the number of events at the head of the queue that are already in order, and that {@link #peek} can read. */
    int sorted() {
        return openEnd - position;
    }

    /** Returns the payload of the event that follows {@code skipped} others, without removing it. */
    long peek(int skipped) {
        return open[position + skipped] & PAYLOAD_MASK;
    }

    /** Returns the number of pending events. */
    long size() {
        return size;
    }

    /** Returns the memory used by the queue's arrays, in bytes. */
    long bytes() {
        return near.bytes()
                + far.bytes()
                + 8L * (distant.length + open.length + halfSorted.length)
                + 4L * counts.length;
    }

    private void pushFar(long step, long payload) {
        long farBucket = step >> GROUP_SHIFT;
        if ((farBucket >> GROUP_BITS) - (group >> GROUP_BITS) <= 1) {
            far.append(farBucket, step);
            far.append(farBucket, payload);
            return;
        }
        if (distantEnd == distant.length) {
            distant = Arrays.copyOf(distant, distantEnd * 2);
        }
        distant[distantEnd++] = step;
        distant[distantEnd++] = payload;
    }

    /**
     * Inserts an event into the open (current) bucket, after all events with the same or an earlier time. To make
     * room, it shifts the events before or after that position, whichever are fewer.
     */
    private void insert(long event) {
        long step = event >>> PAYLOAD_BITS;
        int low = position;
        int high = openEnd;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (open[middle] >>> PAYLOAD_BITS <= step) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (position > 0 && low - position <= openEnd - low) {
            System.arraycopy(open, position, open, position - 1, low - position);
            position--;
            open[low - 1] = event;
            return;
        }
        if (openEnd == open.length) {
            open = Arrays.copyOf(open, openEnd * 2);
        }
        System.arraycopy(open, low, open, low + 1, openEnd - low);
        openEnd++;
        open[low] = event;
    }

    /**
     * Makes the next non-empty bucket the current one, from which events are popped, if it starts before {@code until}
     * (in half-microsecond steps). Call it only when the current bucket has no events left.
     */
    private boolean openNext(long until) {
        if (size == 0) {
            return false;
        }
        long from = Math.max(openBucket + 1, group << GROUP_BITS);
        long bucket = near.next(from, (group + 2) << GROUP_BITS);
        if (bucket < 0) {
            long next = nextGroup();
            if (next << GROUP_SHIFT >= until) {
                return false;
            }
            enterGroup(next);
            bucket = near.next(next << GROUP_BITS, (next + 1) << GROUP_BITS);
        }
        if (bucket << BUCKET_BITS >= until) {
            return false;
        }
        if (bucket >> GROUP_BITS != group) {
            enterGroup(bucket >> GROUP_BITS);
        }
        openBucket = bucket;
        openStep = bucket << BUCKET_BITS;
        sort(near.drain(bucket));
        return true;
    }

    /**
     * Returns the first group (the time span of one far bucket) that has events in the far ring or the distant list.
     * Call it only if the near ring is empty and the queue still has events.
     */
    private long nextGroup() {
        long found = far.next(group + 2, ((group >> GROUP_BITS) + 2) << GROUP_BITS);
        if (found >= 0) {
            return found;
        }
        long first = Long.MAX_VALUE;
        for (int i = 0; i < distantEnd; i += 2) {
            first = Math.min(first, distant[i]);
        }
        return first >> GROUP_SHIFT;
    }

    /**
     * Makes {@code next} the current group (the time span of one far bucket). Events that are now close enough move
     * from the distant list to the far ring, and from the far ring to the near ring.
     */
    private void enterGroup(long next) {
        near.trim();
        long firstToCascade = Math.max(group + 2, next);
        boolean newEpoch = next >> GROUP_BITS != group >> GROUP_BITS;
        group = next;
        if (newEpoch) {
            cascadeDistant();
        }
        for (long farBucket = firstToCascade; farBucket <= next + 1; farBucket++) {
            int longs = far.drain(farBucket);
            long[] events = far.drained();
            for (int i = 0; i < longs; i += 2) {
                near.append(events[i] >> BUCKET_BITS, events[i] << PAYLOAD_BITS | events[i + 1]);
            }
        }
    }

    private void cascadeDistant() {
        long epoch = group >> GROUP_BITS;
        int kept = 0;
        for (int i = 0; i < distantEnd; i += 2) {
            long farBucket = distant[i] >> GROUP_SHIFT;
            if ((farBucket >> GROUP_BITS) - epoch <= 1) {
                far.append(farBucket, distant[i]);
                far.append(farBucket, distant[i + 1]);
            } else {
                distant[kept++] = distant[i];
                distant[kept++] = distant[i + 1];
            }
        }
        distantEnd = kept;
    }

    /**
     * Copies the {@code count} events that were just removed from the ring of buckets into the current bucket, sorted
     * by time. Events with equal times keep their order.
     */
    private void sort(int count) {
        long[] events = near.drained();
        if (open.length < count) {
            open = new long[Math.max(count, open.length * 2)];
        }
        position = 0;
        openEnd = count;
        if (count <= INSERTION_SORT) {
            for (int i = 0; i < count; i++) {
                long event = events[i];
                int at = i;
                while (at > 0 && open[at - 1] >>> PAYLOAD_BITS > event >>> PAYLOAD_BITS) {
                    open[at] = open[at - 1];
                    at--;
                }
                open[at] = event;
            }
            return;
        }
        if (halfSorted.length < count) {
            halfSorted = new long[open.length];
        }
        countDigits(events, count);
        for (int i = 0; i < count; i++) {
            halfSorted[counts[lowDigit(events[i])]++] = events[i];
        }
        for (int i = 0; i < count; i++) {
            open[counts[DIGITS + highDigit(halfSorted[i])]++] = halfSorted[i];
        }
    }

    private static int lowDigit(long event) {
        return (int) (event >>> PAYLOAD_BITS) & (DIGITS - 1);
    }

    private static int highDigit(long event) {
        return (int) (event >>> (PAYLOAD_BITS + DIGIT_BITS));
    }

    /**
     * Computes the start offsets of the radix sort: first for each low digit, then for each high digit.
     */
    private void countDigits(long[] events, int count) {
        Arrays.fill(counts, 0);
        for (int i = 0; i < count; i++) {
            counts[lowDigit(events[i])]++;
            counts[DIGITS + highDigit(events[i])]++;
        }
        for (int digit = 0, low = 0, high = 0; digit < DIGITS; digit++) {
            low += counts[digit];
            counts[digit] = low - counts[digit];
            high += counts[DIGITS + digit];
            counts[DIGITS + digit] = high - counts[DIGITS + digit];
        }
    }
}
