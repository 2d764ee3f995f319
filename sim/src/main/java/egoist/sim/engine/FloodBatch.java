package egoist.sim.engine;

import egoist.protocol.message.Message;
import java.util.Arrays;
import java.util.Objects;

/**
 * Takes consecutive arrivals of announcements that need no peer and whose copies have a known fate. They are most events of a large
 * run. The outcome is that of {@link Post#arrive} for each, but that copies not queued are counted at once.
 *
 * <p>A batch goes in three loops: the arrivals happen, the copies that may be the first are collected without a branch, and these are
 * queued. So the processor goes on to the next arrival while it waits for the memory of this one. A batch ends before any other event
 * and before its first copy can arrive, which keeps the order of events.
 */
final class FloodBatch {
    private static final int ANNOUNCEMENT = Message.Kind.ANNOUNCEMENT.ordinal();
    /** A batch ends after so many first arrivals. */
    private static final int FULL = 256;

    private static final int ARRIVAL_SHIFT = Fanouts.TARGET_BITS + Integer.SIZE;

    private final EventQueue queue;
    private final TraceHash trace;
    private final Population population;
    private final InFlight inFlight;
    private final Floods floods;
    private final Fanouts fanouts;
    private final Stays stays;
    private final Traffic traffic;

    /** The first arrivals of this batch, and their times. */
    private final long[] arrivals = new long[FULL];

    private final long[] arrivalMicros = new long[FULL];
    private int arrivalCount;
    /** The copies collected: each is a link whose delay counts from the start of its flood, and above that its place in {@link #arrivals}. */
    private long[] copies = new long[4 * FULL];

    private long endMicros;

    private long events;
    private long firsts;
    private long spared;
    private long strays;

    FloodBatch(
            EventQueue queue,
            TraceHash trace,
            Population population,
            InFlight inFlight,
            Floods floods,
            Fanouts fanouts,
            Stays stays,
            Traffic traffic) {
        this.queue = queue;
        this.trace = trace;
        this.population = population;
        this.inFlight = inFlight;
        this.floods = floods;
        this.fanouts = fanouts;
        this.stays = stays;
        this.traffic = traffic;
    }

    /**
     * Takes one batch.
     *
     * @param calmMicros before this moment no fault is in force and nobody reads the counts
     * @return whether the event popped last is left to the caller
     */
    boolean take(long untilMicros, long calmMicros) {
        endMicros = untilMicros;
        arrivalCount = 0;
        boolean left = arriveAll(calmMicros);
        if (arrivalCount > 0) {
            queueCopies(collectCopies());
        }
        return left;
    }

    private boolean arriveAll(long calmMicros) {
        while (arrivalCount < FULL && queue.pop(endMicros)) {
            if (!arrive(queue.payload(), calmMicros)) {
                return true;
            }
        }
        return false;
    }

    private boolean arrive(long event, long calmMicros) {
        int slot = Events.slot(event);
        int to = Events.lower(event);
        Flood flood = inFlight.flood(slot);
        if (flood == null || to == Post.ROSTER) {
            return false;
        }
        if (!flood.seen(to)) {
            long[] fanout = fanouts.known(to);
            if (fanout == null || !foreseeable(flood, fanout, calmMicros) || !floods.notedLater(flood, to)) {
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

    /** Whether the fate of all copies of a fanout is known now. */
    private boolean foreseeable(Flood flood, long[] fanout, long calmMicros) {
        long last = queue.nowMicros() + fanout[Fanouts.LONGEST];
        return last < Math.min(calmMicros, flood.bornMicros + Flood.MOST_MICROS) && Fanouts.stay(fanout, last, stays);
    }

    private int collectCopies() {
        int count = 0;
        for (int arrival = 0; arrival < arrivalCount; arrival++) {
            count = sendOn(arrival, count);
        }
        firsts += arrivalCount;
        return count;
    }

    /** Adds the copies that may be the first to the {@code collected} ones, and returns how many there are then. */
    private int sendOn(int arrival, int collected) {
        long event = arrivals[arrival];
        long micros = arrivalMicros[arrival];
        int slot = Events.slot(event);
        Flood flood = Objects.requireNonNull(inFlight.flood(slot));
        long[] fanout = Objects.requireNonNull(fanouts.known(Events.lower(event)));
        int except = fanouts.except(Events.upper(event));
        trace.add(micros, Events.of(ANNOUNCEMENT, Events.value(event)));
        if (micros + fanout[Fanouts.LONGEST] > flood.lastMicros) {
            inFlight.outlast(slot, micros + Fanouts.longestMicros(fanout, except));
        }
        if (collected + fanout.length > copies.length) {
            copies = Arrays.copyOf(copies, 2 * (collected + fanout.length));
        }
        long base = (long) arrival << ARRIVAL_SHIFT | (micros - flood.bornMicros) << Fanouts.TARGET_BITS;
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
        spared += sent;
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
                spared--;
                inFlight.addCopy(slot);
                queue.push(flood.bornMicros + age, Events.arrival(slot, Events.lower(cause), to));
            }
        }
    }

    /** Events that all batches took. */
    long events() {
        return events;
    }

    /** These events, and the copies that were not queued. */
    long messages() {
        return events + spared;
    }

    /** Those of the {@link #messages} that are repeated copies. */
    long repeats() {
        return messages() - firsts - strays;
    }

    /** Those that arrive for an absent peer. */
    long strays() {
        return strays;
    }
}
