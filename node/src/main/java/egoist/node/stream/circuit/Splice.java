package egoist.node.stream.circuit;

import egoist.protocol.annotation.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Joins a socket of this machine to a stream. In each direction, it reads only after the previous data were written. The end of
 * an application's data is passed on as an end. Any other end of the stream resets the socket, so that the application notices
 * missing data.
 *
 * @deprecated This implements version 1 of the protocol, which cannot resume streams. Nodes no longer use it; use
 *     {@code Node.streams()}.
 * @hidden
 */
@Deprecated
@Internal
public final class Splice implements StreamUser {
    private static final int KEEP_ALIVE_MILLIS = 5000;
    /** The timeout for a half-closed stream: one side has ended its data, and the other side is silent. */
    private static final long HALF_CLOSED_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final String RESET = "reset";

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final AtomicReference<@Nullable String> broken = new AtomicReference<>();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong received = new AtomicLong();
    private volatile long movedNanos = System.nanoTime();
    private volatile boolean farEnded;

    public Splice(Socket socket) throws IOException {
        this.socket = socket;
        this.in = socket.getInputStream();
        this.out = socket.getOutputStream();
        socket.setTcpNoDelay(true);
    }

    // The methods below handle data from the other node.

    @Override
    public boolean data(byte[] bytes, int offset, int length) {
        try {
            out.write(bytes, offset, length);
            received.addAndGet(length);
            movedNanos = System.nanoTime();
            return true;
        } catch (IOException e) {
            breakOff(RESET);
            return false;
        }
    }

    @Override
    public void ended() {
        try {
            socket.shutdownOutput();
        } catch (IOException e) {
            breakOff(RESET);
        }
        synchronized (this) {
            farEnded = true;
            notifyAll();
        }
    }

    @Override
    public void reset() {
        breakOff(RESET);
    }

    @Override
    public void lost() {
        if (!isOver()) {
            breakOff("lost");
        }
    }

    private boolean isOver() {
        return farEnded && socket.isClosed();
    }

    /** Resets the socket. If called several times, only the first reason is kept. */
    public void breakOff(String reason) {
        broken.compareAndSet(null, reason);
        try {
            socket.setSoLinger(true, 0);
        } catch (IOException e) {
            // The socket is already closed.
        }
        close();
        synchronized (this) {
            notifyAll();
        }
    }

    private void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // A failure to close has no consequences.
        }
    }

    // The methods below handle data from the local application.

    /**
     * Adds to the count of sent bytes those that were read from the application before the stream had a connection to
     * the other node.
     */
    public void alreadySent(int length) {
        sent.addAndGet(length);
    }

    /**
     * Copies the local application's data to the circuit. Returns when the stream has ended.
     *
     * @param as the {@link StreamUser} under which the stream was started on the circuit
     * @param ended whether the application has already sent all its data
     */
    public void pump(Circuit circuit, StreamUser as, boolean ended) {
        try {
            socket.setSoTimeout(KEEP_ALIVE_MILLIS);
            DataFrames data = new DataFrames();
            boolean more = !ended;
            while (more) {
                more = carry(circuit, as, data);
            }
            circuit.send(as, Frame.of(FrameKind.END, new byte[0]));
            awaitEnd(circuit);
            if (broken.get() == null) {
                close();
            } else {
                circuit.reset(as);
            }
        } catch (IOException e) {
            breakOff(circuit.isClosed() ? "lost" : RESET);
            circuit.reset(as);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            breakOff("stopped");
            circuit.reset(as);
        }
    }

    private boolean carry(Circuit circuit, StreamUser as, DataFrames data) throws IOException {
        int read;
        try {
            read = data.read(in);
        } catch (SocketTimeoutException e) {
            data.rest();
            circuit.keepAlive();
            checkHalfClosedTimeout(farEnded);
            return true;
        }
        if (read < 0) {
            return false;
        }
        circuit.send(as, data);
        sent.addAndGet(read);
        movedNanos = System.nanoTime();
        return true;
    }

    private void awaitEnd(Circuit circuit) throws IOException, InterruptedException {
        movedNanos = System.nanoTime();
        while (!awaitEnd()) {
            circuit.keepAlive();
            checkHalfClosedTimeout(true);
        }
    }

    /**
     * Waits a limited time for the end of the other application's data. Returns true if the data ended or the stream
     * broke.
     */
    private synchronized boolean awaitEnd() throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(KEEP_ALIVE_MILLIS);
        for (long left = KEEP_ALIVE_MILLIS; left > 0 && !isDecided(); left = millisUntil(end)) {
            wait(left);
        }
        return isDecided();
    }

    private boolean isDecided() {
        return farEnded || broken.get() != null;
    }

    private static long millisUntil(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos - System.nanoTime());
    }

    private void checkHalfClosedTimeout(boolean halfClosed) throws IOException {
        if (halfClosed && System.nanoTime() - movedNanos > HALF_CLOSED_NANOS) {
            throw new IOException("one side ended, the other is silent");
        }
    }

    /**
     * Returns why the stream failed: {@code reset} if an application aborted it, {@code lost} if its circuit broke, or
     * another reason; null if it did not fail.
     */
    public @Nullable String broken() {
        return broken.get();
    }

    /** Returns the number of bytes sent by the local application. */
    public long sent() {
        return sent.get();
    }

    /** Returns the number of bytes delivered to the local application. */
    public long received() {
        return received.get();
    }
}
