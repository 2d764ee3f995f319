package egoist.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The data directory of a running node, locked against use by other nodes. Two nodes sharing a directory would have
 * the same identity and would overwrite each other's announcements throughout the overlay. The lock is released when
 * the process exits.
 */
final class DataDirectory implements AutoCloseable {
    private static final String LOCK = "lock";

    private final Path path;
    private final FileChannel lock;

    private DataDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /**
     * Opens and locks the directory, creating it if necessary.
     *
     * @throws IOException if it cannot be created or written, or another node uses it; the message names the directory
     */
    static DataDirectory open(Path path) throws IOException {
        try {
            Files.createDirectories(path);
        } catch (IOException e) {
            String why = Files.exists(path) ? "it is not a directory" : FileTrouble.reason(e);
            throw new IOException("the data directory " + path + " cannot be created: " + why, e);
        }
        FileChannel channel;
        try {
            channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new IOException("the data directory " + path + " cannot be written: " + FileTrouble.reason(e), e);
        }
        try {
            if (channel.tryLock() != null) {
                writePid(channel);
                return new DataDirectory(path, channel);
            }
        } catch (OverlappingFileLockException e) {
            // Another node in this process holds the lock. Report the same error as for another process.
        } catch (IOException e) {
            channel.close();
            throw new IOException("the data directory " + path + " cannot be locked: " + FileTrouble.reason(e), e);
        }
        channel.close();
        throw new IOException("another node runs on the data directory " + path + holder(path)
                + "; each node needs one of its own (data-dir)");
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

    Path path() {
        return path;
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            // The system releases the lock when the process exits.
        }
    }
}
