package egoist.node.files;

import egoist.node.files.DurableFiles.Readers;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;

/**
 * Sets the POSIX permissions and the owner of a file that {@link DurableFiles} has just created and still has open. A
 * command that runs as root may write into a folder that belongs to an unprivileged user. That user could replace the
 * new file with a symbolic link at any moment, and so trick root into changing another file. On Linux, this class
 * therefore applies the changes through the open file descriptor, and not through the file's name.
 */
final class FileAccess {
    /** Java cannot change the mode of a channel, but Linux has a name here for each open file. */
    private static final Path OPEN_FILES = Path.of("/proc/self/fd");

    private FileAccess() {}

    /** Returns the mode to create a file with. */
    static Set<PosixFilePermission> mode(Readers readers) {
        return PosixFilePermissions.fromString(readers == Readers.EVERYONE ? "rw-r--r--" : "rw-------");
    }

    /**
     * Overrides the umask for a public file, and copies the owner and group of the replaced file. Otherwise a command run as root
     * would leave a file that the node's user cannot read.
     *
     * @param fresh a file that this process has created, and still has open
     * @param replaced need not exist
     * @throws IOException if another file has taken the place of the new one
     */
    static void grant(Path fresh, Path replaced, Readers readers) throws IOException {
        PosixFileAttributes now = Files.readAttributes(fresh, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        PosixFileAttributes old =
                Files.exists(replaced) ? Files.readAttributes(replaced, PosixFileAttributes.class) : now;
        boolean widens = readers == Readers.EVERYONE && !now.permissions().equals(mode(readers));
        boolean shares = readers == Readers.OWNER
                && PosixFilePermissions.toString(old.permissions()).matches("...r..---");
        if (!widens && !shares && old.owner().equals(now.owner()) && old.group().equals(now.group())) {
            return;
        }
        PosixFileAttributeView view = viewOfOpenFile(fresh, now);
        try {
            if (widens) {
                view.setPermissions(mode(readers));
            }
            if (!old.owner().equals(now.owner())) {
                view.setOwner(old.owner());
            }
            if (!old.group().equals(now.group())) {
                view.setGroup(old.group());
            }
            if (shares) {
                view.setPermissions(PosixFilePermissions.fromString("rw-r-----"));
            }
        } catch (FileSystemException e) {
            // Only root may change a file's owner, and some file systems, such as FAT, give all files one mode.
        }
    }

    private static PosixFileAttributeView viewOfOpenFile(Path fresh, PosixFileAttributes found) throws IOException {
        if (Files.isReadable(OPEN_FILES)) {
            try (DirectoryStream<Path> open = Files.newDirectoryStream(OPEN_FILES)) {
                for (Path descriptor : open) {
                    if (isSameFile(descriptor, found)) {
                        return Files.getFileAttributeView(descriptor, PosixFileAttributeView.class);
                    }
                }
            }
        } else if (found.isRegularFile()) {
            return Files.getFileAttributeView(fresh, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        }
        throw new FileSystemException(fresh.toString(), null, "another process has replaced it");
    }

    private static boolean isSameFile(Path descriptor, PosixFileAttributes found) {
        try {
            return Objects.equals(
                    Files.readAttributes(descriptor, PosixFileAttributes.class).fileKey(), found.fileKey());
        } catch (IOException e) {
            return false; // another thread has closed it meanwhile
        }
    }
}
