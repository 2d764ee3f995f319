package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.Underlay;
import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.Deadlines;
import egoist.node.runtime.LargeBuffers;
import egoist.node.runtime.TokenBucket;
import egoist.node.transport.admission.Membership;
import egoist.node.transport.frame.PathRequest;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.CallRequests;
import egoist.node.transport.link.HandshakeFailures;
import egoist.node.transport.link.HopSocket;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.DiallablePairs;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.transport.member.ProbeKeys;
import egoist.node.transport.member.Sightings;
import egoist.node.transport.peer.OwnRecord;
import egoist.node.transport.probe.SentRates;
import egoist.node.transport.socket.HeldBackOutput;
import egoist.node.transport.socket.Sockets;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens and accepts the TCP connections between nodes that carry forwarded TCP streams and published messages. These
 * connections use the same port as the overlay's links. If a member cannot be dialled, this class asks the member to
 * connect back, and then uses that connection as if this node had dialled it.
 *
 * <p>Incoming connections go to one of two handlers ({@link Taker}): one for TCP streams and one for published
 * messages. If the required handler is not registered, the connection is closed without a reply.
 */
public final class HopConnections {
    /** The role flag of a member that exposes services, and can therefore be the last node (exit) of a stream. */
    public static final int EXITS = 1;
    /** The role flag of a member that relays streams, though perhaps not for every other member. */
    public static final int RELAYS = NodeRecords.RELAYS;
    /** The flag of a member that takes part in UDP flows, in whichever roles its settings give it. */
    public static final int DATAGRAMS = 4;
    /** The flag of a member that allows tests of the routes to it, though perhaps not by every other member. */
    public static final int TESTS = 8;

    /** The flag of a member that relays on paths over its links, though perhaps not for every other member. */
    public static final int RELAYS_ON_PATHS = 32;

    private static final int RATE_UNIT_KBITS = 100;

    /** The limit on circuits of a relay whose record states none. */
    private static final int UNSTATED_MAX_RELAYED = 256;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The handshake's timeout on a path. A relay may need a dial and a call-back before it can name what failed. */
    private static final Duration PATH_TIMEOUT = Duration.ofSeconds(15);
    /** The maximum number of incoming connections whose caller has not yet proved its identity. */
    private static final int PENDING = 256;

    private static final double EXCHANGES_PER_SECOND = 10;

    private final LinkContext context;
    private final ProbeKeys keys;
    private final OwnRecord own;
    private final Membership membership;
    private final Reach reach;
    private final CallRequests calls;
    private final DatagramPort datagrams;
    private final Sightings sightings;
    private final Consumer<KnownNode> exchangeRecords;
    private final TokenBucket exchanges;
    private final HopDialler dialler;

    private final SentRates sent;
    private final int tag;
    private final SecureRandom nonces = new SecureRandom();
    private final PathRequests paths;
    private final Semaphore largeBuffers =
            new Semaphore(LargeBuffers.permits(Runtime.getRuntime().maxMemory()));
    private final Semaphore pending = new Semaphore(PENDING);
    private final SeenNumbers seen;
    private final Set<Socket> incoming = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;
    private volatile @Nullable Taker taker;
    private volatile @Nullable Taker messageTaker;

    /**
     * Receives the connections that other nodes make.
     */
    public interface Taker {
        /**
         * Handles an incoming stream connection. Runs on a thread of its own, and may block. The connection is closed
         * when this method returns.
         */
        void take(HopConnection hop);
    }

    HopConnections(TransportBase base) {
        this.context = base.context;
        this.keys = base.keys;
        this.own = base.own;
        this.membership = base.membership;
        this.reach = base.reach;
        this.calls = base.calls;
        this.sightings = base.sightings;
        this.exchangeRecords = base::exchangeRecords;
        this.exchanges = new TokenBucket(EXCHANGES_PER_SECOND, EXCHANGES_PER_SECOND, context.clock()::nanos);
        this.sent = new SentRates(context.clock()::nanos);
        this.datagrams = new DatagramPort(context, base.probes);
        this.paths = new PathRequests(context, membership);
        this.seen = new SeenNumbers(Duration.ofHours(1), context.clock()::nanos);
        this.dialler = new HopDialler(context, reach, calls, base.server);
        this.tag = ProbeRecord.tag(context.settings().overlay());
    }

