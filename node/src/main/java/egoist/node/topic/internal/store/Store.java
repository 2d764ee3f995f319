package egoist.node.topic.internal.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;

/**
 * Queues the work on the {@link Database}, so that no other lock is held while the disk is in use. All writes that are
 * waiting share one transaction and one sync. The file is created by the first write. Thread-safe.
 */
public final class Store {
    /** Bounds the memory while the disk fails. */
    private static final int MAX_REPEATED = 100_000;

    private static final String DAMAGED = "the file is damaged; stop the node and move " + Database.NAME + "* away";

    private final Path directory;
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

    /** Why the file of an earlier run could not be read. It is then left alone for the whole run. */
    private volatile @Nullable IOException unreadable;

    private volatile boolean failing;

    /** The node around a store. */
    public interface Host {
        /** Arranges a call of {@link #runPending} on another thread. */
        void wake();

        /** Sets the store's current problem; an empty text for none. */
        void problem(String text);

        /** Returns whether a commit waits for the disk. */
        default boolean syncs() {
            return true;
        }

        /** Runs before the commit of a transaction that has changed a row. */
        default void changed() {}

        /** Runs before each commit. Tests fail here. */
        default void beforeCommit() throws IOException {}
    }

    /** A part of a transaction. */
    public interface Work {
        void run(Database database) throws SQLException, IOException;
    }

    /** Takes the end of some work, with null if it has succeeded. It runs on the store's thread and must not block. */
    public interface Outcome extends Consumer<@Nullable IOException> {}

    /** Without an outcome, a write is repeated until it succeeds. */
    private record Write(Work work, @Nullable Outcome outcome) {}

    public Store(Path directory, boolean enabled, Host host) {
        this.directory = directory;
        this.enabled = enabled;
        this.host = host;
    }

    public boolean isEnabled() {
        return enabled;
    }

    public boolean isUnreadable() {
        return unreadable != null;
    }

    public boolean isFailing() {
        return failing || unreadable != null;
    }

    /** Reads what an earlier run has stored, if anything, on the calling thread. Returns whether it has. */
    public boolean load(Work reading) {
        synchronized (running) {
            if (!enabled || !Files.exists(directory.resolve(Database.NAME))) {
                return false;
            }
            IOException failure = attempt(reading);
            if (failure != null && size() > 0) {
                String text = String.valueOf(failure.getMessage());
                unreadable = new IOException(
                        text.endsWith(DAMAGED) ? text : text + "; restart the node when that is repaired");
                host.problem(String.valueOf(unreadable.getMessage()));
            }
            return failure == null;
        }
    }

    private long size() {
        return directory.resolve(Database.NAME).toFile().length();
    }

    /** Queues a write. Outcomes come in the order of the calls, after the sync. */
    public void write(Work work, Outcome outcome) {
        if (!add(new Write(work, outcome))) {
            outcome.accept(new IOException(enabled ? "the node has stopped" : "messages.store is false"));
        }
    }

    /** Queues a small write that is repeated until it succeeds, still ahead of all later ones. */
    public void insist(Work work) {
        add(new Write(work, null));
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
                IOException failure = attempt(work);
                if (failure != null) {
                    host.problem(String.valueOf(failure.getMessage()));
                }
                outcome.accept(failure);
            });
            host.wake();
        }
    }

    /** Tries a failed disk again. Must be called now and then. */
    public void retry() {
        if (failing) {
            write(unused -> {}, failure -> {});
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

    private void commit(List<Write> group) {
        IOException failure = attempt(open -> {
            open.update("BEGIN");
            if (failing) {
                open.touch(); // only a real write shows that the disk works again
            }
            long changes = open.changes();
            for (Write write : group) {
                write.work.run(open);
            }
            if (open.changes() != changes) {
                host.changed();
            }
            if (!Files.exists(directory.resolve(Database.NAME))
                    || !Files.exists(directory.resolve(Database.NAME + "-wal"))) {
                throw new IOException("its files were deleted while the node was running; restart the node");
            }
            host.beforeCommit();
            open.update("COMMIT");
        });
        if (failing || failure != null) {
            failing = failure != null;
            host.problem(failure == null ? "" : String.valueOf(failure.getMessage()));
        }
        repeated = failure == null
                ? List.of()
                : group.stream()
                        .filter(write -> write.outcome == null)
                        .limit(MAX_REPEATED)
                        .toList();
        for (Write write : group) {
            if (write.outcome != null) {
                write.outcome.accept(failure);
            }
        }
    }

    private @Nullable IOException attempt(Work work) {
        if (unreadable != null) {
            return unreadable;
        }
        try {
            if (database == null) {
                database = Database.open(directory, host.syncs());
            }
            work.run(database);
            return null;
        } catch (SQLException | IOException | RuntimeException e) {
            if (database != null) {
                database.rollBack();
            }
            return new IOException(
                    "the node cannot store messages in " + directory.resolve(Database.NAME) + ": " + reason(e), e);
        }
    }

    private static String reason(Exception cause) {
        if (cause instanceof SQLException sql) {
            return switch (SQLiteErrorCode.getErrorCode(sql.getErrorCode())) {
                case SQLITE_FULL -> "the disk is full";
                case SQLITE_READONLY, SQLITE_CANTOPEN, SQLITE_PERM -> "it cannot be opened for writing";
                case SQLITE_BUSY -> "another program has locked it";
                case SQLITE_IOERR -> "the disk fails, or is full or read-only";
                case SQLITE_CORRUPT, SQLITE_NOTADB -> DAMAGED;
                default -> String.valueOf(sql.getMessage());
            };
        }
        return cause instanceof IOException io ? FileTrouble.reason(io) : cause.toString();
    }

    /** Finishes the queued work, and closes the file. */
    public void close() {
        synchronized (this) {
            closed = true;
        }
        synchronized (running) {
            runPending();
            if (database != null) {
                database.close();
            }
        }
    }
}
