package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * One end of the TCP connection that two nodes keep while they forward UDP datagrams. It carries their control
 * messages, and also the applications' datagrams when those cannot travel over UDP. Each message is preceded by its
 * length in two bytes.
 *
 * <p>This class also runs the DTLS handshakes between the two nodes. A handshake takes milliseconds, so it runs on the
 * thread that delivers the connection's data, without the lock that guards UDP forwarding.
 */
public final class Carrier {
    /** The number of the service that a carrier's stream asks for. No rule can expose a service with this number. */
    public static final int SERVICE = 0;

    /** The limit on waiting data. A late datagram is worth less than a new one, so the oldest are dropped. */
    private static final int MAX_QUEUED_BYTES = 128 * 1024;
    /** The memory that a queued message takes besides its bytes. */
    private static final int QUEUE_OVERHEAD = 48;
    /** The limit on waiting. An application does not expect the datagrams of an outage after its end. */
    private static final long MAX_QUEUED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int MAX_QUEUED_CONTROL = 64;
    private static final long HANDSHAKE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** The time limit of a handshake. It is shorter than the pause after which the entry begins another. */
    private static final long HANDSHAKE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final FlowContext context;
    private final GlobalId peer;
    private final boolean atEntry;

    // The following fields are guarded by the protocol's lock.
    private final Deque<byte[]> control = new ArrayDeque<>();
    private final Deque<Queued> data = new ArrayDeque<>();
    private int queuedBytes;
    private ByteBuffer sending = ByteBuffer.allocate(0);
    private Owner owner;
    private @Nullable Io io;

    // The following fields are used only by the thread that is delivering the stream's data.
    private final ByteBuffer partial = ByteBuffer.allocate(Short.BYTES + Message.MAX_BYTES);
    private @Nullable DtlsHandshake handshake;
    private long nextHandshakeNanos;
    private long handshakeEndNanos;

    private volatile boolean keysWanted;
    private volatile boolean closed;

    private record Queued(ByteBuffer bytes, long sinceNanos) {}

    /** The stream of a carrier. No method may block. */
    public interface Io {
        /** Called when {@link Carrier#read} has something new to return. */
        void outputReady();

        /** Returns the stream's current route. */
        Route route();

        void close();
    }

    /** Receives a carrier's input, under the protocol's lock. */
    interface Owner {
        void received(Carrier carrier, Message message) throws ProtocolException;

        void established(DtlsSession session);

        void closed(Carrier carrier, @Nullable FlowFailure failure);

        /** Called when the stream can take more and nothing is queued. The owner may send a message now. */
        default void drained(Carrier carrier) {}
    }

    Carrier(FlowContext context, GlobalId peer, boolean atEntry, Owner owner) {
        this.context = context;
        this.peer = peer;
        this.atEntry = atEntry;
        this.owner = owner;
        this.nextHandshakeNanos = context.network.nanos();
    }

    /** Returns the member at the other end. */
    public GlobalId peer() {
        return peer;
    }

    /** Connects the carrier to its stream. */
    public void attach(Io stream) {
        synchronized (context) {
            io = stream;
            if (closed) {
                stream.close();
            }
        }
    }

    void transferTo(Owner next) {
        owner = next;
    }

    Route route() {
        return io == null ? Route.DIRECT : io.route();
    }

    /** Makes the entry begin a handshake when the next message has arrived. */
    void requestKeys() {
        keysWanted = true;
    }

    /** Queues a message. Messages of the protocol overtake those of flows. */
    void send(Message message) {
        if (closed) {
            return;
        }
        ByteBuffer out = context.outgoing.clear().position(Short.BYTES);
        message.write(out);
        byte[] bytes = new byte[out.position()];
        out.putShort(0, (short) (bytes.length - Short.BYTES)).get(0, bytes);
        if (message instanceof Message.Data || message instanceof Message.End) {
            data.add(new Queued(ByteBuffer.wrap(bytes), context.network.nanos()));
            queuedBytes += bytes.length + QUEUE_OVERHEAD;
            while (queuedBytes > MAX_QUEUED_BYTES) {
                nextData();
                context.drop("queue-full");
            }
        } else if (control.size() < MAX_QUEUED_CONTROL) {
            control.add(bytes);
        }
        if (io != null) {
            io.outputReady();
        }
    }

    private ByteBuffer nextData() {
        ByteBuffer bytes = data.remove().bytes();
        queuedBytes -= bytes.capacity() + QUEUE_OVERHEAD;
        return bytes;
    }

