package egoist.node.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Wraps a connection of a Unix domain socket as a {@link Socket}, so that the node can forward it like a TCP
 * connection. The JDK offers Unix sockets only as channels, whose blocking reads have no timeout. This class therefore
 * waits with selectors.
 *
 * <p>Only the methods that forwarding needs are implemented, and TCP's socket options have no effect. In particular, a
 * Unix socket cannot be reset. If the forwarded connection is aborted, the application therefore sees a normal end of
 * the data.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // the state of the superclass is not used
final class UnixConnection extends Socket {
    private final SocketChannel channel;
    private final Path path;
    private final InputStream input = new Input();
    private final OutputStream output = new Output();
    private volatile int timeoutMillis;

    /** The selectors of the reading and the writing thread, by operation. Each is opened when it is first needed. */
    @GuardedBy("selectors")
    private final Map<Integer, Selector> selectors = new HashMap<>();

    /** Wraps a channel, which becomes usable with {@link #accepted} or {@link #connect()}. */
    UnixConnection(SocketChannel channel, Path path) throws SocketException {
        super((SocketImpl) null);
        this.channel = channel;
        this.path = path;
    }

    /** Prepares a channel that a listener has accepted, or closes it if that fails. */
    UnixConnection accepted() throws IOException {
        try {
            channel.configureBlocking(false);
            return this;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Connects to the service. Blocks while the service's backlog is full, until {@link #close} is called. */
    void connect() throws IOException {
        channel.connect(UnixDomainSocketAddress.of(path));
        channel.configureBlocking(false);
    }

    Path path() {
        return path;
    }

    /** Waits until the channel may be ready for an operation, and returns false if it is not. 0 means no timeout. */
    private boolean await(int operation, int millis) throws IOException {
        try {
            boolean ready = selector(operation).select(key -> {}, millis) > 0;
            if (Thread.currentThread().isInterrupted()) {
                throw new SocketException("interrupted");
            }
            return ready;
        } catch (ClosedSelectorException e) {
            throw new SocketException("Socket closed");
        }
    }

    private Selector selector(int operation) throws IOException {
        synchronized (selectors) {
            if (!channel.isOpen()) {
                throw new SocketException("Socket closed");
            }
            Selector selector = selectors.get(operation);
            if (selector == null) {
                selector = Selector.open();
                selectors.put(operation, selector);
                channel.register(selector, operation);
            }
            return selector;
        }
    }

    private final class Input extends InputStream {
        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
            int count = channel.read(buffer);
            while (count == 0 && length > 0) {
                int millis = timeoutMillis;
                boolean ready = await(SelectionKey.OP_READ, millis);
                count = channel.read(buffer);
                if (count == 0 && !ready && millis > 0) {
                    throw new SocketTimeoutException("Read timed out");
                }
            }
            return count;
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
            while (buffer.hasRemaining()) {
                if (channel.write(buffer) == 0) {
                    await(SelectionKey.OP_WRITE, 0);
                }
            }
        }
    }

    @Override
    public SocketChannel getChannel() {
        return channel;
    }

    @Override
    public InputStream getInputStream() {
        return input;
    }

    @Override
    public OutputStream getOutputStream() {
        return output;
    }

    @Override
    public void setSoTimeout(int millis) {
        timeoutMillis = millis;
    }

    @Override
    public void setSoLinger(boolean on, int seconds) {}

    @Override
    public void setTcpNoDelay(boolean on) {}

    @Override
    public void setKeepAlive(boolean on) {}

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return Set.of();
    }

    @Override
    public void shutdownInput() throws IOException {
        channel.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }

    /** Closes the selectors as well, which wakes waiting threads and releases the channel's file descriptor. */
    @Override
    public void close() throws IOException {
        synchronized (selectors) {
            try (channel) {
                for (Selector selector : selectors.values()) {
                    selector.close();
                }
            }
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
