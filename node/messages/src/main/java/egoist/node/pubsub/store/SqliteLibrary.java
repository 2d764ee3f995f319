package egoist.node.pubsub.store;

import egoist.io.FileTrouble;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;
import org.sqlite.util.OSInfo;

/**
 * Extracts SQLite's native library from the JAR into the temporary folder and loads it. If that fails, it tries the
 * node's data directory. The JDBC driver has its own loader, but that loader tries only one folder, which may be
 * mounted {@code noexec}, and it leaves a copy of the library behind after each crash.
 */
final class SqliteLibrary {
    private static final String PATH = "org.sqlite.lib.path";
    private static final String NAME = "org.sqlite.lib.name";

    private static final String MUSL = "Linux-Musl/";
    private static final Pattern MUSL_LIBRARY =
            Pattern.compile("(?m)/(ld-musl-[^/]*|libc\\.musl-[^/]*|[^/]*musl[^/]*/(lib/)?libc\\.so)$");
    private static final String WITHOUT_STORE = "With 'messages.store: false', the node works without SQLite";
    private static final AtomicBoolean LOADED = new AtomicBoolean();

    private SqliteLibrary() {}

    /** Loads the library through the temporary folder, or else through the data directory. */
    static synchronized void load(Path dataDirectory) throws IOException {
        if (LOADED.get() || System.getProperty(PATH) != null) {
            return;
        }
        String platform = platform(OSInfo.getNativeLibFolderPathForCurrentOS(), Path.of("/proc/self/maps"));
        byte[] library = bundled(platform);
        if (library == null) {
            loadFromSystem(platform);
            LOADED.set(true);
            return;
        }
        Path temporary = Path.of(System.getProperty("org.sqlite.tmpdir", System.getProperty("java.io.tmpdir")));
        List<String> failures = new ArrayList<>();
        for (Path folder : List.of(temporary, dataDirectory)) {
            try {
                loadThrough(folder, library);
                LOADED.set(true);
                return;
            } catch (Exception | LinkageError e) {
                failures.add(folder + " (" + reason(e) + ")");
            }
        }
        throw new IOException("SQLite cannot be loaded through " + String.join(" or ", failures)
                + ". It needs 2 MB in a folder without noexec, which the Java property org.sqlite.tmpdir can name. "
                + WITHOUT_STORE);
    }

    /** Returns the cause without the name of the temporary file, so that a repeated failure has the same text. */
    private static String reason(Throwable failure) {
        String text = failure instanceof IOException io ? FileTrouble.reason(io) : String.valueOf(failure.getMessage());
        return text.replaceAll("(?:^|(?<=: )).*?egoist-[0-9]+\\S*: ", "");
    }

    /**
     * Corrects the driver's name of this platform. The driver takes any mapped file with "musl" in its path for that C
     * library, such as a class archive in the home folder of a user called Muslu.
     */
    static String platform(String detected, Path maps) throws IOException {
        if (!detected.startsWith(MUSL) || !Files.isReadable(maps)) {
            return detected;
        }
        return MUSL_LIBRARY
                        .matcher(Files.readString(maps, StandardCharsets.ISO_8859_1))
                        .find()
                ? detected
                : "Linux/" + detected.substring(MUSL.length());
    }

    private static byte @Nullable [] bundled(String platform) throws IOException {
        try (InputStream in = SQLiteJDBCLoader.class.getResourceAsStream(
                "/org/sqlite/native/" + platform + "/" + LibraryLoaderUtil.getNativeLibName())) {
            return in == null ? null : in.readAllBytes();
        }
    }

    /** Lets the driver look in {@code java.library.path}. */
    private static void loadFromSystem(String platform) throws IOException {
        try {
            SQLiteJDBCLoader.initialize();
        } catch (Exception | LinkageError e) {
            throw new IOException(
                    "Egoist includes no SQLite for " + platform + ", and java.library.path has no "
                            + LibraryLoaderUtil.getNativeLibName() + ". " + WITHOUT_STORE,
                    e);
        }
    }

    private static void loadThrough(Path folder, byte[] library) throws Exception {
        String name = LibraryLoaderUtil.getNativeLibName();
        Path copy = Files.createTempFile(folder, "egoist-", name).toAbsolutePath();
        try {
            Files.write(copy, library, StandardOpenOption.WRITE);
            System.load(copy.toString()); // fails here, before the driver tries other places
            System.setProperty(PATH, String.valueOf(copy.getParent()));
            System.setProperty(NAME, String.valueOf(copy.getFileName()));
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
