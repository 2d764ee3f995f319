package egoist.node.pubsub.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Queues all reads and writes of a node's message {@link Database} and runs them on one thread, so that callers never
 * hold their own locks during disk access. All waiting writes are committed in one transaction with one fsync. The
 * database file is not created until the first write. Thread-safe.
 */
public final class Store {
    /** How long a single request, such as that of a command, waits for the disk. */
    public static final Duration REQUEST_WAIT = Duration.ofSeconds(10);

    /** Bounds the memory while the disk fails. */
    private static final int MAX_REPEATED = 100_000;

    /** The free room on the disk is looked up after this many commits. */
    private static final int RESERVE_COMMITS = 64;

    private static final String OWNER = "owner";

    public final OutdatedRows outdated;

    private final Path directory;
    private final Path file;
    private final ByteString owner;
    private final boolean enabled;
    private final Host host;

    /** Held while the database is in use. */
    private final Object running = new Object();

    @GuardedBy("this")
    private List<Write> writes = new ArrayList<>();

    @GuardedBy("this")
    private List<Runnable> reads = new ArrayList<>();

    @GuardedBy("this")
    private boolean closed;

    // Guarded by running.
    private @Nullable Database database;
    private List<Write> repeated = List.of();

    private long commits;

    private Work founding = unused -> {};

    /** The latest failure that no repetition repairs. It stays the store's problem for the rest of the run. */
    private String lastingProblem = "";

    /** Why the file of an earlier run has not been read. Nothing is written until it has. */
    private volatile @Nullable StoreFailure unreadable;

    /** The failure of the disk that has not ended yet. */
    private volatile @Nullable StoreFailure failing;

    private volatile boolean exists;

    /** Whether this run has committed a transaction. */
    private volatile boolean claimed;

    private volatile boolean abandonedLog;

    /** The node around a store. */
    public interface Host {
        /** Arranges a call of {@link #runPending} on another thread. */
        void wake();

        /** Sets the store's current problem; an empty text for none. */
        void problem(String text);

        /** Reports something that has happened once. */
        void notice(String text);

        /** Returns whether a commit waits for the disk. */
        default boolean syncs() {
            return true;
        }

        /** Runs before the commit of a transaction that has changed a row. */
        default void changed() {}

        /** Runs before each commit. Tests fail here. */
        default void beforeCommit() throws IOException {}

        /** Runs before each write of the {@link OutdatedRows}. Tests fail here. */
        default void beforeMarking() throws IOException {}
    }

    /** A part of a transaction. */
    public interface Work {
        void run(Database database) throws SQLException, IOException;
    }

    /**
     * Receives the result of some work: null on success, or else the failure. It runs on the store's thread and must
     * not block.
     */
    public interface Outcome extends Consumer<@Nullable IOException> {}

    /**
     * Without an outcome, a write is repeated until it succeeds.
     *
     * @param saved runs when such a write has succeeded
     */
    private record Write(
            Work work, @Nullable Outcome outcome, @Nullable Runnable saved) {}

    /** @param owner names the node's identity and its overlay */
    public Store(Path directory, boolean enabled, String owner, Host host) {
        this.file = directory.resolve(Database.NAME);
        this.owner = ByteString.copyFromUtf8(owner);
        this.directory = directory;
        this.enabled = enabled;
        this.host = host;
        this.outdated = new OutdatedRows(new OutdatedFile(file), host, enabled, () -> hasFile() && isFailing());
    }

    private boolean hasFile() {
        return exists || unreadable != null;
    }

    public boolean isEnabled() {
        return enabled;
    }

    public boolean isUnreadable() {
        return unreadable != null;
    }

    public boolean isFailing() {
        return failing != null || unreadable != null;
    }

    public boolean isDiskFull() {
        StoreFailure cause = failing;
        return cause != null && cause.isDiskFull();
    }

    /** Returns whether this run has read or written the file. */
    public boolean exists() {
        return exists;
    }

    /** Returns whether the next run will know of this one, or will find no file. */
    public boolean recordsRun() {
        return unreadable == null && (claimed || !exists);
    }

    /** Returns whether this run has set aside a file with durable messages, which members may not have fetched. */
    public boolean hasAbandonedLog() {
        return abandonedLog;
    }

    /** Returns why {@link #load} must be tried again, or an empty text. */
    public String awaited() {
        StoreFailure cause = unreadable;
        return cause != null && cause.passing ? String.valueOf(cause.getMessage()) : "";
    }

    /** Sets what this run's first transaction begins with. */
    public void beginWith(Work work) {
        synchronized (running) {
            founding = work;
        }
    }

