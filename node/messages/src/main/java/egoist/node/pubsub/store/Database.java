package egoist.node.pubsub.store;

import egoist.io.AccessLists;
import egoist.node.files.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;

/**
 * Opens the SQLite file {@code messages.db}, in which a node keeps messages across restarts, and runs SQL statements on
 * it. This class creates the schema and upgrades older files. The blobs in the tables are protobuf messages from
 * {@code durable.proto}. Not thread-safe.
 *
 * <p>The file's format has four versions. Version 1 is the format of commit b7100726, version 2 of commit 174767ad
 * (Egoist 0.6), and version 3 of commit 06cf4bc0 (Egoist 0.7). Version 4, of commit fb07d416 (Egoist 0.18), has the
 * same tables. A file has it only while a session is behind, because an earlier Egoist would silently skip the messages
 * that the session lacks.
 */
public final class Database implements AutoCloseable {
    public static final String NAME = "messages.db";
    static final int VERSION = 4;

    /** The version of a file in which no session is behind. */
    private static final int PLAIN_VERSION = 3;

    /** A commit writes whole pages, and one for a small message changes four. Larger pages wear out a memory card sooner. */
    private static final int PAGE_BYTES = 1024;

    /** The size at which SQLite copies its write-ahead log into the file. */
    private static final int LOG_BYTES = 4 << 20;

    /** The space that the file leaves free on its disk. Even a deletion needs room in the write-ahead log. */
    private static final long RESERVE_BYTES = 9 << 20;

    private static final int TRIAL_BYTES = 256 << 10;

    /**
     * Small items that are written together share a row, a <em>bundle</em>, because a row takes more time than all else that
     * the store does for an item. Releasing an item rewrites its bundle, so bundles are small.
     */
    static final int BUNDLE_BYTES = 4000;

    /** Creates version 1. */
    private static final List<String> SCHEMA = List.of(
            // This node's durable messages. A row of the table log outlasts its row in the table content, so that lost
            // messages can be counted. The content has been deleted if no earlier row has content, or if the column
            // bytes is negative.
            """
            CREATE TABLE log (sequence INTEGER PRIMARY KEY, topic TEXT NOT NULL, millis INTEGER NOT NULL,
              steady_millis INTEGER NOT NULL, bytes_before INTEGER NOT NULL, bytes INTEGER NOT NULL, attempt TEXT)""",
            "CREATE UNIQUE INDEX attempts ON log (attempt, topic) WHERE attempt IS NOT NULL",
            "CREATE TABLE content (sequence INTEGER PRIMARY KEY, item BLOB NOT NULL)",
            "CREATE TABLE own_retained (topic TEXT PRIMARY KEY, stamp INTEGER NOT NULL, item BLOB NOT NULL)",
            "CREATE TABLE retained (topic TEXT PRIMARY KEY, item BLOB NOT NULL)",
            "CREATE TABLE will (source TEXT, key INTEGER, testament BLOB NOT NULL, PRIMARY KEY (source, key))",
            // The last sequence of each source that the queues of the sessions reflect.
            "CREATE TABLE position (source TEXT PRIMARY KEY, sequence INTEGER NOT NULL) WITHOUT ROWID",
            "CREATE TABLE session (id INTEGER PRIMARY KEY, saved BLOB NOT NULL, bytes INTEGER NOT NULL DEFAULT 0)",
            "CREATE TABLE note (session INTEGER, key TEXT, value BLOB, PRIMARY KEY (session, key)) WITHOUT ROWID",
            // A gap has no time, because it does not age.
            "CREATE TABLE queue (id INTEGER PRIMARY KEY, session INTEGER NOT NULL, millis INTEGER, item BLOB NOT NULL)",
            "CREATE INDEX queues ON queue (session)",
            """
            CREATE TRIGGER queued AFTER INSERT ON queue BEGIN
              UPDATE session SET bytes = bytes + length(new.item) WHERE id = new.session; END""",
            """
            CREATE TRIGGER released AFTER DELETE ON queue BEGIN
              UPDATE session SET bytes = bytes - length(old.item) WHERE id = old.session; END""");

    /**
     * Turns version 1 into version 2, in which a row with several items holds a Bundle in place of an Item. Its key is that of
     * its last item. The sequences in a row of log are consecutive, and their topics are separated by "#".
     */
    private static final List<String> BUNDLES = List.of(
            "ALTER TABLE log ADD COLUMN items INTEGER NOT NULL DEFAULT 1",
            "ALTER TABLE queue ADD COLUMN items INTEGER NOT NULL DEFAULT 1");

