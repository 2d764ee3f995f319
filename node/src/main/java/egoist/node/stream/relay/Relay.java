package egoist.node.stream.relay;

import egoist.node.NodeThreads;
import egoist.node.identity.GlobalId;
import egoist.node.stream.rule.StreamRules;
import egoist.node.transport.Leg;
import egoist.node.transport.LegRefused;
import egoist.node.transport.Legs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** Joins the leg of an entry to one to the exit. It connects to members alone, and never sees more than ciphertext. */
public final class Relay {
    /** Of a stream that is quiet; one that fills it gets more. */
    private static final int LEAST_BUFFER = 16 * 1024;
    /** More saves no processor time. */
    private static final int MOST_BUFFER = 64 * 1024;

    private static final int SMALL = 512;
    /** Circuits show signs of life more often. */
    private static final int SILENT_MILLIS = 60_000;

    private static final double BITS = 8;
    private static final long KILO = 1000;
    /** What passes at once after a rest, of a second. */
    private static final double BURST_SECONDS = 0.25;

    private final Legs legs;
    private final NodeThreads threads;
    private final Permission permission;
    private final RelayPermits<GlobalId> places = new RelayPermits<>();
    private final FairRateLimiter<GlobalId> turns = new FairRateLimiter<>(1, 1, System.nanoTime());
    private final Set<Joint> joints = ConcurrentHashMap.newKeySet();
    private final LongSupplier numbers;
    private final LongAdder there = new LongAdder();
    private final LongAdder back = new LongAdder();
    private volatile StreamRules.Limits limits = StreamRules.Limits.USUAL;

    /** Whom it relays for. */
    public interface Permission {
        boolean relaysFor(GlobalId entry);

        /** Whether it has nothing to do with that exit. */
        boolean denies(GlobalId exit);

        /** Somebody was refused. */
        void refused(GlobalId entry, LegRefused.Reason reason);
    }

    /**
     * A relayed circuit.
     *
     * @param entry where it begins
     * @param exit where it ends
     * @param there bytes towards the exit
     * @param back bytes from it
     */
    public record Joint(
            long number,
            GlobalId entry,
            GlobalId exit,
            long sinceMillis,
            LongAdder there,
            LongAdder back,
            Leg in,
            Leg out) {
        private void close() {
            in.close();
            out.close();
        }
    }

    /** @param numbers for what it carries */
    public Relay(Legs legs, NodeThreads threads, Permission permission, LongSupplier numbers) {
        this.numbers = numbers;
        this.legs = legs;
        this.threads = threads;
        this.permission = permission;
        limit(StreamRules.Limits.USUAL);
    }

    public void limit(StreamRules.Limits to) {
        limits = to;
        double perSecond = to.relayKbits() * KILO / BITS;
        synchronized (turns) {
            turns.rate(perSecond, Math.max(MOST_BUFFER, BURST_SECONDS * perSecond));
        }
    }

    /** Relays for the node that made this leg, until the circuit ends. */
    public void take(Leg in) {
        GlobalId entry = in.next();
        if (!permission.relaysFor(entry)) {
            refuse(in, LegRefused.Reason.NOT_RELAYING);
        } else if (!places.take(entry, limits.relayed())) {
            refuse(in, LegRefused.Reason.BUSY);
        } else {
            try {
                join(in);
            } finally {
                places.giveBack(entry);
            }
        }
    }

    private void refuse(Leg in, LegRefused.Reason reason) {
        permission.refused(in.next(), reason);
        in.refuse(reason);
    }

    private void join(Leg in) {
        GlobalId exit = in.about();
        Joint joint;
        try {
            if ((legs.carriedBy(exit) & Legs.EXITS) == 0) {
                throw new IOException("it is no exit");
            }
            joint = new Joint(
                    numbers.getAsLong(),
                    in.next(),
                    exit,
                    System.currentTimeMillis(),
                    new LongAdder(),
                    new LongAdder(),
                    in,
                    legs.call(exit, Leg.Errand.CALL, in.next()));
        } catch (IOException e) {
            refuse(in, LegRefused.Reason.NO_WAY);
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
            if (threads.begin("relay back", () -> copy(joint, joint.out.socket(), in.socket(), joint.back, back))) {
                copy(joint, in.socket(), joint.out.socket(), joint.there, there);
            }
        } finally {
            joint.close();
            joints.remove(joint);
        }
    }

    private void copy(Joint joint, Socket from, Socket to, LongAdder own, LongAdder all) {
        byte[] buffer = new byte[LEAST_BUFFER];
        try {
            from.setSoTimeout(SILENT_MILLIS);
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                awaitTurn(joint.entry, read);
                out.write(buffer, 0, read);
                own.add(read);
                all.add(read);
                buffer = fit(buffer, read);
            }
        } catch (IOException e) {
            // Either end is gone, which the other is told by the end of its leg.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            joint.close();
        }
    }

    private static byte[] fit(byte[] buffer, int read) {
        if (read == buffer.length && read < MOST_BUFFER) {
            return new byte[2 * read];
        }
        return read < SMALL && buffer.length > LEAST_BUFFER ? new byte[LEAST_BUFFER] : buffer;
    }

    private void awaitTurn(GlobalId entry, int length) throws InterruptedException {
        synchronized (turns) {
            FairRateLimiter.Piece piece = turns.bring(entry, length);
            long wait = turns.serve(System.nanoTime());
            while (!piece.isServed()) {
                TimeUnit.NANOSECONDS.timedWait(turns, Math.max(wait, KILO * KILO));
                wait = turns.serve(System.nanoTime());
                turns.notifyAll();
            }
        }
    }

    /** Circuits it relays now. */
    public Set<Joint> joints() {
        return joints;
    }

    /** Bytes it has relayed towards exits. */
    public long bytesThere() {
        return there.sum();
    }

    /** Bytes it has relayed from exits. */
    public long bytesBack() {
        return back.sum();
    }

    /** Ends what it may not relay any more. */
    public void lookAfter() {
        for (Joint joint : joints) {
            if (!permission.relaysFor(joint.entry) || permission.denies(joint.exit)) {
                joint.close();
            }
        }
    }

    public void close() {
        joints.forEach(Joint::close);
    }
}
