package egoist.node.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.NodeThreads;
import egoist.node.stream.rule.StreamRules;
import egoist.node.transport.HopConnection;
import egoist.node.transport.HopConnections;
import egoist.node.transport.HopRefused;
import egoist.node.transport.frame.PathRequest;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Relays the encrypted connections (<em>circuits</em>) that carry application traffic between two other members. It
 * copies the bytes with two threads for each circuit, within the configured limits on circuits and bandwidth. A relay
 * connects only to members. It sees nothing but ciphertext, so it works with every version of the protocol inside a
 * circuit.
 */
final class Relay {
    /** The initial size of a copy buffer. The buffer doubles whenever a read fills it. */
    private static final int MIN_BUFFER = 16 * 1024;
    /** The maximum size of a copy buffer. Larger buffers save no CPU time. */
    private static final int MAX_BUFFER = 66 * 1024; // four full TLS records
    /** With more circuits than this, no copy buffer grows, so that a raised limit does not exhaust the heap. */
    private static final int MAX_BULK_CIRCUITS = 256;
    /** A read of fewer bytes than this shrinks the copy buffer. */
    private static final int SMALL = 512;
    /**
     * The read timeout of relayed connections. Both ends send keep-alives, so it expires only in an outage that TCP
     * itself would not survive.
     */
    private static final int SILENT_MILLIS = 16 * 60_000;

    private static final double BITS = 8;
    private static final long KILO = 1000;
    /** The burst size of the rate limit, as the number of seconds of traffic at the full rate. */
    private static final double BURST_SECONDS = 0.25;

    /** The bounds on one wait for the rate limit. The upper one matters only if the thread of the next piece was interrupted. */
    private static final long MIN_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final HopConnections hops;
    private final NodeThreads threads;
    private final Permission permission;
    private final RelayPermits<GlobalId> permits = new RelayPermits<>();

    @GuardedBy("limiter")
    private final FairRateLimiter<GlobalId> limiter;

    private final Set<Joint> joints = ConcurrentHashMap.newKeySet();
    private final LongSupplier numbers;
    private final LongAdder there = new LongAdder();
    private final LongAdder back = new LongAdder();
    private volatile StreamRules.Limits limits = StreamRules.Limits.USUAL;

    /**
     * Decides for which members this node relays.
     */
    interface Permission {
        boolean relaysFor(GlobalId entry);

        /** Returns whether the requested destination, or another member of a path, is on the deny list. */
        boolean denies(GlobalId exit);

        /**
         * Returns whether the node is about to leave, in which case it keeps relaying existing connections but accepts
         * no new ones.
         */
        default boolean isLeaving() {
            return false;
        }

        /** Reports a refused request. */
        void refused(GlobalId entry, HopRefused.Reason reason);
    }

    /**
     * A connection that this node relays.
     *
     * @param path the signed request, which names the two ends and all relays
     * @param there the bytes relayed towards the destination
     * @param back the bytes relayed from the destination
     */
    record Joint(
            long number,
            PathRequest path,
            long sinceMillis,
            LongAdder there,
            LongAdder back,
            HopConnection in,
            HopConnection out) {
        private void close() {
            in.close();
            out.close();
        }
    }

    /**
     * Creates a relay.
     *
     * @param numbers supplies a serial number for each relayed connection
     */
    Relay(HopConnections hops, NodeThreads threads, Permission permission, LongSupplier numbers) {
        this.numbers = numbers;
        this.hops = hops;
        this.limiter = new FairRateLimiter<>(1, 1, hops.nanos());
        this.threads = threads;
        this.permission = permission;
        limit(StreamRules.Limits.USUAL);
    }

    void limit(StreamRules.Limits to) {
        limits = to;
        double perSecond = to.relayKbits() * KILO / BITS;
        synchronized (limiter) {
            limiter.rate(perSecond, Math.max(MAX_BUFFER, BURST_SECONDS * perSecond));
        }
    }

    /** Relays for the node that made this connection, until the circuit ends. */
    void take(HopConnection in, PathRequest path) {
        GlobalId entry = path.entry();
        RelayPermits.Permit permit = new RelayPermits.Permit(in::close, hops.nanos());
        if (!permission.relaysFor(entry)) {
            refuse(in, path, HopRefused.Reason.NOT_RELAYING);
        } else if (permission.isLeaving()) {
            refuse(in, path, HopRefused.Reason.NO_WAY); // BUSY would make the entry report a limit
        } else if (!permits.take(entry, permit, limits.relayed())) {
            refuse(in, path, HopRefused.Reason.BUSY);
        } else {
            try {
                join(in, path, permit);
            } finally {
                permits.release(entry, permit);
            }
        }
    }

    private void refuse(HopConnection in, PathRequest path, HopRefused.Reason reason) {
        permission.refused(path.entry(), reason);
        GlobalId self = path.after(in.next());
        in.refuse(reason, reason == HopRefused.Reason.NO_WAY ? path.after(self) : self);
    }