    /** Turns version 2 into version 3, in which sessions share their large payloads, and the store knows its history. */
    private static final List<String> HISTORY = List.of(
            "CREATE TABLE fact (key TEXT PRIMARY KEY, value NOT NULL) WITHOUT ROWID",
            "INSERT INTO fact VALUES ('payload-bytes', 0)",
            // Periods of the rules; see Position. Version 2 has applied its positions to all rules.
            "ALTER TABLE position ADD COLUMN settled INTEGER NOT NULL DEFAULT 1",
            "ALTER TABLE position ADD COLUMN empty INTEGER NOT NULL DEFAULT 0",
            "ALTER TABLE position ADD COLUMN highest INTEGER NOT NULL DEFAULT 0",
            "CREATE TABLE payload (id INTEGER PRIMARY KEY, hash BLOB NOT NULL UNIQUE, content BLOB NOT NULL)",
            "ALTER TABLE queue ADD COLUMN payload INTEGER",
            "ALTER TABLE session ADD COLUMN shared_bytes INTEGER NOT NULL DEFAULT 0",
            "CREATE INDEX sharers ON queue (payload) WHERE payload IS NOT NULL",
            """
CREATE TRIGGER shared AFTER INSERT ON queue WHEN new.payload IS NOT NULL BEGIN
  UPDATE session SET shared_bytes = shared_bytes + (SELECT length(content) FROM payload WHERE id = new.payload)
    WHERE id = new.session; END""",
            """
CREATE TRIGGER unshared AFTER DELETE ON queue WHEN old.payload IS NOT NULL BEGIN
  UPDATE session SET shared_bytes = shared_bytes - ifnull((SELECT length(content) FROM payload WHERE id = old.payload), 0)
    WHERE id = old.session;
  DELETE FROM payload WHERE id = old.payload AND NOT EXISTS (SELECT 1 FROM queue WHERE payload = old.payload); END""",
            """
CREATE TRIGGER added AFTER INSERT ON payload BEGIN
  UPDATE fact SET value = value + length(new.content) WHERE key = 'payload-bytes'; END""",
            """
CREATE TRIGGER deleted BEFORE DELETE ON payload BEGIN
  UPDATE fact SET value = value - length(old.content) WHERE key = 'payload-bytes'; END""");

    /** The file and its journal, which SQLite keeps beside the target of a symbolic link. */
    private final Path file;

    private final Path journal;
    private final Connection connection;
    private final Map<String, PreparedStatement> statements = new HashMap<>();
    private long changes;

    /** Reads the current row of a result. */
    interface Row<T> {
        T read(ResultSet row) throws SQLException, IOException;
    }

    /** The file is of a later version. */
    static final class LaterFormat extends IOException {
        LaterFormat(long version) {
            super("it has format " + version + " of a later Egoist, and this one reads " + VERSION);
        }
    }

    private Database(Path file, Connection connection) {
        this.file = file;
        this.journal = Path.of(file + "-wal");
        this.connection = connection;
    }

    /**
     * Opens or creates the file.
     *
     * @param syncs false only in tests
     */
    static Database open(Path directory, boolean syncs) throws SQLException, IOException {
        SqliteLibrary.load(directory);
        Path file = directory.resolve(NAME);
        if (Files.isSymbolicLink(file) && !Files.exists(file)) { // its disk may not be mounted yet
            throw new IOException("it is a symbolic link to " + Files.readSymbolicLink(file) + ", which is missing");
        } else if (!Files.exists(file)) { // SQLite gives its log the permissions of this file
            DurableFiles.write(file, new byte[0], DurableFiles.Readers.OWNER);
        }
        SQLiteConfig config = new SQLiteConfig();
        config.setGetGeneratedKeys(false);
        config.setBusyTimeout(0); // the store tries again, and the node must not wait meanwhile
        SQLiteConnection connection = (SQLiteConnection) config.createConnection("jdbc:sqlite:" + file.toUri());
        // Transactions are explicit. The driver would otherwise try to begin one after each statement.
        connection.getConnectionConfig().setAutoCommit(false);
        Database database = new Database(file.toRealPath(), connection);
        try {
            database.prepare(syncs);
            return database;
        } catch (SQLException | IOException e) {
            database.close();
            throw e;
        }
    }

    private void prepare(boolean syncs) throws SQLException, IOException {
        // SQLite takes an empty log for a missing one, and keeps its access list.
        AccessLists.reserve(journal, file);
        execute("PRAGMA locking_mode = EXCLUSIVE"); // needs no shared memory, which a full disk would refuse
        long version = number("PRAGMA user_version", 0);
        if (version > VERSION) {
            throw new LaterFormat(version);
        }
        execute("PRAGMA synchronous = " + (syncs ? "FULL" : "OFF"));
        execute("PRAGMA fullfsync = ON"); // macOS
        if (number("PRAGMA auto_vacuum", 0) == 0) {
            rebuild();
            AccessLists.reserve(journal, file);
        }
        execute("PRAGMA journal_mode = WAL");
        execute("PRAGMA wal_autocheckpoint = " + LOG_BYTES / number("PRAGMA page_size", PAGE_BYTES));
        execute("PRAGMA journal_size_limit = 8388608");
        execute("PRAGMA temp_store = MEMORY");
        if (version < PLAIN_VERSION) {
            execute("BEGIN");
            if (version == 0) {
                executeAll(SCHEMA);
            }
            if (version <= 1) {
                executeAll(BUNDLES);
            }
            executeAll(HISTORY);
            execute("PRAGMA user_version = " + PLAIN_VERSION);
            execute("COMMIT");
        }
    }

