package egoist.node.stream;

import egoist.io.FileTrouble;
import egoist.node.stream.rule.Forward;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Objects;

/**
 * Listens on a Unix domain socket whose connections the node forwards to another member. It creates the socket's file
 * with the configured permissions, and deletes the file when it stops listening.
 */
final class UnixListener implements Forwards.Server {
    // The file type bits of a file's mode, and their value for a socket; see inode(7).
    private static final int TYPE_MASK = 0xF000;
    private static final int TYPE_SOCKET = 0xC000;

    private final ServerSocketChannel channel;
    private final Path path;
    private final Object fileKey;

    private UnixListener(ServerSocketChannel channel, Path path) throws IOException {
        this.channel = channel;
        this.path = path;
        this.fileKey = fileKey(path);
    }

    /**
     * Creates the socket. Replaces a socket on which nothing listens, such as one that a killed node left behind.
     *
     * @throws IOException if the path is in use or is another kind of file; the message does not repeat the path
     */
    static UnixListener open(Forward.UnixSocket socket, int backlog) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            removeIfStale(socket.path());
            bind(channel, socket, backlog);
            return new UnixListener(channel, socket.path());
        } catch (IOException | UnsupportedOperationException e) {
            channel.close();
            throw new IOException(reason(e), e);
        }
    }

    private static String reason(Exception e) {
        if (e instanceof NoSuchFileException) {
            return "its directory does not exist";
        }
        if (e instanceof AccessDeniedException) {
            return "this node's user may not write to its directory";
        }
        return e instanceof IOException ? FileTrouble.reason(e) : "this system has no Unix file permissions";
    }

    private static void removeIfStale(Path path) throws IOException {
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        int mode = (Integer) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS);
        if ((mode & TYPE_MASK) != TYPE_SOCKET) {
            throw new IOException("the file exists and is not a socket, so it is not replaced");
        }
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            probe.configureBlocking(false); // a blocking call would hang on a listener whose backlog is full
            probe.connect(UnixDomainSocketAddress.of(path));
        } catch (ConnectException e) {
            Files.delete(path);
            return;
        }
        throw new IOException("another program listens on it");
    }

    /**
     * Binds the socket in a private directory, sets its mode, and then moves it into place. Java cannot set the umask,
     * so a socket that was bound in place would be open to other users for a moment.
     */
    private static void bind(ServerSocketChannel channel, Forward.UnixSocket socket, int backlog) throws IOException {
        // The names are short because the temporary path must fit into a socket address too.
        String name = "." + HexFormat.of().toHexDigits((short) new SecureRandom().nextInt());
        Path directory = Files.createDirectory(
                socket.path().resolveSibling(name),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path temporary = directory.resolve("s");
        try {
            channel.bind(UnixDomainSocketAddress.of(temporary), backlog);
            Files.setAttribute(temporary, "unix:mode", socket.mode());
            Files.move(temporary, socket.path());
        } finally {
            Files.deleteIfExists(temporary);
            Files.delete(directory);
        }
    }

    private static Object fileKey(Path path) throws IOException {
        BasicFileAttributes attributes =
                Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return Objects.requireNonNullElse(attributes.fileKey(), path);
    }

    @Override
    public Socket accept() throws IOException {
        return new UnixConnection(channel.accept(), path).accepted();
    }

    /** Stops listening and removes the file, unless another program has replaced it. */
    @Override
    public void close() throws IOException {
        try (channel) {
            if (fileKey(path).equals(fileKey)) {
                Files.delete(path);
            }
        }
    }
}
