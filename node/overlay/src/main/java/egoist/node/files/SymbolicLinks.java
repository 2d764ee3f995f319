package egoist.node.files;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;

/**
 * Resolves the symbolic links in the path of a file that is about to be written, and protects root from symlink
 * attacks. A command that runs as root may write into a folder of an unprivileged user, who could plant a link to any
 * file on the machine. When running as root, this class therefore follows a link only if the link belongs to root, or
 * to the owner of the link's target.
 */
final class SymbolicLinks {
    private static final String ROOT = "root";

    private SymbolicLinks() {}

    static Path follow(Path file) throws IOException {
        if (ROOT.equals(System.getProperty("user.name"))
                && file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            checkParts(file.toAbsolutePath());
        }
        return Files.isSymbolicLink(file) ? file.toRealPath() : file.toAbsolutePath();
    }

    /** Checks each link in a path, and those in the path to which it leads. */
    private static void checkParts(Path path) throws IOException {
        for (Path part = path; part != null; part = part.getParent()) {
            if (Files.isSymbolicLink(part)) {
                check(part, part.toRealPath()); // fails for a loop, so the recursion ends
                checkParts(part.resolveSibling(Files.readSymbolicLink(part)));
            }
        }
    }

    private static void check(Path link, Path target) throws IOException {
        UserPrincipal owner = Files.getOwner(link, LinkOption.NOFOLLOW_LINKS);
        if (!owner.getName().equals(ROOT) && !owner.equals(Files.getOwner(target, LinkOption.NOFOLLOW_LINKS))) {
            throw new FileSystemException(
                    link.toString(),
                    null,
                    "root does not write through this symbolic link, because it belongs to " + owner.getName()
                            + ", and its target " + target
                            + " does not. Delete the link, or if it is meant to be there, give it to root with 'chown -h root'");
        }
    }
}