    private void join(HopConnection in, PathRequest path, RelayPermits.Permit permit) {
        Joint joint;
        try {
            if ((hops.carriedBy(path.exit()) & (HopConnections.EXITS | HopConnections.TESTS)) == 0) {
                throw new IOException("the member is not an exit");
            }
            joint = new Joint(
                    numbers.getAsLong(),
                    path,
                    System.currentTimeMillis(),
                    new LongAdder(),
                    new LongAdder(),
                    in,
                    hops.passOn(path));
        } catch (IOException e) {
            refuse(in, path, HopRefused.Reason.NO_WAY);
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            in.close();
            return;
        }
        in.settled();
        joint.out.settled();
        joints.add(joint);
        try {
            // The rules may have changed during the call, and a node without rules never looks at its circuits again.
            if (isPermitted(joint) && threads.begin("relay back", () -> copyBack(joint, permit))) {
                copy(joint, permit, in.socket(), joint.out.socket(), joint.there, there);
            }
        } finally {
            joint.close();
            joints.remove(joint);
        }
    }

    /** Passes a refusal back instead of an answer, so that the entry learns where the path ends. */
    private void copyBack(Joint joint, RelayPermits.Permit permit) {
        Socket from = joint.out.socket();
        try {
            from.setSoTimeout(SILENT_MILLIS);
            int first = from.getInputStream().read();
            if (first < 0) {
                throw new EOFException();
            }
            joint.in.socket().getOutputStream().write(first);
            copy(joint, permit, from, joint.in.socket(), joint.back, back);
        } catch (IOException e) {
            HopRefused refused = HopRefused.among(e);
            joint.in.refuse(
                    refused == null ? HopRefused.Reason.NO_WAY : refused.reason(),
                    refused == null ? joint.out.next() : refused.member());
            joint.close();
        }
    }

    private void copy(Joint joint, RelayPermits.Permit permit, Socket from, Socket to, LongAdder own, LongAdder all) {
        byte[] buffer = new byte[MIN_BUFFER];
        Semaphore turn = new Semaphore(0);
        FairRateLimiter.Flow<GlobalId> flow = new FairRateLimiter.Flow<>(joint.path.entry(), turn::release);
        try {
            from.setSoTimeout(SILENT_MILLIS);
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int read = readPiece(in, buffer); read >= 0; read = readPiece(in, buffer)) {
                permit.waiting.incrementAndGet();
                awaitTurn(flow, turn, read);
                out.write(buffer, 0, read);
                permit.usedNanos = hops.nanos();
                permit.waiting.decrementAndGet();
                own.add(read);
                all.add(read);
                buffer = fit(buffer, read);
            }
        } catch (IOException e) {
            // One end has disconnected. Closing both connections informs the other end.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            joint.close();
        }
    }

    @SuppressWarnings("GuardedBy") // pieceBytes needs no lock
    private int readPiece(InputStream in, byte[] buffer) throws IOException {
        return in.read(buffer, 0, Math.min(buffer.length, limiter.pieceBytes()));
    }

    private byte[] fit(byte[] buffer, int read) {
        if (read == buffer.length && read < MAX_BUFFER && joints.size() <= MAX_BULK_CIRCUITS) {
            return new byte[read == MIN_BUFFER ? 2 * read : MAX_BUFFER];
        }
        return read < SMALL && buffer.length > MIN_BUFFER ? new byte[MIN_BUFFER] : buffer;
    }

    /**
     * Waits until the rate limit grants a piece. Only the thread of the next piece watches the clock, and it wakes its successor,
     * so that hundreds of waiting circuits cost no CPU time.
     */
    private void awaitTurn(FairRateLimiter.Flow<GlobalId> flow, Semaphore turn, int length)
            throws InterruptedException {
        FairRateLimiter.Piece<GlobalId> piece = null;
        while (true) {
            long wait;
            synchronized (limiter) {
                piece = piece == null ? limiter.enqueue(flow, length) : piece;
                wait = limiter.serve(hops.nanos());
                turn.drainPermits();
                FairRateLimiter.Piece<GlobalId> next = limiter.next();
                if (piece.isServed()) {
                    if (next != null) {
                        next.wake();
                    }
                    return;
                }
                wait = next == piece ? Math.max(wait, MIN_WAIT_NANOS) : MAX_WAIT_NANOS;
            }
            boolean unusedWoken = turn.tryAcquire(wait, TimeUnit.NANOSECONDS);
        }
    }

    /**
     * Charges a datagram to its client's share of the rate limit. Returns false if it must be dropped.
     *
     * @param flow identifies the datagram's group; the client's share is divided equally among its groups
     */
    boolean admitsDatagram(GlobalId entry, Object flow, int bytes) {
        synchronized (limiter) {
            return limiter.takeNow(entry, flow, bytes, hops.nanos());
        }
    }

    /** Returns the circuits being relayed. */
    Set<Joint> joints() {
        return joints;
    }

    /** Returns the number of bytes relayed from clients' nodes towards services' nodes. */
    long bytesThere() {
        return there.sum();
    }

    /** Returns the number of bytes relayed from services' nodes back to clients' nodes. */
    long bytesBack() {
        return back.sum();
    }

    /** Closes the circuits that the rules no longer permit. */
    void lookAfter() {
        for (Joint joint : joints) {
            if (!isPermitted(joint)) {
                joint.close();
            }
        }
    }

    private boolean isPermitted(Joint joint) {
        return permission.relaysFor(joint.path.entry())
                && joint.path.members().stream().noneMatch(permission::denies);
    }

    void close() {
        joints.forEach(Joint::close);
    }
}
