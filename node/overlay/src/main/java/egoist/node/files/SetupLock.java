package egoist.node.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A file lock in a node's data directory that a setup command, such as {@code egoist node join}, holds until it has
 * finished. The command starts the node before it knows whether the setup will succeed, and discards the node's data if
 * the setup fails. While the lock is held, the node therefore refuses published messages and persistent subscriptions,
 * which could be lost. If the command is killed, it discards nothing, and the operating system releases the lock.
 */
public final class SetupLock implements AutoCloseable {
    private static final String NAME = "setup.lock";

    private final Path file;
    private final FileChannel channel;

    /** Takes the lock of a data directory on which no node runs yet. */
    public SetupLock(Path directory) throws IOException {
        this.file = DurableFiles.target(directory).resolve(NAME);
        Files.deleteIfExists(file);
        this.channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            PosixFileAttributeView view =
                    Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            if (view != null) { // a service runs as another user
                view.setPermissions(PosixFilePermissions.fromString("rw-r--r--"));
            }
            channel.lock();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    public static boolean isHeld(Path directory) {
        try (FileChannel probe = FileChannel.open(directory.resolve(NAME), StandardOpenOption.READ)) {
            return probe.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        try (channel) {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            // The file has no effect without its lock.
        }
    }
}
