package egoist.sim.engine;

import egoist.protocol.message.Message;
import egoist.sim.harness.Traffic;
import java.util.Arrays;
import java.util.Objects;

/**
 * Speeds up the flooding of link-state announcements, whose arrivals are most of the events in a large simulation. It
 * handles consecutive arrivals as a batch, in three short loops that let the CPU overlap cache misses:
 *
 * <ol>
 *   <li>Take the arrivals from the event queue.
 *   <li>List the copies that each receiver forwards to its neighbours. Skip each copy that is sure to reach its target
 *       as a duplicate.
 *   <li>Add an arrival event to the queue for each listed copy.
 * </ol>
 *
 * <p>An arrival can join a batch only if its receiver would do nothing but store and forward the announcement, and if
 * the delays to the receiver's neighbours are known in advance. To keep events in order, a batch ends at the first
 * event of another type. It also ends before the earliest time at which one of the forwarded copies could arrive.
 *
 * <p>The result is the same as that of calling {@link MessageDelivery#arrive} for each arrival, with one exception. The
 * message statistics count a skipped copy when it is sent, instead of when it would have arrived.
 */
final class FloodBatch {
    private static final int ANNOUNCEMENT = Message.Kind.ANNOUNCEMENT.ordinal();
    /** Maximum number of arrivals in a batch, not counting duplicates. */
    private static final int MAX_ARRIVALS = 256;

    private static final int ARRIVAL_SHIFT = Fanouts.TARGET_BITS + Integer.SIZE;

    private final EventQueue queue;
    private final TraceHash trace;
    private final Population population;
    private final InFlight inFlight;
    private final FastPathFlooding floods;
    private final Fanouts fanouts;
    private final ChurnSchedule schedule;
    private final Traffic traffic;

    /**
     * The events of this batch in which an announcement reaches a peer that does not have it yet, and the times of
     * those events.
     */
    private final long[] arrivals = new long[MAX_ARRIVALS];

    private final long[] arrivalMicros = new long[MAX_ARRIVALS];
    private int arrivalCount;
    /**
     * The forwarded copies of announcements that this batch will queue. Each packs a target and a delay as in
     * {@link Fanouts}, with the delay counted from the start of the flood. The bits above hold the index in
     * {@link #arrivals} of the arrival that caused the copy.
     */
    private long[] copies = new long[4 * MAX_ARRIVALS];

    private long endMicros;

    private long events;
    private long firsts;
    private long skipped;
    private long strays;

    FloodBatch(
            EventQueue queue,
            TraceHash trace,
            Population population,
            InFlight inFlight,
            FastPathFlooding floods,
            Fanouts fanouts,
            ChurnSchedule schedule,
            Traffic traffic) {
        this.queue = queue;
        this.trace = trace;
        this.population = population;
        this.inFlight = inFlight;
        this.floods = floods;
        this.fanouts = fanouts;
        this.schedule = schedule;
        this.traffic = traffic;
    }

    /**
     * Processes one batch.
     *
     * @param safeUntilMicros time before which no fault is active and the message counts are not read
     * @return whether the last event popped did not qualify, so that the caller must handle it
     */
    boolean take(long untilMicros, long safeUntilMicros) {
        endMicros = untilMicros;
        arrivalCount = 0;
        boolean left = arriveAll(safeUntilMicros);
        if (arrivalCount > 0) {
            queueCopies(collectCopies());
        }
        return left;
    }

    private boolean arriveAll(long safeUntilMicros) {
        while (arrivalCount < MAX_ARRIVALS && queue.pop(endMicros)) {
            if (!arrive(queue.payload(), safeUntilMicros)) {
                return true;
            }
        }
        return false;
    }