    /**
     * Advertises this node's roles in streams and accepts connections for them.
     *
     * @param carries a combination of the flags {@link #EXITS} and {@link #RELAYS}, or 0
     * @param maxRelayed the limit on the circuits that this node relays
     * @param by the handler of incoming connections; null to accept no more
     */
    public void take(int carries, int maxRelayed, @Nullable Taker by) {
        taker = by;
        boolean stated = (carries & RELAYS_ON_PATHS) != 0 && maxRelayed != UNSTATED_MAX_RELAYED;
        boolean limitChanged = context.verifier().maxRelayed(stated ? maxRelayed : 0);
        if (context.verifier().carries(carries) || limitChanged) {
            own.renew();
        }
    }

    /** Returns the service that knows how each member is reached. */
    public Reach reach() {
        return reach;
    }

    /**
     * Records that a member has just proved its key, so that a name in the settings can be resolved to it before the
     * peer lists it.
     */
    public void sighted(GlobalId member) {
        sightings.seen(member);
    }

    /** Returns whether this node has just started, and has not learned yet which members are running. */
    public boolean isCatchingUp() {
        return sightings.isCatchingUp();
    }

    /** Sets the handler of incoming connections for published messages, which are independent of stream roles. */
    void takeMessages(Taker by) {
        messageTaker = by;
    }

    boolean isTaking() {
        return taker != null || messageTaker != null;
    }

    /** Returns the service that sends and receives the datagrams of UDP flows. */
    public DatagramPort datagrams() {
        return datagrams;
    }

    /** Stops accepting stream connections, without changing the roles that this node advertises. */
    public void stop() {
        taker = null;
    }

    /**
     * Closes all incoming connections. A {@link Taker} closes only those that are established. One that completed its
     * handshake later would never be answered, and would hide from the caller that this node has stopped.
     */
    void close() {
        closed = true;
        incoming.forEach(Sockets::close);
    }

    /** Returns the roles that a member advertises; 0 for none. */
    public int carriedBy(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return node == null ? 0 : node.carries() & ((1 << NodeRecords.RATE_SHIFT) - 1);
    }

    /**
     * Returns the value that advertises this node as a relay with the given rate limit: the flag {@link #RELAYS}
     * combined with the limit. Pass the value to {@link #take}.
     */
    public static int relaying(int kbits) {
        long units = (kbits + RATE_UNIT_KBITS - 1L) / RATE_UNIT_KBITS;
        return RELAYS | (int) Math.min(units, Integer.MAX_VALUE >> NodeRecords.RATE_SHIFT) << NodeRecords.RATE_SHIFT;
    }

    /** Returns the rate limit that a relay advertises, in kbit/s; 0 if the member does not relay. */
    public long relayKbits(GlobalId id) {
        KnownNode node = context.directory().record(id);
        int carries = node == null ? 0 : node.carries();
        long kbits = (long) (carries >>> NodeRecords.RATE_SHIFT) * RATE_UNIT_KBITS;
        return (carries & RELAYS) == 0 ? 0 : kbits;
    }

    /** Returns the limit on circuits that a relay advertises. */
    public int maxRelayed(GlobalId id) {
        KnownNode node = context.directory().record(id);
        int stated = node == null ? 0 : node.stated().getMaxRelayed();
        return stated > 0 ? stated : UNSTATED_MAX_RELAYED;
    }

    /** Returns a number that changes when that member restarts; 0 if the member is unknown. */
    public long incarnation(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return node == null ? 0 : Arrays.hashCode(node.probeKey());
    }

    /** Returns the node's monotonic time in nanoseconds. */
    public long nanos() {
        return context.clock().nanos();
    }