    /**
     * Rewrites the file with small pages and with vacuuming enabled, so that it can shrink. If the disk has no room for
     * that, the file stays as it is for this run.
     */
    private void rebuild() throws SQLException, IOException {
        AccessLists.reserve(Path.of(file + "-journal"), file);
        try {
            execute("PRAGMA journal_mode = DELETE"); // the size of pages is fixed while there is a log
            execute("PRAGMA page_size = " + PAGE_BYTES);
            execute("PRAGMA auto_vacuum = INCREMENTAL");
            execute("VACUUM");
        } catch (SQLException e) {
            if (SQLiteErrorCode.getErrorCode(e.getErrorCode()) == SQLiteErrorCode.SQLITE_BUSY) {
                throw e;
            }
        }
    }

    /** Tests whether the file and its write-ahead log have room for a write. It leaves the data unchanged. */
    void tryWriting() throws SQLException {
        execute("INSERT INTO fact VALUES ('trial', randomblob(" + TRIAL_BYTES + "))");
        execute("DELETE FROM fact WHERE key = 'trial'");
    }

    /** Sets the file's version according to whether any session is behind. */
    void markBacklogs(boolean any) throws SQLException {
        int version = any ? VERSION : PLAIN_VERSION;
        if (number("PRAGMA user_version", 0) != version) {
            execute("PRAGMA user_version = " + version);
        }
    }

    boolean isDeleted() {
        return !Files.exists(file) || !Files.exists(journal);
    }

    /** Keeps the file from taking the room that its log needs. */
    void keepReserve() throws SQLException {
        File log = journal.toFile();
        long room = file.toFile().length() + log.length() + log.getUsableSpace();
        if (log.getTotalSpace() > 0) { // some file systems do not tell
            long bytes = room - Math.min(RESERVE_BYTES, room / 2);
            execute("PRAGMA max_page_count = " + Math.max(1, bytes / number("PRAGMA page_size", PAGE_BYTES)));
        }
    }

    /** Returns some unused pages to the file system if there are more than {@code spareBytes}, and returns whether it has. */
    public boolean shrink(long spareBytes) throws SQLException {
        long free = number("PRAGMA freelist_count", 0);
        if (free * PAGE_BYTES > spareBytes) {
            execute("PRAGMA incremental_vacuum(" + LOG_BYTES / 2 / PAGE_BYTES + ")");
        }
        return number("PRAGMA freelist_count", 0) < free;
    }

    private void executeAll(List<String> sql) throws SQLException {
        for (String statement : sql) {
            execute(statement);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate(sql); // unlike execute, it runs a pragma to its end
        }
    }

    private PreparedStatement bind(String sql, @Nullable Object... values) throws SQLException {
        PreparedStatement statement = statements.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            statements.put(sql, statement);
        }
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    /** Runs a statement, and returns the number of rows that it has changed. */
    int update(String sql, @Nullable Object... values) throws SQLException {
        PreparedStatement statement = bind(sql, values);
        int changed = statement.executeUpdate();
        statement.clearParameters(); // a parameter may be a large message
        changes += changed;
        return changed;
    }

    /** Returns a number that grows whenever a row changes. */
    long changes() {
        return changes;
    }

    /** Runs a query. The caller must close the result. */
    ResultSet query(String sql, Object... values) throws SQLException {
        return bind(sql, values).executeQuery();
    }

    <T> List<T> list(String sql, Row<T> reader, Object... values) throws SQLException, IOException {
        List<T> rows = new ArrayList<>();
        try (ResultSet row = query(sql, values)) {
            while (row.next()) {
                rows.add(reader.read(row));
            }
        }
        return rows;
    }

    /** Returns the first value of a query, or {@code absent} if there is none. */
    long number(String sql, long absent, Object... values) throws SQLException {
        try (ResultSet row = query(sql, values)) {
            return row.next() && row.getObject(1) != null ? row.getLong(1) : absent;
        }
    }

    /** Ends a failed transaction. The driver does not let a failed statement be used again. */
    void rollBack() {
        try {
            for (PreparedStatement statement : statements.values()) {
                statement.close();
            }
            execute("ROLLBACK");
        } catch (SQLException e) {
            // SQLite has rolled back by itself, or there was no transaction.
        }
        statements.clear();
    }

    @Override
    public void close() {
        try {
            connection.close();
            // A copy of the folder must replace the journal of an earlier copy, which SQLite would apply to the newer
            // file.
            if (Files.exists(file) && !Files.exists(journal)) {
                DurableFiles.write(journal, new byte[0], DurableFiles.Readers.OWNER);
            }
        } catch (SQLException | IOException e) {
            // What was committed is in the write-ahead log, from which the next run recovers it.
        }
    }
}
