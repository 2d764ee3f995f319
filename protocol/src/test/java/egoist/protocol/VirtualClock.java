package egoist.protocol;

import java.util.Comparator;
import java.util.PriorityQueue;

/** The clock and the queue of events of a test's virtual world. Events of the same time run in the order of their creation. */
public final class VirtualClock {
    private record Event(long micros, long number, Runnable action) {}

    private final PriorityQueue<Event> queue =
            new PriorityQueue<>(Comparator.comparingLong(Event::micros).thenComparingLong(Event::number));
    private long nowMicros;
    private long created;

    public VirtualClock(long startMicros) {
        this.nowMicros = startMicros;
    }

    public long now() {
        return nowMicros;
    }

    /** Returns the number of events that have been scheduled. */
    public long created() {
        return created;
    }

    public boolean isIdle() {
        return queue.isEmpty();
    }

    public void at(long micros, Runnable action) {
        queue.add(new Event(micros, created++, action));
    }

    public void after(long micros, Runnable action) {
        at(nowMicros + micros, action);
    }

    /** Lets time pass, and runs the events that become due. */
    public void run(long micros) {
        long end = nowMicros + micros;
        while (!queue.isEmpty() && queue.element().micros <= end) {
            Event event = queue.remove();
            nowMicros = event.micros;
            event.action.run();
        }
        nowMicros = end;
    }
}