    /**
     * Returns the name in that member's certificate.
     *
     * @return null if there is no authority, empty if the member is not known
     */
    public @Nullable String certifiedName(GlobalId id) {
        return context.settings().credentials().admission() != Credentials.Admission.CERTIFICATE
                ? null
                : context.directory().certifiedName(id);
    }

    /** Returns whether nothing may be carried for a node, because it lacks a valid proof of membership or is too old. */
    public boolean isRevoked(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return !membership.admits(id) || (node != null && node.isTooOld());
    }

    /** Returns a sentence with the remedy if a member's version is too old, or else null. */
    public @Nullable String versionProblem(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return node != null && node.isTooOld() ? node.name() + " " + node.upgradeAdvice() : null;
    }

    /**
     * Throws if a node's version is too old. Stream connections skip the handshake of links, which makes this check.
     */
    static KnownNode unlessTooOld(KnownNode node) throws IOException {
        if (node.isTooOld()) {
            throw new IOException(node.name() + " " + node.upgradeAdvice());
        }
        return node;
    }

    /**
     * Returns whether the first node of an incoming circuit is a member now. Waits a few seconds for its record if it
     * has come through a relay and is unknown.
     */
    public boolean admitsEntry(HopConnection hop) throws InterruptedException {
        return membership.awaitAdmission(hop.entry(), hop.next());
    }

    /** Returns the names in all records that this node holds, whether or not their members are running. */
    public List<String> recordedNames() {
        return context.directory().others().stream().map(KnownNode::name).toList();
    }

    /** Returns members that advertise relaying. */
    public List<GlobalId> relays() {
        return context.directory().others().stream()
                .filter(node -> (node.carries() & RELAYS) != 0)
                .map(KnownNode::id)
                .toList();
    }

    // Incoming connections.

    /**
     * Returns whether a connection whose TLS handshake failed with this exception is in fact a stream connection that
     * this node accepts.
     */
    boolean isHop(IOException failure) {
        return (isTaking() || calls.expectsAnswer())
                && failure instanceof Sockets.NotTls other
                && other.first() == ProbeRecord.MAGIC_FIRST;
    }