    private boolean arrive(long event, long safeUntilMicros) {
        int slot = Events.slot(event);
        int to = Events.lower(event);
        Flood flood = inFlight.flood(slot);
        if (flood == null || to == MessageDelivery.ROSTER) {
            return false;
        }
        if (!flood.seen(to)) {
            long[] fanout = fanouts.known(to);
            if (fanout == null || !predictable(flood, fanout, safeUntilMicros) || !floods.tryDefer(flood, to)) {
                return false;
            }
            flood.markSeen(to);
            arrivals[arrivalCount] = event;
            arrivalMicros[arrivalCount++] = queue.nowMicros();
            endMicros = Math.min(endMicros, queue.nowMicros() + fanout[Fanouts.SHORTEST]);
        }
        events++;
        inFlight.removeCopy(slot);
        return true;
    }

    /**
     * Returns whether the arrival time can be predicted now for every copy that a peer sends to the neighbours in the
     * given fanout (see {@link Fanouts}).
     */
    private boolean predictable(Flood flood, long[] fanout, long safeUntilMicros) {
        long last = queue.nowMicros() + fanout[Fanouts.LONGEST];
        return last < Math.min(safeUntilMicros, flood.startMicros + Flood.MAX_MICROS)
                && Fanouts.targetsStable(fanout, last, schedule);
    }

    private int collectCopies() {
        int count = 0;
        for (int arrival = 0; arrival < arrivalCount; arrival++) {
            count = forward(arrival, count);
        }
        firsts += arrivalCount;
        return count;
    }

    /**
     * Forwards the announcement of one arrival in the batch. Each forwarded copy that may be the first to reach its
     * target is appended to the {@code collected} copies found so far. Returns the new number of collected copies.
     */
    private int forward(int arrival, int collected) {
        long event = arrivals[arrival];
        long micros = arrivalMicros[arrival];
        int slot = Events.slot(event);
        Flood flood = Objects.requireNonNull(inFlight.flood(slot));
        long[] fanout = Objects.requireNonNull(fanouts.known(Events.lower(event)));
        int except = fanouts.except(Events.upper(event));
        trace.add(micros, Events.of(ANNOUNCEMENT, Events.value(event)));
        if (micros + fanout[Fanouts.LONGEST] > flood.lastMicros) {
            inFlight.keepUntil(slot, micros + Fanouts.longestMicros(fanout, except));
        }
        if (collected + fanout.length > copies.length) {
            copies = Arrays.copyOf(copies, 2 * (collected + fanout.length));
        }
        long base = (long) arrival << ARRIVAL_SHIFT | (micros - flood.startMicros) << Fanouts.TARGET_BITS;
        int sent = 0;
        int count = collected;
        for (int at = Fanouts.FIRST; at < fanout.length; at++) {
            long copy = base + fanout[at];
            int to = Fanouts.target(copy);
            int gets = -(to ^ except) >>> 31;
            sent += gets;
            copies[count] = copy;
            count += gets & ~((flood.firstStep[to] - (Fanouts.delayMicros(copy) >> Flood.STEP_BITS)) >> 31);
        }
        skipped += sent;
        traffic.addForwarded(ANNOUNCEMENT, inFlight.wireBits(slot), sent);
        return count;
    }

    private void queueCopies(int count) {
        for (int at = 0; at < count; at++) {
            long copy = copies[at];
            int to = Fanouts.target(copy);
            int age = Fanouts.delayMicros(copy);
            long cause = arrivals[(int) (copy >>> ARRIVAL_SHIFT)];
            int slot = Events.slot(cause);
            Flood flood = Objects.requireNonNull(inFlight.flood(slot));
            if (!population.present(to)) {
                strays++;
            } else if (flood.offer(to, age)) {
                skipped--;
                inFlight.addCopy(slot);
                queue.push(flood.startMicros + age, Events.arrival(slot, Events.lower(cause), to));
            }
        }
    }

    /** Returns the number of events processed by all batches. */
    long events() {
        return events;
    }

    /**
     * Returns the number of messages that all batches have handled, including the copies that were only counted
     * instead of queued.
     */
    long messages() {
        return events + skipped;
    }

    /** Returns how many of the {@link #messages} were duplicates. */
    long repeats() {
        return messages() - firsts - strays;
    }

    /** Returns how many of the {@link #messages} were addressed to an offline peer. */
    long strays() {
        return strays;
    }
}
