package egoist.node.pubsub.store;

import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a restart from reviving what the node has replaced while its database could not be written. Thread-safe.
 *
 * <p>Some changes take effect before they are stored, because nobody waits for them or they cannot be refused. Their
 * owners report each one here, and again in the transaction that stores it. Once a write has failed, the rows that lag
 * behind are <em>marked</em> in an {@link OutdatedFile}, and the next run drops the marked rows. A mark ends with the
 * commit that brings its row up to date, before that commit is confirmed to anybody.
 */
public final class OutdatedRows {
    /** The kinds of rows, from the most valuable to the one that is most easily fetched again. */
    public enum Kind {
        SESSION,
        OWN_RETAINED,
        WILL,
        RETAINED
    }

    private record Row(Kind kind, String key) {}

    private final OutdatedFile file;
    private final Store.Host host;
    private final boolean enabled;
    private final BooleanSupplier failing;

    // Changes are numbered, and these maps hold the number of a change of each row.
    private final Map<Row, Long> unsaved = new HashMap<>();
    private final Map<Row, Long> marked = new HashMap<>();
    private final Map<Row, Long> uncommitted = new HashMap<>();
    private long changes;

    /** The marks of the previous run, until the database has been read. Null if the file has not been read yet. */
    private @Nullable BitSet inherited;

    private final BitSet marks = new BitSet();

    /** Whether the file has all marks, and no others. */
    private boolean written;

    private boolean synced = true;
    private boolean closed;

    /** @param failing whether a database exists that cannot be written */
    OutdatedRows(OutdatedFile file, Store.Host host, boolean enabled, BooleanSupplier failing) {
        this.file = file;
        this.host = host;
        this.enabled = enabled;
        this.failing = failing;
    }

    /** Notes that a row is about to lag behind. */
    public synchronized void changed(Kind kind, String key) {
        if (enabled) {
            Row row = new Row(kind, key);
            unsaved.put(row, ++changes);
            if (failing.getAsBoolean() && mark(row, changes)) {
                write();
            }
        }
    }

    /** Returns the number of the latest change. */
    public synchronized long changes() {
        return changes;
    }

    /** Notes that the running transaction gives a row all changes up to a number. */
    public synchronized void stored(Kind kind, String key, long upTo) {
        uncommitted.merge(new Row(kind, key), upTo, Math::max);
    }

    /** Notes a change of one row, and returns the work that stores it. */
    public synchronized Store.Work change(Kind kind, String key, Store.Work work) {
        changed(kind, key);
        long number = changes;
        return database -> {
            work.run(database);
            stored(kind, key, number);
        };
    }

    /** Returns whether a row that has just been loaded is marked. It then stays marked until it is stored again. */
    public synchronized boolean drops(Kind kind, String key) {
        BitSet earlier = inherited;
        boolean named = earlier != null
                && !earlier.isEmpty()
                && Arrays.stream(OutdatedFile.bits(kind, key)).allMatch(earlier::get);
        if (!named && !marked.containsKey(new Row(kind, key))) { // this run may have begun without the database
            return false;
        }
        Row row = new Row(kind, key);
        unsaved.put(row, ++changes);
        var unused = mark(row, changes);
        return true;
    }

    /** Returns whether the previous run has marked any row of a kind, which the database need not have. */
    public synchronized boolean hasInherited(Kind kind) {
        return inherited != null && OutdatedFile.namesAny(inherited, kind);
    }

    /** Returns whether the previous run has named its own retained messages one by one, rather than marked them all. */
    synchronized boolean isWhole() {
        return inherited == null || !OutdatedFile.namesAll(inherited, Kind.OWN_RETAINED);
    }

    /** Returns whether a change could be neither stored nor marked, as on a read-only disk. */
    synchronized boolean cannotMark() {
        if (failing.getAsBoolean() && !written) {
            write();
            return !written;
        }
        return false;
    }

    /** Must precede the calls of {@link #drops}. */
    synchronized void beginLoading() throws IOException {
        inherited = inherited();
    }

    /** Forgets the marks of the previous run, apart from those of the rows that were dropped. */
    synchronized void endLoading() {
        inherited = new BitSet();
        written = false;
    }

    private BitSet inherited() throws IOException {
        if (inherited == null) {
            inherited = file.read();
        }
        return inherited;
    }

    synchronized void beginTransaction() {
        uncommitted.clear();
    }

    void committed() {
        synchronized (this) {
            int before = marked.size();
            uncommitted.forEach((row, upTo) -> {
                unsaved.computeIfPresent(row, (same, number) -> number > upTo ? number : null);
                marked.computeIfPresent(row, (same, number) -> number > upTo ? number : null);
            });
            uncommitted.clear();
            if (marked.size() < before) {
                marks.clear();
                marked.keySet().forEach(this::setBits);
                written = false;
            }
        }
        flush(); // the first commit thus reserves the file's space
    }

    void failed() {
        synchronized (this) {
            written &= !marked.isEmpty(); // a trial, which shows whether later changes could be marked
            unsaved.forEach(this::mark);
        }
        flush();
    }

    /** Returns whether the mark is new. */
    private boolean mark(Row row, long number) {
        boolean added = marked.put(row, number) == null;
        if (added) {
            setBits(row);
            written = false;
        }
        return added;
    }

    private void setBits(Row row) {
        Arrays.stream(OutdatedFile.bits(row.kind, row.key)).forEach(marks::set);
    }

    private void write() {
        if (closed) {
            return; // another run may own the file by now
        }
        try {
            host.beforeMarking();
            BitSet all = (BitSet) marks.clone();
            all.or(inherited());
            synced = false;
            file.write(all);
            written = true;
        } catch (IOException e) {
            written = false; // the store reports the disk's failure, and its next attempt repeats this write
        }
    }

    /** Waits for the disk without the lock, for which publishers would wait. */
    private void flush() {
        boolean due;
        synchronized (this) {
            if (!written) {
                write();
            }
            due = !synced && host.syncs();
            synced = true;
        }
        try {
            if (due) {
                file.sync();
            }
        } catch (IOException e) {
            synchronized (this) {
                written = false;
            }
        }
    }

    void close() {
        if (failing.getAsBoolean()) {
            failed();
        }
        synchronized (this) {
            closed = true;
        }
    }
}
