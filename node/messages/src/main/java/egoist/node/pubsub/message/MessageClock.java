package egoist.node.pubsub.message;

import egoist.node.wire.DurableWire.SavedClock;
import egoist.node.wire.DurableWire.SavedClock.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Determines the age of published messages, even if the node restarts or someone sets the machine's clock. A caller
 * saves a timestamp from {@link #millis}, in memory or on disk, and later passes it to {@link #age}. Thread-safe.
 *
 * <p>Ages are measured with a counter that follows the machine's uptime. The counter pauses while the machine is off,
 * so it gives a lower bound on a message's true age. The code calls this counter <em>certain time</em>.
 */
public final class MessageClock {
    /** A smaller difference between the readings of two clocks is noise. */
    private static final long MIN_STEP_MILLIS = 500;

    /** After a power cut, up to this much of the time for which a busy node ran is missing from certain time. */
    private static final long SAVE_MILLIS = 600_000;

    /** What is older than the remembered runs counts as stored when the first of them began. */
    private static final int MAX_RUNS = 64;

    private final long startMillis;
    private final long startNanos;
    private final long startUptimeMillis;
    private final LongSupplier wallClock;
    private final LongSupplier nanoClock;
    private final Boot boot;
    private final List<Run> runs = new ArrayList<>();

    /** All that is saved but the runs. */
    private final SavedClock.Builder state = SavedClock.newBuilder();

    private long sleptMillis;
    private boolean jumped;
    private boolean stamped;

    /** @param startMillis near the machine's clock, but later than the {@link #steadyMillis} of earlier runs */
    public MessageClock(long startMillis, LongSupplier wallClock, LongSupplier nanoClock, Boot boot) {
        this.startMillis = startMillis;
        this.startNanos = nanoClock.getAsLong();
        this.startUptimeMillis = boot.uptimeMillis().getAsLong();
        this.wallClock = wallClock;
        this.nanoClock = nanoClock;
        this.boot = boot;
        begin(startMillis, 0);
    }

    private void begin(long millis, long certainMillis) {
        runs.add(Run.newBuilder()
                .setStartMillis(millis)
                .setLeadMillis(millis - certainMillis)
                .build());
        state.setBootId(boot.id()).setBootMillis(certainMillis - startUptimeMillis);
        state.setWallOffsetMillis(wallMillis() - certainMillis - uptimeMillis());
    }

    /**
     * Continues the time of the earlier runs, and returns how far that moves this run's times.
     *
     * @param storedMillis the latest time in the store's rows
     */
    public synchronized long load(SavedClock saved, long storedMillis) {
        long byUptime = saved.getBootMillis() + startUptimeMillis;
        boolean sameBoot = !boot.id().isEmpty()
                && boot.id().equals(saved.getBootId())
                && byUptime > saved.getEndMillis() - MIN_STEP_MILLIS; // a snapshot of a machine takes its uptime back
        long certainMillis = sameBoot ? Math.max(byUptime, saved.getEndMillis()) : saved.getEndMillis();
        long latestMillis = storedMillis;
        runs.clear();
        for (Run run : saved.getRunsList()) {
            Run.Builder kept = run.toBuilder();
            if (!sameBoot && !run.hasWallOffsetMillis()) {
                kept.setWallOffsetMillis(saved.getWallOffsetMillis());
            }
            runs.add(kept.build());
            latestMillis = Math.max(latestMillis, certainMillis + run.getLeadMillis());
        }
        runs.subList(0, Math.max(0, runs.size() + 1 - MAX_RUNS)).clear();
        begin(Math.max(startMillis, latestMillis + 1), certainMillis);
        if (sameBoot) { // the next reading finds a step that came while the node was stopped
            state.setWallOffsetMillis(saved.getWallOffsetMillis())
                    .setStepsMillis(saved.getStepsMillis())
                    .setLastStepMillis(saved.getLastStepMillis());
        }
        return run().getStartMillis() - startMillis;
    }

    /** Returns whether {@link #save} is due. It never is on an idle node whose clock runs evenly. */
    public synchronized boolean isUnsaved() {
        return (certainMillis() - state.getEndMillis() >= SAVE_MILLIS && stamped) || jumped;
    }

    /** Returns what the next run must {@link #load}. */
    public synchronized SavedClock save() {
        state.setEndMillis(certainMillis());
        jumped = false;
        stamped = false;
        return state.clone().addAllRuns(runs).build();
    }

    private Run run() {
        return runs.get(runs.size() - 1);
    }

    private static long certainStart(Run run) {
        return run.getStartMillis() - run.getLeadMillis();
    }

    /** Returns how long this run has lasted. */
    public synchronized long uptimeMillis() {
        return steadyMillis() - startMillis + sleptMillis;
    }

    /**
     * Returns the certain time. A jump of the machine's clock counts as sleep as far as the uptime confirms it. The
     * rest of the jump is a step of the clock, or sleep that the system does not report.
     */
    private long certainMillis() {
        if (Math.abs(stepMillis()) >= MIN_STEP_MILLIS) {
            long passedMillis = boot.uptimeMillis().getAsLong() - startUptimeMillis;
            sleptMillis += Math.max(0, passedMillis - uptimeMillis());
            long step = stepMillis();
            state.setWallOffsetMillis(state.getWallOffsetMillis() + step);
            // Without the uptime, a step back may hide a sleep of any length.
            long hiddenMillis = countsSleep() ? step : Age.UNBOUNDED;
            if (hiddenMillis >= MIN_STEP_MILLIS) {
                state.setStepsMillis(Math.min(Age.UNBOUNDED, state.getStepsMillis() + hiddenMillis));
                state.setLastStepMillis(run().getStartMillis() + uptimeMillis());
            }
            jumped = true;
        }
        return certainStart(run()) + uptimeMillis();
    }

    private long stepMillis() {
        return wallMillis() - certainStart(run()) - uptimeMillis() - state.getWallOffsetMillis();
    }

    /**
     * Returns the present. It never goes back, not even between runs, and no step of the machine's clock moves it.
     *
     * <p>The value is certain time plus an offset. Each run of the node chooses its offset so that the values are close
     * to the wall clock, which keeps them comparable with the plain wall-clock times in older databases. The offsets of
     * earlier runs are saved, so that {@link #age} can subtract them.
     */
    public synchronized long millis() {
        return certainMillis() + run().getLeadMillis();
    }

    /** Returns {@link #millis} for a row of the store. */
    public synchronized long stamp() {
        stamped = true;
        return millis();
    }

    /** Returns a time that an earlier run has stored. One from a store without a saved clock may be ahead of this run's start. */
    public synchronized long earlier(long storedMillis) {
        return Math.min(storedMillis, run().getStartMillis() - 1);
    }

    /** Returns the age of a value of {@link #millis}. */
    public synchronized Age age(long millis) {
        long now = certainMillis();
        long end = now;
        for (int i = runs.size() - 1; i >= 0; i--) {
            Run run = runs.get(i);
            long then = millis - run.getLeadMillis();
            if (millis >= run.getStartMillis()) {
                long least = now - Math.min(then, end);
                return run.hasWallOffsetMillis()
                        ? ofEarlierBoot(least, then + run.getWallOffsetMillis())
                        : new Age(
                                least,
                                least,
                                least + (millis < state.getLastStepMillis() ? state.getStepsMillis() : 0));
            }
            end = certainStart(run);
        }
        return ofEarlierBoot(now - end, millis);
    }

    private Age ofEarlierBoot(long leastMillis, long wallMillisThen) {
        return new Age(leastMillis, Math.max(leastMillis, wallMillis() - wallMillisThen), Age.UNBOUNDED);
    }

    /** Returns the value of {@link #millis} below which all are certainly older than an age. */
    public synchronized long olderThan(long ageMillis) {
        long then = certainMillis() - ageMillis;
        for (int i = runs.size() - 1; i >= 0; i--) {
            if (certainStart(runs.get(i)) < then) {
                return then + runs.get(i).getLeadMillis();
            }
        }
        return Long.MIN_VALUE;
    }

    /** Returns whether sleep is certain time. Otherwise it looks like a step of the machine's clock. */
    public boolean countsSleep() {
        return !boot.id().isEmpty();
    }

    /**
     * Returns the machine's wall clock. Only the expiry of messages uses it, because delivering a command too late is
     * worse than dropping it.
     */
    public long wallMillis() {
        return wallClock.getAsLong();
    }

    public long steadyNanos() {
        return nanoClock.getAsLong();
    }

    /**
     * Returns a time that excludes sleep, for timers that wait for other nodes. Those cannot reach this node while it
     * sleeps.
     */
    public long steadyMillis() {
        return startMillis + Math.floorDiv(steadyNanos() - startNanos, 1_000_000);
    }

    /** Returns the number at which counters start, so that they are above those of all earlier runs. */
    public long firstNumber() {
        return TimeUnit.MILLISECONDS.toMicros(startMillis);
    }
}
