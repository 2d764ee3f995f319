package egoist.sim.report.results;

import egoist.cli.UserError;
import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Converts between absolute paths and the paths stored in a result folder's {@code manifest.json}. Stored paths are
 * relative to the result folder, and use forward slashes. If a file is inside the user's home folder and the result
 * folder is not, the stored path begins with {@code ~}, so that it does not reveal the user's name. Manifests written
 * by commits 915b121 and 3876b80 hold absolute paths, which are used as they are.
 */
public final class ManifestPaths {
    private static final String HOME = "~";

    private final Path folder;
    private final Path home;

    /** Creates a converter for a results folder and the current user's home folder. */
    public ManifestPaths(Path results) {
        this(results, Path.of(System.getProperty("user.home")));
    }

    ManifestPaths(Path results, Path home) {
        this.folder = real(results);
        this.home = real(home);
    }

    /** Resolves symbolic links, so that {@code ..} means the same by whichever path a folder is reached. */
    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path.toAbsolutePath().normalize();
        }
    }

    /** Returns the results folder, without symbolic links. */
    public Path folder() {
        return folder;
    }

    /** Returns a path as it is written in the manifest. */
    public String record(Path path) {
        Path absolute = path.toAbsolutePath().normalize();
        Path recorded = absolute;
        if (absolute.startsWith(home) && !folder.startsWith(home)) {
            recorded = Path.of(HOME).resolve(home.relativize(absolute));
        } else if (folder.getRoot() != null && absolute.startsWith(folder.getRoot())) {
            recorded = folder.relativize(absolute);
        }
        return recorded.toString().isEmpty() ? "." : recorded.toString().replace(File.separatorChar, '/');
    }

    /** Replaces the home folder by {@code ~} if the text is a path inside the home folder. */
    public String withoutHome(String text) {
        return text.startsWith(home + File.separator)
                ? HOME + text.substring(home.toString().length())
                : text;
    }

    /** Converts a path from the manifest to an absolute path on this machine. */
    public Path resolve(String recorded) {
        return (recorded.equals(HOME) || recorded.startsWith(HOME + "/")
                        ? home.resolve(parse("." + recorded.substring(HOME.length())))
                        : folder.resolve(parse(recorded)))
                .normalize();
    }

    /**
     * Returns a path from the manifest without its leading {@code ..} or {@code ~} elements. This remainder does not
     * depend on where the results folder is.
     */
    public static Path tail(String recorded) {
        return parse(recorded.replaceFirst("^((\\.\\.|~)/)+", ""));
    }

    private static Path parse(String recorded) {
        try {
            return Path.of(recorded);
        } catch (InvalidPathException e) {
            throw new UserError("the manifest has a path that is invalid here: " + e.getMessage(), e);
        }
    }
}
