package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.Underlay;
import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes and accepts legs, on the port where links are accepted. Nothing is accepted before somebody takes them: until then whoever begins
 * one is hung up on as who does not speak TLS.
 */
public final class Legs {
    /** A member may be the exit of circuits. */
    public static final int EXITS = 1;
    /** A member relays, if not for everybody. */
    public static final int RELAYS = 2;

    private static final Duration PATIENCE = Duration.ofSeconds(5);
    /** Callers that have not proved yet who they are. */
    private static final int PENDING = 256;

    private final LinkContext context;
    private final ProbeKeys keys;
    private final OwnRecord own;
    private final InetAddress from;
    /** Where this node reaches its own services. Its advertised address may work from outside only. */
    private final InetSocketAddress ownPort;

    private final int tag;
    private final SecureRandom nonces = new SecureRandom();
    private final Semaphore pending = new Semaphore(PENDING);
    private final SeenNumbers seen;
    private volatile @Nullable Taker taker;

    /** Takes the legs that others make. */
    public interface Taker {
        /** On a thread of its own, which the leg may keep; the leg is closed when this returns. */
        void take(Leg leg);
    }

    /** @param from own address to call from; any if it is the wildcard */
    Legs(LinkContext context, ProbeKeys keys, OwnRecord own, InetAddress from, int port) {
        this.context = context;
        this.keys = keys;
        this.seen = new SeenNumbers(Duration.ofHours(1), context.clock()::nanos);
        this.own = own;
        this.from = from;
        this.ownPort = new InetSocketAddress(from.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : from, port);
        this.tag = ProbeRecord.tag(context.settings().overlay());
    }

    /**
     * From now on others are told what this node carries, and their legs are taken.
     *
     * @param carries {@link #EXITS} and {@link #RELAYS}, or 0
     * @param by null to take none any more
     */
    public void take(int carries, @Nullable Taker by) {
        taker = by;
        if (context.office().carries(carries)) {
            own.renew();
        }
    }

    /** Takes none any more, without a word to others. */
    public void stop() {
        taker = null;
    }

    /** What that member says it carries; 0 for nothing, as nodes that know no streams say. */
    public int carriedBy(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return node == null ? 0 : node.carries();
    }

    /**
     * What the overlay's authority calls that member.
     *
     * @return null where there is no authority, empty where the member is not known
     */
    public @Nullable String certifiedName(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return context.settings().credentials().admission() != Credentials.Admission.CERTIFICATE
                ? null
                : node == null ? "" : NodeRecords.certifiedName(node.signed());
    }

    /** Members that relay, if not for everybody. */
    public List<GlobalId> relays() {
        return context.directory().others().stream()
                .filter(node -> (node.carries() & RELAYS) != 0)
                .map(KnownNode::id)
                .toList();
    }

    // Others call.

    /** Whether a connection that does not begin like TLS is a leg that is taken. */
    boolean isLeg(IOException trouble) {
        return taker != null && trouble instanceof Sockets.NotTls other && other.first() == ProbeRecord.MAGIC_FIRST;
    }

    /** Takes a leg whose first byte was read; returns when it has ended. */
    void serve(Socket plain) {
        Taker by = taker;
        Deadlines.Guard guard = context.deadlines().guard(() -> Sockets.close(plain));
        guard.within(PATIENCE);
        try (plain) {
            Leg leg = by == null || !pending.tryAcquire() ? null : begun(plain, guard);
            if (leg != null && by != null) {
                by.take(leg);
            }
        } catch (IOException e) {
            context.refuse(plain.getInetAddress().getHostAddress(), "leg", String.valueOf(e.getMessage()));
        } finally {
            guard.end();
        }
    }

    private Leg begun(Socket plain, Deadlines.Guard guard) throws IOException {
        try {
            ProbeRecord record = read(ProbeRecord.MAGIC_FIRST, plain.getInputStream(), null);
            Leg.Errand errand = record.type() == ProbeRecord.CALL
                    ? Leg.Errand.CALL
                    : record.type() == ProbeRecord.OPEN ? Leg.Errand.OPEN : null;
            KnownNode caller = context.directory().record(record.from());
            if (errand == null || caller == null) {
                throw new IOException("a leg that begins with a record of another kind");
            }
            if (!seen.isNew(record.from(), record.nonce())) {
                throw new IOException("a leg that begins with a repeated record");
            }
            plain.setTcpNoDelay(true);
            plain.setKeepAlive(true);
            LegSocket socket = new LegSocket(plain, output(plain, caller), null);
            Leg.Answers answers = reason -> plain.getOutputStream().write(record(caller, reason.type(), record.from()));
            return new Leg(socket, caller.id(), errand, new GlobalId(record.t1(), record.t2()), guard, answers);
        } finally {
            pending.release();
        }
    }