    /** Serves a connection whose first byte was read, and returns when it has ended. */
    void serve(Socket plain) {
        Deadlines.Guard guard = context.deadlines().guard(() -> Sockets.close(plain));
        guard.within(TIMEOUT);
        boolean handedOver = false;
        incoming.add(plain); // before reading the flag, so that a concurrent close cannot miss the connection
        try {
            ProbeRecord record = closed ? null : firstRecord(plain);
            Taker by = record != null && record.type() == ProbeRecord.MESSAGES ? messageTaker : taker;
            if (record != null && record.type() == ProbeRecord.ANSWER) {
                handedOver = answered(record, plain);
            } else if (record != null && by != null) {
                try (HopConnection hop = begun(record, plain, guard)) {
                    by.take(hop);
                }
            }
        } catch (IOException e) {
            if (!closed) {
                context.refuse(plain.getInetAddress().getHostAddress(), "leg", String.valueOf(e.getMessage()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            incoming.remove(plain);
            guard.end();
            if (!handedOver) {
                Sockets.close(plain);
            }
        }
    }

    /** Returns the authenticated record that begins a connection, or null if too many callers are unidentified. */
    private @Nullable ProbeRecord firstRecord(Socket plain) throws IOException {
        if (!pending.tryAcquire()) {
            return null;
        }
        try {
            return read(ProbeRecord.MAGIC_FIRST, plain.getInputStream(), null);
        } finally {
            pending.release();
        }
    }

    /** Handles a connection on which a node calls back. Returns whether the thread that waits for it now owns it. */
    private boolean answered(ProbeRecord answer, Socket plain) throws IOException {
        CallRequests.Request request = calls.requestOf(answer);
        if (request == null) {
            throw new IOException("a call-back that no request is waiting for");
        }
        if (!request.isCheck()) {
            return request.answer(plain);
        }
        request.answer(null);
        plain.getOutputStream().write(CallAnswers.CHECK_CONFIRMED);
        return false;
    }

    private HopConnection begun(ProbeRecord record, Socket plain, Deadlines.Guard guard)
            throws IOException, InterruptedException {
        HopConnection.Errand errand = HopConnection.Errand.of(record.type());
        KnownNode caller = context.directory().record(record.from());
        if (errand == null || caller == null) {
            throw new IOException("a stream connection that begins with a message of another kind");
        }
        unlessTooOld(caller);
        if (!seen.isNew(record.from(), record.nonce())) {
            throw new IOException("a stream connection that begins with a repeated address record");
        }
        sightings.seen(caller.id());
        plain.setTcpNoDelay(true);
        plain.setKeepAlive(true);
        HopSocket socket = new HopSocket(plain, output(plain, caller, errand), null, largeBuffers);
        HopConnection.Answers answers =
                (reason, cause) -> plain.getOutputStream().write(record(caller, reason.type(), cause));
        PathRequest path = errand == HopConnection.Errand.PATH ? path(plain, caller.id(), guard) : null;
        return new HopConnection(socket, caller.id(), errand, guard, answers).along(path);
    }

    private PathRequest path(Socket plain, GlobalId caller, Deadlines.Guard guard)
            throws IOException, InterruptedException {
        PathRequest path = PathRequest.read(plain.getInputStream());
        guard.within(PATH_TIMEOUT);
        paths.check(path, caller);
        sightings.seen(path.entry());
        return path;
    }

    /**
     * Reads and authenticates the record that opens or refuses a stream connection.
     *
     * @param only the required sender; null for any member
     */
    private ProbeRecord read(int first, InputStream in, @Nullable KnownNode only) throws IOException {
        byte[] bytes = new byte[ProbeRecord.BYTES];
        bytes[0] = (byte) first;
        new DataInputStream(in).readFully(bytes, 1, bytes.length - 1);
        ProbeRecord record = ProbeRecord.decode(bytes, bytes.length, tag);
        KnownNode maker = record == null ? null : context.directory().record(record.from());
        if (record == null || maker == null || (only != null && !only.id().equals(maker.id()))) {
            throw new IOException("a stream connection that begins without the address record of a member");
        }
        byte[] key = keys.with(maker);
        if (key == null || !ProbeRecord.authentic(bytes, key)) {
            throw new IOException(
                    "a stream connection whose address record is forged, or uses a key from before a restart");
        }
        return record;
    }

    // Outgoing connections.

    /**
     * Opens a stream connection to a member, using the first of its addresses that answers.
     *
     * @param about this node's id, which the first record repeats
     * @throws IOException if the member does not answer; a refusal is reported only by the first read
     */
    public HopConnection call(GlobalId member, HopConnection.Errand errand, GlobalId about)
            throws IOException, InterruptedException {
        return call(member, errand, about, null);
    }

    /** Opens the first connection of a circuit through those relays, like {@link #call}. */
    public HopConnection callAlong(List<GlobalId> relays, GlobalId exit) throws IOException, InterruptedException {
        return passOn(
                paths.sign(relays, exit, relays.stream().map(this::incarnation).toList()));
    }

    /** Opens the connection to the next member of a path. */
    public HopConnection passOn(PathRequest path) throws IOException, InterruptedException {
        GlobalId next = path.after(context.directory().self().id());
        return call(next, HopConnection.Errand.PATH, path.exit(), path);
    }

    private HopConnection call(GlobalId member, HopConnection.Errand errand, GlobalId about, @Nullable PathRequest path)
            throws IOException, InterruptedException {
        KnownNode node = record(member);
        Socket plain = dialler.connect(node);
        Endpoint self = context.directory().self().endpoint();
        Underlay underlay = context.settings().underlay();
        Deadlines.Guard guard = context.deadlines().guard(() -> Sockets.close(plain));
        guard.within(path == null ? TIMEOUT : PATH_TIMEOUT);
        try {
            TimeUnit.MICROSECONDS.sleep(
                    underlay.delayMicros(self, node.endpoint()) + underlay.delayMicros(node.endpoint(), self));
            plain.setTcpNoDelay(true);
            plain.setKeepAlive(true);
            OutputStream out = output(plain, node, errand);
            byte[] record = record(node, errand.type(), about);
            out.write(path == null ? record : path.encodeAfter(record));
            HopSocket socket = new HopSocket(plain, out, (first, in) -> refused(read(first, in, node)), largeBuffers);
            if (node.isHidden()) {
                socket.reportPort(node.endpoint().port());
            }
            // A node that has restarted, or does not know this node's record, closes the connection without a reason.
            return new HopConnection(socket, member, errand, guard, (reason, cause) -> {}).ifUnsettled(() -> {
                if (exchanges.tryTake(1)) {
                    exchangeRecords.accept(node);
                }
            });
        } catch (IOException | InterruptedException | RuntimeException e) {
            guard.end();
            Sockets.close(plain);
            throw e;
        }
    }

    private KnownNode record(GlobalId member) throws IOException {
        KnownNode node = context.directory().record(member);
        if (node == null) {
            throw new IOException("its address is not known");
        }
        return unlessTooOld(node);
    }

    /**
     * Returns whether a connection attempt that failed with this exception would fail again, because the other node
     * refused it or is not running.
     */
    public static boolean willRepeat(IOException failure) {
        return isNotListening(failure)
                || failure instanceof DiallablePairs.NoDirectRoute
                || HopRefused.in(failure) != null
                || HandshakeFailures.willRepeat(failure);
    }

    /**
     * Returns whether a connection attempt failed because nothing listens on the port. The system's message is in the
     * user's language, so the type decides. The kernel's timeout has that type too, but a dial gives up long before.
     */
    public static boolean isNotListening(IOException failure) {
        return failure instanceof ConnectException;
    }

    /**
     * Connects to a member and disconnects at once. Returns whether the member's machine refused the connection, which
     * means that the node is not running. A member that calls back is not tested, because it cannot be dialled.
     */
    public boolean refusesConnections(GlobalId member) {
        if (reach.isHidden(member) || reach.callsBack(member)) {
            return false;
        }
        try {
            dialler.connect(record(member), DiallablePairs.Approach.DIAL).close();
            return false;
        } catch (IOException e) {
            return isNotListening(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void refused(ProbeRecord record) throws IOException {
        for (HopRefused.Reason reason : HopRefused.Reason.values()) {
            if (reason.type() == record.type()) {
                throw new HopRefused(reason, new GlobalId(record.t1(), record.t2()));
            }
        }
        throw new IOException("an answer of another kind");
    }

    /** Returns an authenticated record from this node to another. */
    byte[] record(KnownNode to, byte type, GlobalId about) throws IOException {
        byte[] key = keys.with(to);
        if (key == null) {
            throw new IOException("its address record has no valid key");
        }
        GlobalId self = context.directory().self().id();
        return new ProbeRecord(type, self, nonces.nextLong(), about.high(), about.low()).encode(tag, key);
    }

    HopDialler dialler() {
        return dialler;
    }

    SentRates sentRates() {
        return sent;
    }

    private OutputStream output(Socket plain, KnownNode to, HopConnection.Errand errand) throws IOException {
        Underlay underlay = context.settings().underlay();
        if (underlay == Underlay.REAL) {
            return sent.counted(plain.getOutputStream(), to.id());
        }
        Endpoint self = context.directory().self().endpoint();
        return new HeldBackOutput(
                plain.getOutputStream(),
                context.threads(),
                context.clock()::nanos,
                () -> errand == HopConnection.Errand.MESSAGES
                        ? MessageLinks.transitMicros(underlay, self, to.endpoint())
                        : underlay.delayMicros(self, to.endpoint()),
                () -> underlay.passes(self, to.endpoint()));
    }
}
