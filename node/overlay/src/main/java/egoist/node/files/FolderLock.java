package egoist.node.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Makes the commands that set up a node, such as {@code egoist node join}, take turns in the folder of its
 * configuration. Two at once would mix their keys, and the one that fails would delete the other's files. The lock's
 * file exists only while a command runs, or after one was killed.
 */
public final class FolderLock implements AutoCloseable {
    private static final String NAME = ".egoist-setup.lock";
    private static final long POLL_MILLIS = 100;

    private final FileChanges created = new FileChanges(warning -> {});
    private final Path file;
    private final FileChannel channel;

    /**
     * Waits for the lock of a configuration file's folder, which is created if necessary.
     *
     * @param waiting runs once if another command has the lock
     */
    public FolderLock(Path configuration, Runnable waiting) throws IOException, InterruptedException {
        this.file = configuration.toAbsolutePath().resolveSibling(NAME);
        FileChannel taken = tryTake();
        if (taken == null) {
            waiting.run();
        }
        while (taken == null) {
            Thread.sleep(POLL_MILLIS);
            taken = tryTake();
        }
        this.channel = taken;
    }

    /** Returns whether a command may be at work in a configuration file's folder. */
    public static boolean mayBeHeld(Path configuration) {
        return Files.isWritable(configuration.resolveSibling(NAME));
    }

    private @Nullable FileChannel tryTake() throws IOException {
        Path folder = file.resolveSibling("");
        if (!Files.isDirectory(folder)) {
            created.watch(folder);
            Files.createDirectories(folder);
        }
        DurableFiles.target(folder);
        FileChannel opened;
        try {
            opened = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            if (Files.isDirectory(folder)) {
                throw e;
            }
            return null; // a command that failed has just removed the folder
        }
        boolean taken = false;
        try {
            taken = opened.tryLock() != null && (opened.size() == 0 || isNamed(opened));
        } catch (OverlappingFileLockException e) {
            // Another thread has it.
        } finally {
            if (!taken) {
                opened.close();
            }
        }
        return taken ? opened : null;
    }

    /** Returns whether a file with contents is the one in the folder, and so was not marked by {@link #close}. */
    private boolean isNamed(FileChannel opened) throws IOException {
        return file.toFile().length() == opened.size();
    }

    @Override
    public synchronized void close() {
        if (!channel.isOpen()) {
            return; // the file may be another command's by now
        }
        try (channel) {
            // Another command may have opened the file before its deletion. The byte makes that command start again.
            Files.delete(file);
            channel.write(ByteBuffer.allocate(1));
        } catch (IOException e) {
            // The file has no effect without its lock.
        }
        created.undo(); // a folder that holds files stays
    }
}
