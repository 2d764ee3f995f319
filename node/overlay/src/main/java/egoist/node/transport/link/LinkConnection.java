package egoist.node.transport.link;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.Endpoint;
import egoist.node.Underlay;
import egoist.node.runtime.Deadlines;
import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.TokenBucket;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.Frames;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.Outbox;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.socket.Sockets;
import egoist.protocol.message.Limits;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An open TLS connection to another node, on which both nodes have already proved that they belong to the overlay. The
 * thread that set up the connection reads the incoming frames. A second thread writes the outgoing frames from a queue.
 */
public final class LinkConnection implements FrameLink {
    private static final int BUFFER = 16 * 1024;
    private static final int BACKLOG_BYTES = 32 * 1024;
    private static final int MALFORMED_LIMIT = 3;
    /** The close reason of an idle connection. It does not imply that the other node has stopped. */
    public static final String IDLE = "idle";

    /** The number of keep-alive intervals without input after which a connection counts as idle. */
    private static final int MAX_MISSED = 3;

    private final LinkContext context;
    private final Sockets.Secured socket;
    private final boolean dialled;
    private final KnownNode node;
    private final int local;
    private final InetAddress remote;
    private final long bootNonce;
    private final long aheadMillis;
    private final boolean crossesNat;
    private final boolean delayed;
    private final Outbox outbox;
    private final TokenBucket verifications;

    @GuardedBy("this")
    private final BitSet recordsSent = new BitSet();

    private final Deadlines.Guard writing;
    private final Deadlines.Guard reading;
    /** The maximum time without input before the connection is closed as idle. */
    private final Duration silence;

    /**
     * Whether the connection is being closed gracefully: it is no longer used, and closes once the frame that
     * announces the close (the farewell) is written.
     */
    private volatile boolean leaving;

    private volatile boolean withinFrame;

    private volatile @Nullable String closedBecause;
    private volatile long heardNanos;
    private volatile @Nullable Endpoint calledAt;

    @GuardedBy("this")
    private int malformed;

    public LinkConnection(
            LinkContext context, Sockets.Secured socket, boolean dialled, Handshake.Other other, int local) {
        this.context = context;
        this.socket = socket;
        this.dialled = dialled;
        this.node = other.node();
        this.local = local;
        this.heardNanos = context.clock().nanos();
        this.remote = socket.plain().getInetAddress();
        this.bootNonce = other.bootNonce();
        this.aheadMillis = other.aheadMillis();
        this.crossesNat = other.crossesNat();
        this.delayed = context.settings()
                        .underlay()
                        .delayMicros(context.directory().self().endpoint(), node.endpoint())
                > 0;
        this.outbox = new Outbox(
                context.settings().limits().outboxBytes(), frame -> context.frameDropped(frame, "queue-closed"));
        int perSecond = context.settings().limits().verificationsPerSecond();
        this.verifications = new TokenBucket(perSecond, 2.0 * perSecond, context.clock()::nanos);
        this.writing =
                context.deadlines().guard(() -> giveUp("write-timeout", "timed out writing a frame to this node"));
        this.reading = context.deadlines().guard(this::late);
        long alive =
                MAX_MISSED * context.settings().peer().config().partnership().keepAliveMicros();
        Duration configured = context.settings().limits().silence();
        Duration byKeepAlives = Duration.of(alive, ChronoUnit.MICROS);
        this.silence = byKeepAlives.compareTo(configured) > 0 ? byKeepAlives : configured;
    }

    /** Receives the frames of a connection. */
    public interface FrameReceiver {
        /** Handles a complete frame. Called on the connection's reader thread. */
        void frame(LinkConnection from, byte[] body);
    }

    @Override
    public KnownNode node() {
        return node;
    }

    @Override
    public int local() {
        return local;
    }

    /** Returns the remote IP address. */
    public InetAddress remote() {
        return remote;
    }

    /** Returns the local IP address. */
    public InetAddress near() {
        return socket.plain().getLocalAddress();
    }

    void calledAt(Endpoint endpoint) {
        calledAt = endpoint;
    }

    /** Returns the endpoint that this node dialled, or null for an incoming connection. */
    @Nullable
    Endpoint calledAt() {
        return calledAt;
    }

    public boolean dialled() {
        return dialled;
    }

    /** Returns whether the other end is outside a NAT that this node is behind. */
    public boolean crossesNat() {
        return crossesNat;
    }

    long bootNonce() {
        return bootNonce;
    }

    /**
     * Returns how far the other end's clock was ahead of this node's steady clock, which never jumps, at the
     * handshake.
     */
    public long aheadMillis() {
        return aheadMillis;
    }

    /** Returns the number of frames waiting to be written. */
    public int waiting() {
        return outbox.depth();
    }

    @Override
    public boolean isBacklogged() {
        return outbox.bytes() > BACKLOG_BYTES;
    }

    /** Returns whether the connection accepts frames. */
    public boolean isOpen() {
        return closedBecause == null && !leaving;
    }

    /** Returns the reason why the connection was closed, or null if it is not closed. */
    @Nullable
    public String closedBecause() {
        return closedBecause;
    }

    /** Returns the arrival time of the last frame, as a {@code WallClock.nanos} value. */
    public long heardNanos() {
        return heardNanos;
    }

    /** Counts one signature check against the rate limit for this neighbour. Returns false if the limit is reached. */
    public boolean mayVerify() {
        return verifications.tryTake(1);
    }

    @Override
    public synchronized boolean owesRecord(int id) {
        boolean owes = !recordsSent.get(id);
        recordsSent.set(id);
        return owes;
    }

