package egoist.node.state;

import egoist.io.FileTrouble;
import egoist.node.files.DurableFiles;
import egoist.node.runtime.EventSink;
import egoist.node.runtime.WallClock;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import egoist.protocol.random.SplitMix64;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Makes sure that a node's timestamps keep increasing across restarts, even if the machine's clock was set back. Other
 * members would otherwise ignore the node's new signed messages as outdated. The file {@code life} in the data
 * directory holds an upper bound on all timestamps that the node has used, and each start sets the node's clock above
 * that bound. An idle node uses no timestamps, and does not write the file.
 *
 * <p>If the machine's clock was once far ahead, the bound must be lowered, because members refuse timestamps that lie
 * more than a day in the future. The node does not simply trust the machine's current clock, which may be wrong too. It
 * lowers the bound only if another member confirms the current time, or if no member has seen the timestamps that were
 * too high.
 *
 * <p>After the node has lowered the bound or lost its data directory, it may receive one of its own old messages with a
 * timestamp above its clock. The node then signs a newer message to replace the old one.
 */
public final class StoredTime {
    private static final long DAY_MICROS = TimeUnit.DAYS.toMicros(1);

    /**
     * The first margin is below the pause between a service's restarts, so that a crash loop does not raise the bound.
     */
    private static final long MIN_MARGIN_MICROS = TimeUnit.SECONDS.toMicros(4);

    private static final long MAX_MARGIN_MICROS = TimeUnit.MINUTES.toMicros(1);

    /** Any date since 2001 has at least 16 digits. Fewer indicate a truncated file. */
    private static final String WHOLE = "[0-9]{16,18}";

    private final Path file;

    /** The bound with which the previous run of this process ended, which the disk may have refused; -1 before that. */
    private long endedMicros = -1;

    /** The bound that was last given up, or 0. */
    private long abandonedMicros;

    /**
     * Whether members have refused an earlier run of this process, because they knew a later run. The node restarts for
     * that reason only once, or two copies of one node would restart for ever.
     */
    private boolean wasOutranked;

    StoredTime(Path dataDirectory) {
        this.file = dataDirectory.resolve("life");
    }

    /**
     * Begins a run, after the previous one has ended. A file that cannot be used is reported and does not prevent it.
     *
     * @param wallMillis the machine's clock
     * @param nanos a monotonic clock
     */
    public synchronized Run begin(LongSupplier wallMillis, LongSupplier nanos, EventSink reporter) {
        return new Run(endedMicros >= 0 ? endedMicros : read(reporter), wallMillis, nanos, reporter);
    }

    /** Returns the bound that is stored in a data directory, or the beginning of 1970. */
    public static Instant in(Path dataDirectory) {
        return Instant.ofEpochSecond(TimeUnit.MICROSECONDS.toSeconds(new StoredTime(dataDirectory).read(event -> {})));
    }

    private long read(EventSink reporter) {
        try {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
            if (text.matches(WHOLE)) {
                return Long.parseLong(text);
            }
            warn(reporter, "was damaged");
            return Files.getLastModifiedTime(file).to(TimeUnit.MICROSECONDS) + MAX_MARGIN_MICROS;
        } catch (NoSuchFileException e) {
            return 0;
        } catch (IOException e) {
            warn(reporter, "cannot be read (" + FileTrouble.reason(e) + ")");
            return 0;
        }
    }

    private static void warn(EventSink reporter, String what) {
        String text = "the file 'life' of the data directory " + what + " and is replaced";
        reporter.happened(new NodeEvent(NodeEvent.Kind.WARNING, "", "file", text));
    }

    /** Stores a bound, and returns the problem if that fails. */
    private List<NodeProblem> write(long micros) {
        try {
            String text = String.format(Locale.ROOT, "%016d", micros) + "\n";
            DurableFiles.write(file, text.getBytes(StandardCharsets.US_ASCII), DurableFiles.Readers.OWNER);
            return List.of();
        } catch (IOException e) {
            return List.of(DataDirectory.unwritable(file.resolveSibling(""), e));
        }
    }

    /** The clock of one run. One thread at a time may call {@link #poll} and {@link #end}. */
    public final class Run {
        private final long earlierMicros;
        private final long formerMicros = abandonedMicros;
        private final boolean restartsIfOutranked = !wasOutranked;
        private final LongSupplier wallMillis;
        private final EventSink reporter;
        private final WallClock clock;
        private long dueMicros;

