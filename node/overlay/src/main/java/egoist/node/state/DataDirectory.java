package egoist.node.state;

import egoist.io.FileTrouble;
import egoist.node.view.NodeProblem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Opens the directory in which a node keeps its state, and locks it against use by a second node. Two nodes that shared
 * a directory would have the same id, and would overwrite each other's link-state announcements throughout the overlay.
 * The lock is released when the process exits. If the directory is not writable, the node runs without the lock until
 * the lock file can be written.
 */
public final class DataDirectory implements AutoCloseable {
    private static final String LOCK = "lock";

    private final Path path;
    private final StoredTime time;
    private @Nullable FileChannel lock;

    private DataDirectory(Path path) {
        this.path = path;
        this.time = new StoredTime(path);
    }

    /**
     * Opens and locks the directory, creating it if necessary.
     *
     * @throws IOException if it cannot be created or read, or another node uses it; the message names the directory
     */
    public static DataDirectory open(Path path) throws IOException {
        try {
            Files.createDirectories(path);
        } catch (IOException e) {
            String why = Files.exists(path) ? "it is not a directory" : FileTrouble.reason(e);
            throw new IOException("the data directory " + path + " cannot be created: " + why, e);
        }
        if (!Files.isReadable(path)) { // it may hold revocation lists
            throw new IOException("the data directory " + path + " cannot be read: permission denied");
        }
        DataDirectory directory = new DataDirectory(path);
        directory.lock();
        return directory;
    }

    /**
     * Takes the lock if it is not held yet and its file can be written.
     *
     * @throws IOException if another node uses the directory
     */
    public synchronized void lock() throws IOException {
        if (lock != null) {
            return;
        }
        FileChannel channel;
        try {
            channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            if (isLocked(path.resolve(LOCK))) {
                throw inUse();
            }
            return;
        }
        try {
            if (channel.tryLock() != null) {
                writePid(channel);
                lock = channel;
                return;
            }
        } catch (OverlappingFileLockException e) {
            // Another node in this process holds the lock. Report the same error as for another process.
        } catch (IOException e) {
            channel.close();
            throw new IOException("the data directory " + path + " cannot be locked: " + FileTrouble.reason(e), e);
        }
        channel.close();
        throw inUse();
    }

    private IOException inUse() {
        return new IOException("another node runs on the data directory " + path + holder(path)
                + "; stop it first, or give this node another one (data-dir)");
    }

    /** Returns whether a running node has locked a file, as far as this user may know. */
    public static boolean isLocked(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException e) {
            return true; // by this process
        } catch (IOException e) {
            return false;
        }
    }

    /** Describes a failed write. The text names no file, so that a full disk counts as one problem. */
    public static NodeProblem unwritable(Path directory, IOException cause) {
        return NodeProblem.warning(
                NodeProblem.Cause.DISK,
                "the node cannot save its state in " + directory + ": " + FileTrouble.reason(cause));
    }

    /** Writes this process's id into the lock file for error messages. Failures, such as a full disk, are ignored. */
    private static void writePid(FileChannel channel) {
        byte[] text = (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII);
        try {
            channel.truncate(0);
            channel.write(ByteBuffer.wrap(text));
        } catch (IOException e) {
            // If the process id cannot be written, the only consequence is that another node's error message lacks it.
        }
    }

    private static String holder(Path path) {
        try {
            String pid = Files.readString(path.resolve(LOCK), StandardCharsets.US_ASCII)
                    .strip();
            return pid.matches("[0-9]{1,10}") ? " (process " + pid + ")" : "";
        } catch (IOException e) {
            return "";
        }
    }

    public StoredTime time() {
        return time;
    }

    @Override
    public synchronized void close() {
        try {
            if (lock != null) {
                lock.close();
            }
        } catch (IOException e) {
            // The system releases the lock when the process exits.
        }
    }
}
