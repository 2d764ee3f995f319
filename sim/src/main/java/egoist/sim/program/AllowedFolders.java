package egoist.sim.program;

import egoist.protocol.annotation.Internal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The folders from which the user allows scenarios to start programs. They are stored one per line in the user's
 * configuration.
 *
 * @hidden
 */
@Internal
public final class AllowedFolders {
    private final Path file;

    /**
     * Creates a list that is stored in the given file.
     *
     * @param file path of the list; the file need not exist
     */
    public AllowedFolders(Path file) {
        this.file = file;
    }

    /** Returns the current user's list, stored in {@code $XDG_CONFIG_HOME/egoist} or {@code ~/.config/egoist}. */
    public static AllowedFolders ofUser() {
        String given = System.getProperty("egoist.config");
        String shared = System.getenv("XDG_CONFIG_HOME");
        String home = System.getenv().getOrDefault("HOME", "");
        Path folder = given != null
                ? Path.of(given)
                : shared != null && Path.of(shared).isAbsolute()
                        ? Path.of(shared, "egoist")
                        : Path.of(
                                Path.of(home).isAbsolute() ? home : System.getProperty("user.home"),
                                ".config",
                                "egoist");
        return new AllowedFolders(folder.resolve("allowed-folders"));
    }

    /** Returns the allowed folders. */
    public List<Path> list() {
        try {
            return Files.readAllLines(file, StandardCharsets.UTF_8).stream()
                    .filter(line -> !line.isBlank())
                    .map(Path::of)
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /** Returns whether a file or folder is inside an allowed folder, after resolving symbolic links. */
    public boolean cover(Path path) {
        Path real = real(path);
        return real != null && list().stream().anyMatch(real::startsWith);
    }

    /** Allows a folder and its subfolders. Returns the folder's path with symbolic links resolved. */
    public Path allow(Path folder) throws IOException {
        Path real = folder.toRealPath();
        SortedSet<Path> folders = new TreeSet<>(list());
        if (folders.add(real)) {
            write(folders);
        }
        return real;
    }

    /** Removes a folder from the list. Returns false if it was not listed. */
    public boolean forbid(Path folder) throws IOException {
        SortedSet<Path> folders = new TreeSet<>(list());
        Path real = real(folder);
        boolean known = folders.remove(folder.toAbsolutePath().normalize());
        known |= real != null && folders.remove(real);
        if (known) {
            write(folders);
        }
        return known;
    }

    private void write(SortedSet<Path> folders) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        Path temporary = Files.createTempFile(folder, "allowed", ".tmp");
        try {
            Files.write(temporary, folders.stream().map(Path::toString).toList(), StandardCharsets.UTF_8);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private static @Nullable Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return null;
        }
    }
}
