package egoist.node.topic.internal.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;

/**
 * Loads SQLite's native code. The driver's own loader knows only one folder, which may be mounted {@code noexec}, and leaves
 * a copy there after each crash.
 */
final class SqliteLibrary {
    private static final String PATH = "org.sqlite.lib.path";
    private static final String NAME = "org.sqlite.lib.name";

    private static final AtomicBoolean LOADED = new AtomicBoolean();

    private SqliteLibrary() {}

    /** Loads the library through the temporary folder, or else through the data directory. */
    static synchronized void load(Path dataDirectory) throws IOException {
        if (LOADED.get() || System.getProperty(PATH) != null) {
            return;
        }
        Path temporary = Path.of(System.getProperty("org.sqlite.tmpdir", System.getProperty("java.io.tmpdir")));
        List<String> failures = new ArrayList<>();
        for (Path folder : List.of(temporary, dataDirectory)) {
            try {
                loadThrough(folder);
                LOADED.set(true);
                return;
            } catch (Exception | LinkageError e) {
                failures.add(folder + " (" + e.getClass().getSimpleName() + ")");
            }
        }
        throw new IOException("SQLite cannot be loaded through " + String.join(" or ", failures)
                + "; name a writable folder without noexec in the Java property org.sqlite.tmpdir");
    }

    private static void loadThrough(Path folder) throws Exception {
        String name = LibraryLoaderUtil.getNativeLibName();
        Path copy = Files.createTempFile(folder, "egoist-", name).toAbsolutePath();
        try (InputStream in =
                SQLiteJDBCLoader.class.getResourceAsStream(LibraryLoaderUtil.getNativeLibResourcePath() + "/" + name)) {
            if (in != null) { // otherwise the driver looks in java.library.path
                Files.write(copy, in.readAllBytes(), StandardOpenOption.WRITE);
                System.load(copy.toString()); // fails here, before the driver tries other places
                System.setProperty(PATH, String.valueOf(copy.getParent()));
                System.setProperty(NAME, String.valueOf(copy.getFileName()));
            }
            SQLiteJDBCLoader.initialize();
        } finally {
            System.clearProperty(PATH);
            System.clearProperty(NAME);
            if (!copy.toFile().delete()) {
                copy.toFile().deleteOnExit();
            }
        }
    }
}