    private boolean hasQueued() {
        while (!data.isEmpty() && context.network.nanos() - data.element().sinceNanos() > MAX_QUEUED_NANOS) {
            nextData();
            context.drop("no-route");
        }
        if (control.isEmpty() && data.isEmpty()) {
            owner.drained(this);
        }
        return !control.isEmpty() || !data.isEmpty();
    }

    /** Causes a call of {@link Owner#drained} as soon as the stream can take more. */
    void requestDrained() {
        if (io != null) {
            io.outputReady();
        }
    }

    /** Moves bytes that wait to be sent into an array, and returns their number, which may be 0. */
    public int read(byte[] into, int offset, int length) {
        synchronized (context) {
            int done = 0;
            while (done < length && (sending.hasRemaining() || hasQueued())) {
                if (!sending.hasRemaining()) {
                    sending = control.isEmpty() ? nextData() : ByteBuffer.wrap(control.remove());
                }
                int count = Math.min(length - done, sending.remaining());
                sending.get(into, offset + done, count);
                done += count;
            }
            return done;
        }
    }

    /** Handles bytes from the stream. Only one thread at a time may call it. Malformed input closes the carrier. */
    public void receive(byte[] bytes, int offset, int length) {
        ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
        try {
            while (!closed && fill(in, Short.BYTES)) {
                int size = Short.toUnsignedInt(partial.getShort(0));
                if (size > Message.MAX_BYTES) {
                    throw new ProtocolException("a message is too long");
                }
                if (!fill(in, Short.BYTES + size)) {
                    return;
                }
                Message message = Message.parse(partial.slice(Short.BYTES, size));
                partial.clear();
                handle(message);
            }
        } catch (ProtocolException e) {
            synchronized (context) {
                context.network.reject(peer, "flow-malformed", String.valueOf(e.getMessage()));
                close();
            }
        }
    }

    /** Takes input until the partial message has at least that many bytes, and returns whether it has. */
    private boolean fill(ByteBuffer in, int wanted) {
        int count = Math.max(0, Math.min(wanted - partial.position(), in.remaining()));
        partial.put(in.slice(in.position(), count));
        in.position(in.position() + count);
        return partial.position() >= wanted;
    }

    private void handle(Message message) throws ProtocolException {
        synchronized (context) {
            if (closed) {
                return;
            }
            owner.received(this, message);
        }
        try {
            // Pings arrive every few seconds, and an association without them is closed, so no timer is needed.
            if (handshake != null && context.network.nanos() - handshakeEndNanos >= 0) {
                handshake = null;
                reject("the handshake did not finish in time");
            }
            if (message instanceof Message.Keys keys) {
                continueHandshake(keys);
            } else if (keysWanted) {
                keysWanted = false;
                advance(begin(context.random.nextInt()), ByteBuffer.allocate(0));
            }
        } catch (SSLException | GeneralSecurityException | RuntimeException e) {
            // The flows stay in the carrier, and the entry tries again later.
            handshake = null;
            reject(String.valueOf(e.getMessage()));
        }
    }

    private void reject(String text) {
        synchronized (context) {
            context.network.reject(peer, "flow-handshake", text);
        }
    }

    private DtlsHandshake begin(int session) throws SSLException, GeneralSecurityException {
        nextHandshakeNanos = context.network.nanos() + HANDSHAKE_INTERVAL_NANOS;
        handshakeEndNanos = context.network.nanos() + HANDSHAKE_TIMEOUT_NANOS;
        DtlsHandshake begun = new DtlsHandshake(context.credentials, context.overlay, peer, session, atEntry);
        handshake = begun;
        return begun;
    }

    private void continueHandshake(Message.Keys keys) throws SSLException, GeneralSecurityException {
        if (handshake != null && handshake.number() == keys.session()) {
            advance(handshake, keys.records());
        } else if (!atEntry && context.network.nanos() - nextHandshakeNanos >= 0) {
            advance(begin(keys.session()), keys.records());
        } else {
            reject("an unexpected or too frequent handshake");
        }
    }

    private void advance(DtlsHandshake running, ByteBuffer records) throws SSLException, GeneralSecurityException {
        List<Message> answers = running.advance(records);
        DtlsSession session = running.isFinished() ? running.session(context.network.nanos()) : null;
        handshake = session == null ? running : null;
        synchronized (context) {
            answers.forEach(this::send);
            if (session != null && !closed) {
                owner.established(session);
            }
        }
    }

    /** Closes the carrier and its stream. */
    void close() {
        closed(null);
    }

    /**
     * Called when the stream has ended.
     *
     * @param failure why the stream could not be opened, or null
     */
    public void closed(@Nullable FlowFailure failure) {
        synchronized (context) {
            if (closed) {
                return;
            }
            closed = true;
            if (io != null) {
                io.close();
            }
            owner.closed(this, failure);
        }
    }
}