    /** @param only who must have made it; any member if null */
    private ProbeRecord read(int first, InputStream in, @Nullable KnownNode only) throws IOException {
        byte[] bytes = new byte[ProbeRecord.BYTES];
        bytes[0] = (byte) first;
        new DataInputStream(in).readFully(bytes, 1, bytes.length - 1);
        ProbeRecord record = ProbeRecord.decode(bytes, bytes.length, tag);
        KnownNode maker = record == null ? null : context.directory().record(record.from());
        if (record == null || maker == null || (only != null && !only.id().equals(maker.id()))) {
            throw new IOException("a leg that begins with no record of a member");
        }
        byte[] key = keys.with(maker);
        if (key == null || !ProbeRecord.authentic(bytes, key)) {
            throw new IOException("a leg that begins with a forged record");
        }
        return record;
    }

    // This node calls.

    /**
     * Calls a member, at the address that works first.
     *
     * @param about the entry of a circuit, or the exit, as {@link Leg#about} says
     * @throws IOException if it does not answer; that it refuses shows when the leg is read from
     */
    public Leg call(GlobalId member, Leg.Errand errand, GlobalId about) throws IOException, InterruptedException {
        KnownNode node = context.directory().record(member);
        if (node == null) {
            throw new IOException("its address is not known");
        }
        Endpoint self = context.directory().self().endpoint();
        Underlay underlay = context.settings().underlay();
        if (!underlay.passes(self, node.endpoint())) {
            throw new IOException("no way to " + node.endpoint());
        }
        List<InetSocketAddress> addresses = new ArrayList<>(
                member.equals(context.directory().self().id())
                        ? List.of(ownPort)
                        : context.addresses().toCall(node));
        if (addresses.isEmpty()) {
            throw new IOException("unknown host " + node.endpoint().host());
        }
        Socket plain = new FirstToAnswer(from, PATIENCE, context.clock()::nanos).call(addresses);
        Deadlines.Guard guard = context.deadlines().guard(() -> Sockets.close(plain));
        guard.within(PATIENCE);
        try {
            TimeUnit.MICROSECONDS.sleep(
                    underlay.delayMicros(self, node.endpoint()) + underlay.delayMicros(node.endpoint(), self));
            plain.setTcpNoDelay(true);
            plain.setKeepAlive(true);
            OutputStream out = output(plain, node);
            out.write(record(node, errand.type(), about));
            LegSocket socket = new LegSocket(plain, out, (first, in) -> refused(read(first, in, node)));
            return new Leg(socket, member, errand, about, guard, reason -> {});
        } catch (IOException | InterruptedException | RuntimeException e) {
            guard.end();
            Sockets.close(plain);
            throw e;
        }
    }

    /** Whether a call that failed like this would fail again, because the other end refused it or does not run. */
    public static boolean willRepeat(IOException failure) {
        boolean nobodyListens = failure instanceof ConnectException
                && String.valueOf(failure.getMessage()).contains("refused");
        return nobodyListens || LegRefused.in(failure) != null || HandshakeFailures.willRepeat(failure);
    }

    private static void refused(ProbeRecord record) throws IOException {
        for (LegRefused.Reason reason : LegRefused.Reason.values()) {
            if (reason.type() == record.type()) {
                throw new LegRefused(reason);
            }
        }
        throw new IOException("an answer of another kind");
    }

    private byte[] record(KnownNode to, byte type, GlobalId about) throws IOException {
        byte[] key = keys.with(to);
        if (key == null) {
            throw new IOException("its record has no good key");
        }
        GlobalId self = context.directory().self().id();
        return new ProbeRecord(type, self, nonces.nextLong(), about.high(), about.low()).encode(tag, key);
    }

    private OutputStream output(Socket plain, KnownNode to) throws IOException {
        Underlay underlay = context.settings().underlay();
        if (underlay == Underlay.REAL) {
            return plain.getOutputStream();
        }
        Endpoint self = context.directory().self().endpoint();
        return new HeldBackOutput(
                plain.getOutputStream(),
                context.threads(),
                context.clock()::nanos,
                () -> underlay.delayMicros(self, to.endpoint()),
                () -> underlay.passes(self, to.endpoint()));
    }
}
