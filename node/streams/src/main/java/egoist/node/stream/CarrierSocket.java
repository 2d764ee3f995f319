package egoist.node.stream;

import egoist.node.stream.route.Route;
import egoist.node.stream.tcp.StreamEnd;
import egoist.node.stream.udp.Carrier;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory {@code Socket} that lets a node's UDP forwarding send its messages through the node's TCP forwarding.
 * The code for TCP forwarding reads and writes this socket as if it belonged to a local application. The bytes in fact
 * come from and go to a {@link Carrier}, which encodes the messages of UDP forwarding. No network connection is opened.
 */
final class CarrierSocket extends Socket implements Carrier.Io {
    private final Semaphore ready = new Semaphore(0);
    private final InputStream in = new Input();
    private final OutputStream out = new Output();
    private volatile @Nullable Carrier carrier;
    private volatile @Nullable StreamEnd stream;
    private volatile int timeoutMillis;
    private volatile boolean closed;

    void attach(Carrier to) {
        carrier = to;
        to.attach(this);
    }

    void track(StreamEnd end) {
        stream = end;
    }

    private Carrier carrier() throws SocketException {
        Carrier now = carrier;
        if (closed || now == null) {
            throw new SocketException("the carrier is closed");
        }
        return now;
    }

    private final class Input extends InputStream {
        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            try {
                while (true) {
                    ready.drainPermits();
                    int count = carrier().read(into, offset, length);
                    if (count > 0 || length == 0) {
                        return count;
                    }
                    if (timeoutMillis == 0) {
                        ready.acquire();
                    } else if (!ready.tryAcquire(timeoutMillis, TimeUnit.MILLISECONDS)) {
                        throw new SocketTimeoutException();
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            carrier().receive(bytes, offset, length);
        }
    }

    @Override
    public void outputReady() {
        if (ready.availablePermits() == 0) {
            ready.release();
        }
    }

    @Override
    public Route route() {
        StreamEnd end = stream;
        return end == null ? Route.DIRECT : end.route();
    }

    @Override
    public InputStream getInputStream() {
        return in;
    }

    @Override
    public OutputStream getOutputStream() {
        return out;
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // the field is volatile
    public void setSoTimeout(int millis) {
        timeoutMillis = millis;
    }

    @Override
    public void setSoLinger(boolean on, int seconds) {}

    /** A carrier is never half closed. */
    @Override
    public void shutdownOutput() {
        close();
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // the field is volatile
    public void close() {
        closed = true;
        ready.release();
    }
}