    /**
     * Reads what an earlier run has stored, if anything, on the calling thread.
     *
     * @param restoring takes the contents
     * @param then runs when the store counts as readable, before the first write
     */
    public void load(Consumer<Contents> restoring, Runnable then) {
        synchronized (running) {
            boolean present = Files.isSymbolicLink(file)
                    || (Files.isRegularFile(file) && file.toFile().length() > 0);
            if (!enabled || (unreadable == null && !present)) {
                outdated.endLoading();
                return;
            }
            List<Contents> found = new ArrayList<>();
            StoreFailure failure = execute(open -> {
                Contents contents = new Contents(open);
                ByteString earlier = contents.facts.getOrDefault(OWNER, owner); // version 2 names none
                if (earlier.equals(owner)) {
                    outdated.beginLoading();
                    found.add(contents);
                } else {
                    setAside(open, earlier.toStringUtf8());
                    abandonedLog = contents.tail > 0;
                }
            });
            if (failure == null) {
                found.forEach(restoring);
                outdated.endLoading();
            }
            unreadable = failure;
            host.problem(failure == null ? "" : String.valueOf(failure.getMessage()));
            if (failure == null) {
                exists = !found.isEmpty();
                then.run();
            }
            if (exists) { // the store must know of this run before a member can
                insist(unused -> {});
                runPending();
            }
        }
    }

    /** Closing copies the log into the file, so that a crash between the two moves separates nothing. */
    private void setAside(Database open, String earlier) throws IOException {
        open.close();
        database = null;
        Path aside = directory.resolve("messages-earlier.db");
        for (int number = 2; Files.exists(aside, LinkOption.NOFOLLOW_LINKS); number++) {
            aside = directory.resolve("messages-earlier-" + number + ".db");
        }
        if (Files.exists(Path.of(file + "-wal"))) {
            Files.move(Path.of(file + "-wal"), Path.of(aside + "-wal"));
        }
        Files.move(file, aside);
        host.notice(Database.NAME + " belongs to " + earlier + ", but this node is " + owner.toStringUtf8()
                + "; it starts a new store, and the old one is now " + aside);
    }

    /** Queues a write. Outcomes come in the order of the calls, after the sync. */
    public void write(Work work, Outcome outcome) {
        if (!add(new Write(work, outcome, null))) {
            outcome.accept(new IOException(enabled ? "the node has stopped" : "messages.store is false"));
        }
    }

    /** Queues a small write that is repeated until it succeeds, still ahead of all later ones. */
    public void insist(Work work) {
        add(new Write(work, null, null));
    }

    /**
     * Like {@link #insist}, for a change that will be confirmed to a client. It is never dropped to save memory, because
     * {@link #requireWritable} keeps such changes few.
     *
     * @param saved runs on the store's thread once the change is on the disk
     */
    public void promise(Work work, Runnable saved) {
        add(new Write(work, null, saved));
    }

    private synchronized boolean add(Write write) {
        if (closed || !enabled) {
            return false;
        }
        writes.add(write);
        if (writes.size() == 1) {
            host.wake();
        }
        return true;
    }

    /** Returns a future that completes when all earlier writes are on the disk. */
    public CompletableFuture<Void> sync() {
        CompletableFuture<Void> synced = new CompletableFuture<>();
        write(unused -> {}, failure -> complete(synced, failure));
        return synced;
    }

    /** Refuses a change that could not be confirmed. Throws {@link NotStored} while the disk is known to fail. */
    public void requireWritable() {
        StoreFailure cause = unreadable != null ? unreadable : failing;
        if (cause != null) {
            throw new NotStored(String.valueOf(cause.getMessage()));
        }
    }

    /** Refuses a change that needs no confirmation, if not even the {@link OutdatedRows} could keep a restart from undoing it. */
    public void requireMarkable() {
        if (outdated.cannotMark()) {
            requireWritable();
        }
    }

    /** Waits until all earlier writes are on the disk, or throws {@link NotStored}. Every confirmation of a change follows it. */
    public void awaitSync(Duration timeout) {
        try {
            await(sync(), timeout);
        } catch (NotStored e) {
            throw new NotStored("the change is not on the disk, so a restart may undo it; " + e.getMessage());
        }
    }

