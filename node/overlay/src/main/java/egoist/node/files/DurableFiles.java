package egoist.node.files;

import egoist.io.AccessLists;
import egoist.io.AtomicFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Writes files atomically and durably. The new contents are written to a temporary file, synced to disk and renamed
 * over the old file, so that a complete version exists even after a power cut.
 */
public final class DurableFiles {
    /** The suffix of the temporary file. */
    private static final String UNFINISHED = ".new";

    private DurableFiles() {}

    /**
     * The users that may read a written file.
     */
    public enum Readers {
        /**
         * Only the file's owner may read it. The file's group may read it too if the replaced file was readable by its
         * group but not by all users. For Windows, see {@link AccessLists}.
         */
        OWNER,
        /** All users may read it, whatever the umask. On Windows, it is as open as its folder. */
        EVERYONE
    }

    /**
     * Replaces a file, and creates its directory if it is missing.
     *
     * @throws IOException if that fails; the message names the file, which is unchanged
     */
    public static void write(Path file, byte[] contents, Readers readers) throws IOException {
        Path target = target(file);
        Path fresh = target.resolveSibling(target.getFileName() + UNFINISHED);
        Path directory = target.getParent();
        if (directory == null) {
            throw new FileSystemException(file.toString(), null, "it is a directory");
        }
        try {
            Files.createDirectories(directory);
            Files.deleteIfExists(fresh); // a killed process may have left a temporary file with other permissions
            AtomicFiles.replace(target, fresh, () -> {
                try (FileChannel channel = create(fresh, readers)) {
                    if (hasModes(fresh)) {
                        FileAccess.grant(fresh, target, readers);
                    } else if (readers == Readers.OWNER) {
                        AccessLists.restrict(fresh, target);
                    }
                    AtomicFiles.writeAndForce(channel, contents, true);
                }
            });
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            // The JDK's exception for a full disk does not name the file.
            FileSystemException named = new FileSystemException(file.toString(), null, e.getMessage());
            named.initCause(e);
            throw named;
        }
        force(directory);
    }

    /**
     * Returns the absolute path that {@link #write} replaces, which is the target of a symbolic link.
     *
     * @throws IOException if that target is missing, or root must not follow one of the links that lead to it
     */
    public static Path target(Path file) throws IOException {
        return SymbolicLinks.follow(file);
    }

    private static FileChannel create(Path file, Readers readers) throws IOException {
        if (readers == Readers.OWNER && AccessLists.govern(file)) {
            return AccessLists.createUnshared(file);
        }
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        return hasModes(file)
                ? FileChannel.open(file, options, PosixFilePermissions.asFileAttribute(FileAccess.mode(readers)))
                : FileChannel.open(file, options);
    }

    private static boolean hasModes(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Syncs the directory, so that the rename is durable. Does nothing on systems that cannot open a directory. */
    private static void force(Path directory) {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException e) {
            return;
        }
    }

    /** Returns whether a file holds only zero bytes and white space. A power cut can leave a file in this state. */
    public static boolean isBlank(Path file) throws IOException {
        for (byte each : Files.readAllBytes(file)) {
            if (each != 0 && !Character.isWhitespace(each)) {
                return false;
            }
        }
        return true;
    }
}
