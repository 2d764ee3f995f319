package egoist.node.stream.circuit;

import egoist.node.identity.GlobalId;
import egoist.node.stream.way.Way;
import egoist.node.transport.Leg;
import egoist.protocol.annotation.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted connection between entry and exit that carries one stream at a time. Each end closes a stream with a last frame,
 * and the circuit is free again after both. One thread reads, any thread may write.
 *
 * @deprecated This implements version 1 of the protocol, which cannot resume streams. Nodes no longer use it; use
 *     {@code Node.streams()}.
 * @hidden
 */
@Deprecated
@Internal
public final class Circuit implements AutoCloseable {
    private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long KEPT_SILENT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int OPEN_BYTES = 10;

    private final Leg leg;
    /**
     * The TLS socket. This reference keeps the underlying connection open, which would otherwise be closed when it is
     * garbage-collected.
     */
    private final SSLSocket tls;

    private final GlobalId other;
    private final Way way;
    private final Owner owner;
    private final InputStream in;
    private final OutputStream out;
    private final ReentrantLock writing = new ReentrantLock();
    private final Object state = new Object();
    private @Nullable StreamUser user;
    private boolean sentLast;
    private boolean heardLast;
    private volatile boolean discarding;
    private volatile boolean closed;
    private volatile boolean reading;
    private volatile long heardNanos = System.nanoTime();
    private volatile long saidNanos = System.nanoTime();
    private volatile long freeNanos = System.nanoTime();
    private volatile long roundTripNanos = -1;

    /**
     * The owner of a circuit. Called by threads that carry data, so all methods except {@link #opened} must return quickly.
     *
     * @hidden
     */
    @Internal
    public interface Owner {
        /**
         * Called when the other node starts a stream. The owner must {@link #accept} or {@link #refuse} the stream.
         */
        void opened(Circuit circuit, int service, long number);

        /** Called when the circuit is free for the next stream. */
        void free(Circuit circuit);

        /** Called when the other end has answered a ping. */
        default void measured(Circuit circuit, long roundTripNanos) {}

        /**
         * Called when the circuit has closed.
         *
         * @param cut whether the circuit was carrying a stream
         */
        void closed(Circuit circuit, boolean cut);
    }

    /**
     * Creates one end of a circuit.
     *
     * @param leg the underlying TCP connection
     * @param tls the same connection after the TLS handshake
     * @param other the node at the other end of the circuit
     * @param way the circuit's route
     */
    public Circuit(Leg leg, SSLSocket tls, GlobalId other, Way way, Owner owner) throws IOException {
        this.leg = leg;
        this.tls = tls;
        this.other = other;
        this.way = way;
        this.owner = owner;
        this.in = tls.getInputStream();
        this.out = tls.getOutputStream();
    }

    public GlobalId other() {
        return other;
    }

    public Way way() {
        return way;
    }

    /** Reads frames until one of the ends closes the circuit. */
    public void run() {
        Frame frame = new Frame();
        try {
            while (next(frame)) {
                take(frame);
            }
        } catch (IOException e) {
            // The connection broke. The code below informs the circuit's stream, as it does after a normal close.
        } finally {
            close();
            StreamUser left = user();
            if (left != null) {
                left.lost();
            }
            owner.closed(this, left != null);
        }
    }

    private boolean next(Frame frame) throws IOException {
        heardNanos = System.nanoTime();
        reading = true;
        try {
            return frame.read(in) != null;
        } finally {
            reading = false;
        }
    }

    private @Nullable StreamUser user() {
        synchronized (state) {
            return user;
        }
    }

    private void take(Frame frame) throws IOException {
        StreamUser now = user();
        switch (frame.kind()) {
            case PING -> {
                if (now == null) {
                    send(Frame.of(FrameKind.PONG, frame.data()));
                }
            }
            case PONG -> ponged(frame);
            case OPEN -> open(frame);
            case OK -> {
                if (now != null) {
                    now.accepted();
                }
            }
            case DATA -> {
                if (now != null && !discarding) {
                    discarding = !now.data(frame.bytes(), Frame.HEADER, frame.length());
                }
            }
            case END, RESET, REFUSED -> {
                if (now != null) {
                    last(frame, now);
                }
            }
        }
    }

    private void last(Frame frame, StreamUser now) {
        boolean free;
        synchronized (state) {
            heardLast = true;
            free = isOver();
        }
        if (free) {
            // report the circuit as free first, because the application may start its next stream at once
            owner.free(this);
        }
        switch (frame.kind()) {
            case END -> now.ended();
            case REFUSED -> now.refused(Refusal.decode(frame.data()));
            default -> now.reset();
        }
    }

    private boolean isOver() {
        boolean over = user != null && sentLast && heardLast;
        if (over) {
            user = null;
            freeNanos = System.nanoTime();
        }
        return over;
    }

    private void open(Frame frame) throws IOException {
        if (isBusyWhenWritten() || frame.length() < OPEN_BYTES) {
            throw new IOException("a stream that begins out of turn");
        }
        ByteBuffer body = ByteBuffer.wrap(frame.data());
        owner.opened(this, body.getShort() & 0xFFFF, body.getLong());
    }

    /**
     * Returns whether this connection is carrying a stream. Waits first for a write in progress, because that write
     * may be the previous stream's last frame, which frees the connection.
     */
    private boolean isBusyWhenWritten() {
        writing.lock();
        try {
            return isBusy();
        } finally {
            writing.unlock();
        }
    }

