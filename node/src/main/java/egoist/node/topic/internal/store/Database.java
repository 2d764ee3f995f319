package egoist.node.topic.internal.store;

import egoist.node.files.DurableFiles;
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

/**
 * The SQLite file {@code messages.db}, with its schema. The blobs are messages of {@code durable.proto}. Not thread-safe.
 *
 * <p>Version 1 of the format is that of commit b7100726, and version 2 that of 174767ad (Egoist 0.6).
 */
public final class Database implements AutoCloseable {
    public static final String NAME = "messages.db";
    static final int VERSION = 2;

    /**
     * Small items that are written together share a row, a <em>bundle</em>, because a row takes more time than all else that
     * the store does for an item. A bundle fits a page of SQLite, so that changing it rewrites no more than that.
     */
    public static final int BUNDLE_BYTES = 4000;

    /** Creates version 1. */
    private static final List<String> SCHEMA = List.of(
            // This node's durable messages. A row of log outlasts its content, so that a gap can be counted.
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

    private final Connection connection;
    private final Map<String, PreparedStatement> statements = new HashMap<>();
    private long changes;

    /** Reads the current row of a result. */
    public interface Row<T> {
        T read(ResultSet row) throws SQLException, IOException;
    }

    private Database(Connection connection) {
        this.connection = connection;
    }

    /**
     * Opens or creates the file.
     *
     * @param syncs false only in tests
     */
    public static Database open(Path directory, boolean syncs) throws SQLException, IOException {
        SqliteLibrary.load(directory);
        Path file = directory.resolve(NAME);
        if (!Files.exists(file)) { // SQLite gives its log the permissions of this file
            DurableFiles.write(file, new byte[0], DurableFiles.Readers.OWNER);
        }
        SQLiteConfig config = new SQLiteConfig();
        config.setGetGeneratedKeys(false);
        SQLiteConnection connection = (SQLiteConnection) config.createConnection("jdbc:sqlite:" + file.toUri());
        // Transactions are explicit. The driver would otherwise try to begin one after each statement.
        connection.getConnectionConfig().setAutoCommit(false);
        Database database = new Database(connection);
        try {
            database.prepare(syncs);
            return database;
        } catch (SQLException | IOException e) {
            database.close();
            throw e;
        }
    }

    private void prepare(boolean syncs) throws SQLException, IOException {
        execute("PRAGMA locking_mode = EXCLUSIVE"); // needs no shared memory, which a full disk would refuse
        long version = number("PRAGMA user_version", 0);
        if (version > VERSION) {
            throw new IOException("it has format " + version + " of a later Egoist, and this one reads " + VERSION);
        }
        execute("PRAGMA synchronous = " + (syncs ? "FULL" : "OFF"));
        execute("PRAGMA fullfsync = ON"); // macOS
        execute("PRAGMA journal_mode = WAL");
        execute("PRAGMA journal_size_limit = 8388608");
        execute("PRAGMA temp_store = MEMORY");
        if (version < VERSION) {
            execute("BEGIN");
            if (version == 0) {
                executeAll(SCHEMA);
            }
            executeAll(BUNDLES);
            touch();
            execute("COMMIT");
        }
    }

    /** Writes something, and changes nothing. */
    void touch() throws SQLException {
        execute("PRAGMA user_version = " + VERSION);
    }

    private void executeAll(List<String> sql) throws SQLException {
        for (String statement : sql) {
            execute(statement);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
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
    public int update(String sql, @Nullable Object... values) throws SQLException {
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
    public ResultSet query(String sql, Object... values) throws SQLException {
        return bind(sql, values).executeQuery();
    }

    public <T> List<T> list(String sql, Row<T> reader, Object... values) throws SQLException, IOException {
        List<T> rows = new ArrayList<>();
        try (ResultSet row = query(sql, values)) {
            while (row.next()) {
                rows.add(reader.read(row));
            }
        }
        return rows;
    }

    /** Returns the first value of a query, or {@code absent} if there is none. */
    public long number(String sql, long absent, Object... values) throws SQLException {
        try (ResultSet row = query(sql, values)) {
            return row.next() && row.getObject(1) != null ? row.getLong(1) : absent;
        }
    }

    /** Ends a failed transaction. The driver does not let a failed statement be used again. */
    public void rollBack() {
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
        } catch (SQLException e) {
            // What was committed is in the write-ahead log, from which the next run recovers it.
        }
    }
}
