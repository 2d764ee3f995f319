package egoist.node.transport.link;

import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.socket.BatchingOutputStream;
import egoist.node.transport.socket.ReadAhead;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the TCP socket on which two nodes run TLS for application data. The node that accepts the connection may reply
 * with a refusal message instead of starting TLS. This wrapper recognises that message by the first byte of input, and
 * throws an exception. It can also batch its output.
 *
 * <p>This class extends {@link Socket}, and must delegate every method that TLS calls to the wrapped socket. A method
 * that is merely inherited would open a second file descriptor, which only the garbage collector closes.
 */
public final class HopSocket extends Socket {
    private final Socket plain;
    private int port;
    private final ReadAhead in;
    private final BatchingOutputStream out;

    /** Decodes a response that is a refusal record instead of TLS. */
    public interface Refusals {
        /** Reads the rest of the record whose first byte is {@code first}, and throws the refusal that it holds. */
        void read(int first, InputStream in) throws IOException;
    }

    /**
     * Wraps a connected socket.
     *
     * @param refusals null if the other end never responds with a refusal record
     */
    public HopSocket(Socket plain, OutputStream out, @Nullable Refusals refusals, Semaphore largeBuffers)
            throws IOException {
        this.plain = plain;
        this.port = plain.getPort();
        InputStream raw = plain.getInputStream();
        this.in = new ReadAhead(refusals == null ? raw : new RefusalFilter(raw, refusals), largeBuffers);
        this.out = new BatchingOutputStream(out);
    }

    private static final class RefusalFilter extends FilterInputStream {
        private final Refusals refusals;
        private boolean checked;

        private RefusalFilter(InputStream in, Refusals refusals) {
            super(in);
            this.refusals = refusals;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (checked || length == 0) {
                return in.read(into, offset, length);
            }
            int first = in.read();
            checked = true;
            if (first < 0) {
                return -1;
            }
            if (first == ProbeRecord.MAGIC_FIRST) {
                refusals.read(first, in);
            }
            into[offset] = (byte) first;
            return 1;
        }
    }

    @Override
    public ReadAhead getInputStream() {
        return in;
    }

    @Override
    public BatchingOutputStream getOutputStream() {
        return out;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public boolean isClosed() {
        return plain.isClosed();
    }

    @Override
    public boolean isBound() {
        return true;
    }

    @Override
    public InetAddress getInetAddress() {
        return plain.getInetAddress();
    }

    /**
     * Sets the remote port that this socket reports. TLS resumes sessions by host and port, and a node that calls back
     * comes from a different port each time.
     */
    public void reportPort(int advertised) {
        port = advertised;
    }

    @Override
    public int getPort() {
        return port;
    }

    @Override
    public SocketAddress getRemoteSocketAddress() {
        return plain.getRemoteSocketAddress();
    }

    @Override
    public InetAddress getLocalAddress() {
        return plain.getLocalAddress();
    }

    @Override
    public int getLocalPort() {
        return plain.getLocalPort();
    }

    @Override
    public synchronized void setSoTimeout(int millis) throws SocketException {
        plain.setSoTimeout(millis);
    }

    @Override
    public synchronized int getSoTimeout() throws SocketException {
        return plain.getSoTimeout();
    }

    @Override
    public int getSoLinger() throws SocketException {
        return plain.getSoLinger();
    }

    @Override
    public void setSoLinger(boolean on, int seconds) throws SocketException {
        plain.setSoLinger(on, seconds);
    }

    @Override
    public void shutdownInput() throws IOException {
        plain.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        plain.shutdownOutput();
    }

    @Override
    public synchronized void close() throws IOException {
        in.close();
        out.close();
        plain.close();
    }
}