        private Run(long earlierMicros, LongSupplier wallMillis, LongSupplier nanos, EventSink reporter) {
            this.earlierMicros = earlierMicros;
            this.wallMillis = wallMillis;
            this.reporter = reporter;
            // Runs that could not store their bound start from the same one. An arbitrary fraction of a second keeps
            // them from
            // signing the same timestamp.
            long start = Math.max(
                    wallMicros(), earlierMicros + 1 + Math.floorMod(SplitMix64.mix(nanos.getAsLong()), 1_000_000));
            boolean saved = save(start, MIN_MARGIN_MICROS);
            this.clock = new WallClock(wallMillis, start, nanos, saved && earlierMicros > 0);
        }

        public WallClock clock() {
            return clock;
        }

        private long wallMicros() {
            return TimeUnit.MILLISECONDS.toMicros(wallMillis.getAsLong());
        }

        private long usedMicros() {
            return Math.max(clock.micros(), clock.evidence().latestUsedMicros());
        }

        private boolean save(long used, long margin) {
            List<NodeProblem> problems = write(used + margin);
            if (!Thread.currentThread().isInterrupted()) { // a node that stops interrupts the write
                reporter.problems("life", problems);
            }
            dueMicros = problems.isEmpty() ? used + margin / 2 : 0;
            return problems.isEmpty();
        }

        /**
         * Raises the stored bound when the timestamps in use come near it, and reports problems. Called once a second,
         * so the first timestamp after an idle time exceeds the bound for that long.
         */
        public void poll() {
            if (clock.evidence().latestUsedMicros() >= dueMicros) {
                long age = clock.micros() - clock.startMicros();
                save(usedMicros(), Math.max(MIN_MARGIN_MICROS, Math.min(MAX_MARGIN_MICROS, 2 * age)));
            }
            reporter.problems("stored time", clock.micros() - wallMicros() > DAY_MICROS ? List.of(ahead()) : List.of());
        }

        private NodeProblem ahead() {
            return NodeProblem.warning(
                    NodeProblem.Cause.CLOCK,
                    clock.evidence().isTooFarAhead()
                            ? "members refuse this node until it has restarted, because its timestamps come from a clock that was ahead"
                            : "this node's time is more than a day ahead of the machine's clock: that clock is behind, or was ahead earlier");
        }

        /** Returns whether the machine's clock has jumped, or the machine has slept, before any member saw this run. */
        private boolean beganWithAnotherClock() {
            return !clock.evidence().hasMetMember() && Math.abs(clock.setMillis()) > TimeUnit.DAYS.toMillis(1);
        }

        /**
         * Returns why the node needs a new run. A running node cannot change its clock, on which all its timers depend.
         */
        public Optional<String> restartReason() {
            if (clock.evidence().isTooFarAhead()) {
                return Optional.of("members refuse timestamps from a clock that was ahead");
            }
            if (restartsIfOutranked && clock.evidence().isOutranked()) {
                return Optional.of(
                        "members know a later run of this node: a copy of it has started, or it was restored with a clock that is behind");
            }
            // The member that confirmed the machine's clock may have had the same wrong time.
            boolean loweredInError =
                    wallMicros() > formerMicros - MAX_MARGIN_MICROS && clock.micros() < formerMicros - DAY_MICROS / 2;
            return beganWithAnotherClock() || loweredInError
                    ? Optional.of("the machine's clock has changed since the start")
                    : Optional.empty();
        }

        /** Stores the bound for the next run, without a margin. The node must have stopped sending. */
        public void end() {
            synchronized (StoredTime.this) {
                wasOutranked |= clock.evidence().isOutranked();
                if (clock.evidence().isTooFarAhead()) {
                    abandonedMicros = usedMicros();
                    endedMicros = 0;
                } else {
                    boolean unseen = beganWithAnotherClock() && clock.micros() - wallMicros() > DAY_MICROS;
                    endedMicros = unseen ? earlierMicros : usedMicros();
                }
                if (Files.exists(file)) {
                    write(endedMicros); // if this fails, a higher bound stays
                }
            }
        }
    }
}
