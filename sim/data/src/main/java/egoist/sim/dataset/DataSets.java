package egoist.sim.dataset;

import egoist.io.AtomicFiles;
import egoist.io.FileTrouble;
import egoist.io.Sha256;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.dataset.DataSet.RemoteFile;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Looks up public data sets of network measurements by name, and downloads their files into a cache on disk when they
 * are first needed. A file is stored as {@code CACHE/NAME/FILE} only once it is complete and has the expected SHA-256
 * digest. The digest is checked again before each use. Several threads and processes may share a cache.
 */
public final class DataSets {
    private final List<DataSet> catalogue;
    private final Path folder;
    private final Downloader downloader;

    /**
     * The downloads that have failed, which are not tried again. A sweep reads its scenario once for each combination
     * of parameters, and must not wait for a failing download each time.
     */
    private final Map<RemoteFile, RefusalException> failures = new HashMap<>();

    /**
     * Creates a cache that the environment configures.
     *
     * @param environment read for {@code XDG_CACHE_HOME}, {@code HOME}, {@code EGOIST_DATA_MIRROR} and the proxy variables
     * @param retryPause the pause before the second attempt of a download; it doubles for each further one
     * @param progress receives the progress of downloads
     */
    DataSets(List<DataSet> catalogue, Map<String, String> environment, Duration retryPause, PrintWriter progress) {
        this(catalogue, folder(environment), new Downloader(environment, retryPause, progress));
    }

    private DataSets(List<DataSet> catalogue, Path folder, Downloader downloader) {
        this.catalogue = List.copyOf(catalogue);
        this.folder = folder;
        this.downloader = downloader;
    }

    /**
     * Returns the same data sets without leaving out their faulty measurements. This is needed to merge stored results
     * that were computed with those measurements.
     */
    public DataSets asPublished() {
        List<DataSet> whole = catalogue.stream()
                .map(set -> new DataSet(
                        set.name(),
                        set.quantity(),
                        set.description(),
                        set.licence(),
                        set.credit(),
                        set.settings(),
                        List.of(),
                        set.files()))
                .toList();
        return new DataSets(whole, folder, downloader);
    }

    /** Returns Egoist's catalogue with this user's cache; progress goes to standard error. */
    public static DataSets ofUser() {
        return ofUser(new PrintWriter(System.err, true, Charset.defaultCharset()));
    }

    /** Returns Egoist's catalogue with this user's cache. */
    public static DataSets ofUser(PrintWriter progress) {
        return new DataSets(Catalogue.ALL, System.getenv(), Duration.ofSeconds(1), progress);
    }

    /**
     * Returns the cache folder: below {@code XDG_CACHE_HOME}, or else below the user's home. A relative path in that
     * variable is ignored, as the XDG specification requires.
     */
    private static Path folder(Map<String, String> environment) {
        Path cache = Path.of(environment.getOrDefault("XDG_CACHE_HOME", ""));
        if (cache.isAbsolute()) {
            return cache.resolve("egoist");
        }
        Path home = Path.of(environment.getOrDefault("HOME", ""));
        return (home.isAbsolute() ? home : Path.of(System.getProperty("user.home"))).resolve(".cache/egoist");
    }

    /** Returns all data sets, in the order of the documentation. */
    public List<DataSet> all() {
        return catalogue;
    }

    /** Returns the data set of that name. */
    public Optional<DataSet> find(String name) {
        return catalogue.stream().filter(set -> set.name().equals(name)).findFirst();
    }

    /** Returns the folder of the cache, which need not exist. */
    public Path folder() {
        return folder;
    }

    /** Returns whether an intact copy of a file is in the cache. */
    public boolean isCached(DataSet set, RemoteFile file) {
        Path copy = path(set, file);
        try {
            return Files.size(copy) == file.bytes()
                    && Sha256.of(Files.readAllBytes(copy)).equals(file.sha256());
        } catch (IOException e) {
            return false;
        }
    }

    private Path path(DataSet set, RemoteFile file) {
        return folder.resolve(set.name()).resolve(file.name());
    }

    /**
     * Returns the path of an intact copy of a file, which is downloaded if necessary.
     *
     * @throws IllegalArgumentException if that fails; the message explains how to supply the file by hand
     */
    public synchronized Path fetch(DataSet set, RemoteFile file) {
        RefusalException earlier = failures.get(file);
        if (earlier != null) {
            throw earlier;
        }
        if (!isCached(set, file)) {
            try {
                download(set, file);
            } catch (RefusalException e) {
                failures.put(file, e);
                throw e;
            }
        }
        return path(set, file);
    }

    private void download(DataSet set, RemoteFile file) {
        Path copy = path(set, file);
        Path directory = folder.resolve(set.name());
        try {
            Files.createDirectories(directory);
            boolean damaged = Files.deleteIfExists(copy);
            byte[] content;
            try {
                content = downloader.download(file);
            } catch (IOException e) {
                throw new RefusalException(unavailable(set, file, damaged, e), e);
            }
            // Unlike Files.createTempFile, creating the file this way respects the umask, so that a group of users can
            // share a cache.
            Path partial =
                    File.createTempFile("download", ".part", directory.toFile()).toPath();
            AtomicFiles.replace(copy, partial, () -> Files.write(partial, content));
        } catch (IOException e) {
            throw new RefusalException(
                    "cannot store data set '" + set.name() + "' in " + directory + ": "
                            + FileTrouble.reason(e)
                            + "; set XDG_CACHE_HOME to a folder that you can write to",
                    e);
        }
    }

    private String unavailable(DataSet set, RemoteFile file, boolean damaged, IOException cause) {
        return "cannot download data set '" + set.name() + "': " + cause.getMessage()
                + (damaged ? "; the copy in the cache was damaged and has been removed" : "")
                + ". To work offline, fetch " + file.address() + " elsewhere and put it in the folder "
                + folder.resolve(set.name()) + " as " + file.name();
    }
}