    private void ponged(Frame frame) {
        if (frame.length() == Long.BYTES) {
            roundTripNanos = System.nanoTime() - ByteBuffer.wrap(frame.data()).getLong();
            owner.measured(this, roundTripNanos);
        }
    }

    // The methods below send frames.

    private void send(Frame frame) throws IOException {
        boolean free = false;
        writing.lock();
        try {
            if (closed) {
                throw new IOException("the circuit is closed");
            }
            frame.write(out);
            saidNanos = System.nanoTime();
            if (frame.kind().isLast()) {
                synchronized (state) {
                    sentLast = true;
                    free = isOver();
                }
            }
        } finally {
            writing.unlock();
        }
        if (free) {
            owner.free(this);
        }
    }

    private void use(StreamUser by) throws IOException {
        synchronized (state) {
            if (user != null || closed) {
                throw new IOException("the circuit is not free");
            }
            user = by;
            sentLast = false;
            heardLast = false;
            discarding = false;
        }
    }

    /** Starts a stream. The given {@link StreamUser} is told whether the other node accepts it. */
    public void open(StreamUser by, int service, long number) throws IOException {
        use(by);
        byte[] body = ByteBuffer.allocate(OPEN_BYTES)
                .putShort((short) service)
                .putLong(number)
                .array();
        send(Frame.of(FrameKind.OPEN, body));
    }

    /** Accepts the stream that {@link Owner#opened} reported. */
    public void accept(StreamUser by) throws IOException {
        use(by);
        send(Frame.of(FrameKind.OK, new byte[0]));
    }

    /** Refuses the stream that {@link Owner#opened} reported. */
    public void refuse(Refusal why) throws IOException {
        use(StreamUser.NOBODY);
        send(Frame.of(FrameKind.REFUSED, why.encode()));
    }

    /** Sends one frame of an application's data. */
    public void tell(StreamUser by, byte[] data) throws IOException {
        send(by, Frame.of(FrameKind.DATA, data));
    }

    /** Sends a frame of the given {@link StreamUser}'s stream, unless this end has closed that stream. */
    void send(StreamUser by, Frame frame) throws IOException {
        if (!isSilenced(by)) {
            send(frame);
        }
    }

    /** Sends data of the given {@link StreamUser}'s stream, unless this end has closed that stream. */
    void send(StreamUser by, DataFrames data) throws IOException {
        if (isSilenced(by)) {
            return;
        }
        writing.lock();
        try {
            if (closed) {
                throw new IOException("the circuit is closed");
            }
            if (data.areSeveral()) {
                leg.gather();
                data.write(out);
                leg.send();
            } else {
                data.write(out);
            }
            saidNanos = System.nanoTime();
        } finally {
            writing.unlock();
        }
    }

    private boolean isSilenced(StreamUser by) {
        synchronized (state) {
            return sentLast || user != by;
        }
    }

    /** Aborts the given {@link StreamUser}'s stream at this end. Has no effect if the stream has ended. */
    public void reset(StreamUser by) {
        synchronized (state) {
            if (user != by) {
                return;
            }
            discarding = true;
        }
        try {
            send(by, Frame.of(FrameKind.RESET, new byte[0]));
        } catch (IOException e) {
            close();
        }
    }

    /** Sends a keep-alive, unless this end sent something recently or is sending. */
    void keepAlive() throws IOException {
        if (System.nanoTime() - saidNanos > KEEP_ALIVE_NANOS && !writing.isLocked()) {
            send(Frame.of(FrameKind.PING, new byte[0]));
        }
    }

    /** Measures the round-trip time of a circuit that carries no stream. */
    public void ping() {
        try {
            send(Frame.of(
                    FrameKind.PING,
                    ByteBuffer.allocate(Long.BYTES).putLong(System.nanoTime()).array()));
        } catch (IOException e) {
            close();
        }
    }

    // The state of the circuit.

    /** Returns the latest round-trip time in nanoseconds, or -1 if it is unknown. */
    public long roundTripNanos() {
        return roundTripNanos;
    }

    /** Returns the time at which the circuit's last stream ended or {@link #keep} was last called. */
    public long freeNanos() {
        return freeNanos;
    }

    /** Restarts the idle time of a circuit without a stream, as if its last stream had just ended. */
    public void keep() {
        freeNanos = System.nanoTime();
    }

    /** Returns the time at which this end last sent a frame. */
    public long saidNanos() {
        return saidNanos;
    }

    public boolean isBusy() {
        return user() != null;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Returns whether this end has been waiting too long for a frame from the other end. */
    public boolean isSilent(long nowNanos) {
        return reading && nowNanos - heardNanos > (isBusy() ? SILENT_NANOS : KEPT_SILENT_NANOS);
    }

    /**
     * Restarts the silence timer after this process was stalled, so that the stall is not mistaken for silence of the
     * other end.
     */
    public void excuse() {
        heardNanos = System.nanoTime();
    }

    @Override
    public void close() {
        closed = true;
        leg.close(); // close the plain socket, because closing the TLS socket would wait for a blocked writer
    }

    @Override
    public String toString() {
        return "circuit to " + other.brief() + ' ' + way + (tls.isClosed() ? ", closed" : "");
    }
}
