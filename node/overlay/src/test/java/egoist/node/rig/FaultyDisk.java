package egoist.node.rig;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.StandardOpenOption;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A view of the real file system that a test can fill up or make read-only, even as root. */
public final class FaultyDisk extends FileSystem {
    public enum State {
        HEALTHY,
        FULL,
        READ_ONLY
    }

    private final FileSystem real = FileSystems.getDefault();
    private final FileSystemProvider files = real.provider();
    private final Provider provider = new Provider();
    private volatile State state = State.HEALTHY;

    public void set(State next) {
        state = next;
    }

    /** Returns a real path as seen through this disk. */
    public Path mount(Path path) {
        return (Path) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Path.class}, new Mounted(this, path));
    }

    private static Path real(Path path) {
        return Proxy.isProxyClass(path.getClass()) ? ((Mounted) Proxy.getInvocationHandler(path)).path : path;
    }

    /** Returns the real path of a file that is to be changed. A full disk refuses only new files, as which nodes write all state. */
    private Path changed(Path path) throws IOException {
        if (state == State.READ_ONLY || (state == State.FULL && Files.notExists(real(path)))) {
            throw new FileSystemException(
                    path.toString(), null, state == State.FULL ? "No space left on device" : "Read-only file system");
        }
        return real(path);
    }

    private record Mounted(FaultyDisk disk, Path path) implements InvocationHandler {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            Object[] plain = Stream.ofNullable(arguments)
                    .flatMap(Stream::of)
                    .map(one -> one instanceof Path other ? real(other) : one)
                    .toArray();
            try {
                Object result = method.invoke(path, plain);
                return result instanceof Path other ? disk.mount(other) : result instanceof FileSystem ? disk : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }

    private record Listing(List<Path> paths) implements DirectoryStream<Path> {
        @Override
        public Iterator<Path> iterator() {
            return paths.iterator();
        }

        @Override
        public void close() {
            /* It holds no handle. */
        }
    }

    private final class Provider extends FileSystemProvider {
        @Override
        public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
                throws IOException {
            return files.newFileChannel(
                    options.contains(StandardOpenOption.WRITE) ? changed(path) : real(path), options, attributes);
        }

        @Override
        public SeekableByteChannel newByteChannel(
                Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
            return newFileChannel(path, options, attributes);
        }

        @Override
        public DirectoryStream<Path> newDirectoryStream(Path folder, DirectoryStream.Filter<? super Path> filter)
                throws IOException {
            List<Path> paths = new ArrayList<>();
            try (DirectoryStream<Path> all = files.newDirectoryStream(real(folder), filter)) {
                all.forEach(path -> paths.add(mount(path)));
            }
            return new Listing(paths);
        }

        @Override
        public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
            files.createDirectory(Files.exists(real(path)) ? real(path) : changed(path), attributes);
        }

        @Override
        public void delete(Path path) throws IOException {
            files.delete(Files.exists(real(path)) ? changed(path) : real(path));
        }

        @Override
        public void copy(Path from, Path to, CopyOption... options) throws IOException {
            files.copy(real(from), changed(to), options);
        }

        @Override
        public void move(Path from, Path to, CopyOption... options) throws IOException {
            files.move(changed(from), real(to), options);
        }

        @Override
        public void setAttribute(Path path, String name, Object value, LinkOption... options) throws IOException {
            files.setAttribute(changed(path), name, value, options);
        }

        @Override
        public void checkAccess(Path path, AccessMode... modes) throws IOException {
            files.checkAccess(List.of(modes).contains(AccessMode.WRITE) ? changed(path) : real(path), modes);
        }

        @Override
        public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
            return files.getFileAttributeView(real(path), type, options);
        }

        @Override
        public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
                throws IOException {
            return files.readAttributes(real(path), type, options);
        }

        @Override
        public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) throws IOException {
            return files.readAttributes(real(path), names, options);
        }

        @Override
        public boolean isSameFile(Path one, Path other) throws IOException {
            return files.isSameFile(real(one), real(other));
        }

        @Override
        public boolean isHidden(Path path) throws IOException {
            return files.isHidden(real(path));
        }

        @Override
        public FileStore getFileStore(Path path) throws IOException {
            return files.getFileStore(real(path));
        }

        @Override
        public String getScheme() {
            return "faulty";
        }

        @Override
        public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileSystem getFileSystem(URI uri) {
            return FaultyDisk.this;
        }

        @Override
        public Path getPath(URI uri) {
            return mount(files.getPath(uri));
        }
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return state == State.READ_ONLY;
    }

    @Override
    public String getSeparator() {
        return real.getSeparator();
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return real.getRootDirectories();
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return real.getFileStores();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return real.supportedFileAttributeViews();
    }

    @Override
    public Path getPath(String first, String... more) {
        return mount(real.getPath(first, more));
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
        return real.getPathMatcher(pattern);
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        return real.getUserPrincipalLookupService();
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException();
    }
}