    /** Counts a malformed frame. Returns true from the third on, when the connection should be closed. */
    public synchronized boolean malformed() {
        return ++malformed >= MALFORMED_LIMIT;
    }

    @Override
    public void send(OutgoingFrame outgoing) {
        // Under an emulated delay the queue also holds the frames that are in flight, which nothing can overtake.
        OutgoingFrame frame = delayed ? outgoing.inOrder() : outgoing;
        if (!outbox.offer(frame.queuedAt(context.clock().nanos()))) {
            giveUp("slow-reader", "reads too slowly, so its send queue overflowed");
        }
    }

    /** Records that the other end has this announcement, and removes a queued copy of it from the outbox. */
    public void has(int origin, byte[] announcement) {
        outbox.has(origin, announcement);
    }

    /** Closes the connection because the other end misbehaved or is too slow, and counts the reason. */
    private void giveUp(String reason, String detail) {
        if (closedBecause == null) {
            context.refuse(node.id().toString(), reason, detail);
            close(reason);
        }
    }

    /** Returns whether all frames passed to {@link #send} have been written. */
    public boolean drained() {
        return outbox.isEmpty();
    }

    /**
     * Starts the writer thread, then reads until the connection ends. Runs on the thread that performed the handshake.
     */
    public void run(FrameReceiver receiver) {
        if (!context.threads().begin("writer " + node.id().brief(), this::write)) {
            close(NodeThreads.NO_THREAD);
            return;
        }
        try {
            InputStream in = new BufferedInputStream(socket.tls().getInputStream(), BUFFER);
            while (closedBecause == null) {
                reading.within(silence);
                byte[] body = Frames.read(in, Limits.FRAME, this::begun);
                reading.met();
                withinFrame = false;
                if (body == null) {
                    close("closed-by-peer");
                    return;
                }
                if (context.settings().underlay().passes(node.endpoint(), own())) {
                    heardNanos = context.clock().nanos();
                    receiver.frame(this, body);
                }
            }
        } catch (Frames.BadFrame e) {
            context.refuse(node.id().toString(), "frame-length", String.valueOf(e.getMessage()));
            context.penalties().penalise(node.id(), 50);
            close("frame-length");
        } catch (IOException e) {
            close("reset");
        } finally {
            close("ended");
        }
    }

    private Endpoint own() {
        return context.directory().self().endpoint();
    }

    private void write() {
        try {
            OutputStream out = new BufferedOutputStream(socket.tls().getOutputStream(), BUFFER);
            while (true) {
                OutgoingFrame outgoing = outbox.poll();
                if (outgoing == null) {
                    // The last write skipped its flush if another frame was queued, and that frame may have been
                    // removed since.
                    out.flush();
                    outgoing = outbox.take();
                }
                if (outgoing == null) {
                    close(IDLE); // the final frame has been written, or the connection is already closed
                    return;
                }
                pace(outgoing);
                if (!context.settings().underlay().passes(own(), node.endpoint()) || !awaitTransit(outgoing, out)) {
                    outgoing.written().run();
                    continue;
                }
                writing.within(context.settings().limits().writeTime());
                out.write(outgoing.frame());
                if (outbox.isEmpty()) {
                    out.flush();
                }
                writing.met();
                outgoing.written().run();
                context.counters().sent(outgoing.kind(), outgoing.frame().length);
            }
        } catch (IOException e) {
            close("reset");
        } catch (InterruptedException e) {
            close("interrupted");
        } finally {
            close("ended");
        }
    }

    /** Starts the frame timeout when the first byte of a frame arrives. */
    private void begun() {
        withinFrame = true;
        reading.within(context.settings().limits().frameTime());
    }

    /** Handles a read timeout: an error within a frame, otherwise a graceful close of the idle connection. */
    private void late() {
        if (withinFrame) {
            giveUp("frame-timeout", "did not finish sending a frame in time");
        } else {
            hangUp();
        }
    }

    /**
     * Closes the connection gracefully after all queued frames are written, because it is idle or this node is
     * restarting.
     */
    public void hangUp() {
        leaving = true;
        outbox.finish(LinkFrames.farewell().queuedAt(context.clock().nanos()));
    }

    private void pace(OutgoingFrame outgoing) throws InterruptedException {
        long waitMillis = outgoing.paced() ? context.pace().takeMillis(outgoing.frame().length * 8.0) : 0;
        if (waitMillis > 0) {
            context.counters().rejected("rate-cap");
            Thread.sleep(waitMillis);
        }
    }

    /** Waits for the emulated delay of a frame, without holding back earlier frames. Returns false if it is lost. */
    private boolean awaitTransit(OutgoingFrame outgoing, OutputStream out) throws IOException, InterruptedException {
        Underlay underlay = context.settings().underlay();
        long delayMicros = underlay.transitMicros(own(), node.endpoint(), outgoing.kind());
        long early = outgoing.queuedNanos()
                + TimeUnit.MICROSECONDS.toNanos(delayMicros)
                - context.clock().nanos();
        if (delayMicros > 0 && early > 0) {
            writing.within(context.settings().limits().writeTime());
            out.flush();
            writing.met();
            TimeUnit.NANOSECONDS.sleep(early);
        }
        return delayMicros >= 0;
    }

    /** Closes the connection immediately. Only the first reason is kept. */
    public void close(String because) {
        synchronized (this) {
            if (closedBecause != null) {
                return;
            }
            closedBecause = because;
        }
        outbox.close();
        writing.end();
        reading.end();
        socket.close();
    }
}
