package egoist.node.files;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import egoist.io.AccessLists;
import egoist.io.FileTrouble;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Undoes a command's changes to files if the command fails. Before the command creates or replaces a file, it calls
 * {@link #watch}, which remembers the file's current state. On success, the command calls {@link #keep}. Otherwise,
 * closing this object restores the files, and removes the folders that were created for them. This class is
 * thread-safe.
 */
public final class FileChanges implements AutoCloseable {
    private final Consumer<String> warnings;

    /** The latest change comes first. On a full disk, undoing it makes room for the earlier ones. */
    private final Deque<Undo> steps = new ArrayDeque<>();

    /** After Ctrl-C, the command's thread keeps running while another one undoes its changes. */
    private boolean undone;

    private interface Undo {
        void run() throws IOException;
    }

    /** @param warnings receives a line for each file that cannot be put back */
    public FileChanges(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /** Records the present state of files, which need not exist. Fails once the changes have been undone. */
    public synchronized void watch(Path... files) throws IOException {
        if (undone) {
            throw new InterruptedIOException("the command was interrupted, and its changes were undone");
        }
        for (Path file : files) {
            if (Files.isRegularFile(file)) {
                byte[] contents = Files.readAllBytes(DurableFiles.target(file));
                FileTime modified = Files.getLastModifiedTime(file);
                PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
                PosixFileAttributes attributes = view == null ? null : view.readAttributes();
                List<AclEntry> accessList = AccessLists.read(file);
                steps.push(() -> {
                    restore(file, contents, modified, attributes);
                    AccessLists.write(file, accessList);
                });
            } else {
                Path folder = file.toAbsolutePath().getParent();
                if (folder != null) {
                    DurableFiles.target(folder); // the command may create the file by other means
                }
                watchMissing(file.toAbsolutePath());
            }
        }
    }

    private void watchMissing(@Nullable Path path) {
        if (path != null && Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
            watchMissing(path.getParent());
            steps.push(() -> remove(path));
        }
    }

    private static void remove(Path path) throws IOException {
        try {
            Files.deleteIfExists(path);
        } catch (DirectoryNotEmptyException e) {
            // It holds files that are not this command's, or the log that explains the failure.
        }
    }

    private static void restore(Path file, byte[] contents, FileTime modified, @Nullable PosixFileAttributes before)
            throws IOException {
        if (!Files.exists(file) || !Arrays.equals(contents, Files.readAllBytes(file))) {
            DurableFiles.write(file, contents, DurableFiles.Readers.OWNER);
            Files.setLastModifiedTime(file, modified); // a class-data archive needs the jar's original time
        }
        if (before != null) {
            PosixFileAttributeView view = Files.getFileAttributeView(
                    DurableFiles.target(file), PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            PosixFileAttributes now = view.readAttributes();
            if (!now.permissions().equals(before.permissions())) {
                view.setPermissions(before.permissions());
            }
            if (!now.owner().equals(before.owner())) { // root restores the files of a service
                view.setOwner(before.owner());
            }
            if (!now.group().equals(before.group())) {
                view.setGroup(before.group());
            }
        }
    }

    /** Makes the changes so far permanent. */
    public synchronized void keep() {
        steps.clear();
    }

    /** Undoes the changes that were not kept. Returns whether there were some, and all are undone. */
    @CanIgnoreReturnValue
    public synchronized boolean undo() {
        undone = true;
        boolean whole = !steps.isEmpty();
        while (!steps.isEmpty()) {
            try {
                steps.pop().run();
            } catch (IOException e) {
                warnings.accept("could not undo a change: " + FileTrouble.text(e));
                whole = false;
            }
        }
        return whole;
    }

    @Override
    public void close() {
        undo();
    }
}