    /** Waits for work of the store's thread, or throws {@link NotStored}. */
    public static <T> T await(Future<T> work, Duration timeout) {
        try {
            return work.get(timeout.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new NotStored(
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
        } catch (TimeoutException e) {
            throw new NotStored("the disk has not answered in " + timeout.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NotStored("the wait for the disk was interrupted");
        }
    }

    public static void complete(CompletableFuture<Void> future, @Nullable IOException failure) {
        if (failure == null) {
            future.complete(null);
        } else {
            future.completeExceptionally(failure);
        }
    }

    /** Queues a read, which follows the outcomes of all earlier writes. No write comes between it and its own outcome. */
    public synchronized void read(Work work, Outcome outcome) {
        if (!closed) {
            reads.add(() -> {
                StoreFailure failure = attempt(work);
                if (failure != null) {
                    failed(failure);
                }
                report(outcome, failure);
            });
            host.wake();
        }
    }

    /** Tries a failed disk again. Must be called now and then. */
    public void retry() {
        if (failing != null) {
            write(Database::tryWriting, this::tried);
        }
    }

    /** A small write may succeed on a full disk, so only a successful test write ends a failure. */
    private void tried(@Nullable IOException failure) {
        if (failure == null) {
            failing = null;
            host.problem(lastingProblem);
        }
    }

    /** Does the queued work, and returns whether there was any. */
    public boolean runPending() {
        synchronized (running) {
            List<Write> group;
            List<Runnable> queries;
            synchronized (this) {
                group = writes;
                queries = reads;
                writes = new ArrayList<>();
                reads = new ArrayList<>();
            }
            if (!group.isEmpty()) {
                group.addAll(0, repeated);
                commit(group);
            }
            queries.forEach(Runnable::run);
            return !group.isEmpty() || !queries.isEmpty();
        }
    }

    /** Commits a group without the writes that fail by themselves. A failure of the disk fails all of them. */
    private void commit(List<Write> group) {
        @Nullable StoreFailure[] failures = new StoreFailure[group.size()];
        int[] current = new int[1];
        StoreFailure failure;
        do {
            current[0] = -1;
            failure = attempt(open -> transact(open, group, failures, current));
            if (failure != null) {
                failed(failure);
            }
            if (failure != null && current[0] >= 0) {
                failures[current[0]] = failure;
            }
        } while (failure != null && !failure.passing && current[0] >= 0);
        claimed |= failure == null;
        exists |= claimed;
        if (failure == null) {
            outdated.committed();
        }
        if (hasFile() && (failure != null || Arrays.stream(failures).anyMatch(Objects::nonNull))) {
            outdated.failed();
        }
        repeated = new ArrayList<>();
        for (int i = 0; i < group.size(); i++) {
            Write write = group.get(i);
            if (write.outcome != null) {
                report(write.outcome, failures[i] != null ? failures[i] : failure);
            } else if (failure != null && (write.saved != null || repeated.size() < MAX_REPEATED)) {
                repeated.add(write);
            } else if (write.saved != null && failures[i] == null) {
                write.saved.run();
            }
        }
    }

    /** Runs the writes that have not failed. {@code current} holds the index of the one that is running, or -1. */
    private void transact(Database open, List<Write> group, @Nullable StoreFailure[] failures, int[] current)
            throws SQLException, IOException {
        if (commits++ % RESERVE_COMMITS == 0 || failing != null) {
            open.keepReserve();
        }
        open.update("BEGIN");
        outdated.beginTransaction();
        long changes = open.changes();
        if (!claimed) {
            Tables.putFact(open, OWNER, owner);
            founding.run(open);
        }
        for (int i = 0; i < group.size(); i++) {
            current[0] = i;
            if (failures[i] == null) {
                group.get(i).work.run(open);
            }
        }
        current[0] = -1;
        if (open.changes() != changes) {
            host.changed();
        }
        if (!Files.exists(file) || open.isDeleted()) {
            throw new IOException("its files were deleted while the node was running; restart the node");
        }
        host.beforeCommit();
        open.update("COMMIT");
    }

    private void failed(StoreFailure failure) {
        if (unreadable == null) {
            if (failure.passing) {
                failing = failure;
            } else {
                lastingProblem = String.valueOf(failure.getMessage());
            }
            host.problem(String.valueOf(failure.getMessage()));
        }
    }

    /** Calls back with a result. A callback that throws must not prevent the later callbacks. */
    private void report(Outcome outcome, @Nullable IOException failure) {
        try {
            outcome.accept(failure);
        } catch (RuntimeException | Error e) {
            failed(new StoreFailure(file, e));
        }
    }

    private @Nullable StoreFailure attempt(Work work) {
        return unreadable != null ? unreadable : execute(work);
    }

    private @Nullable StoreFailure execute(Work work) {
        try {
            if (database == null) {
                database = Database.open(directory, host.syncs());
            }
            work.run(database);
            return null;
        } catch (SQLException | IOException | RuntimeException | Error e) {
            if (database != null) {
                database.rollBack();
            }
            return new StoreFailure(file, e);
        }
    }

    /** Finishes the queued work, and closes the file. */
    public void close() {
        synchronized (this) {
            closed = true;
        }
        synchronized (running) {
            runPending();
            outdated.close();
            if (database != null) {
                database.close();
            }
        }
    }
}
