package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.NodeLimits;
import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.Deadlines;
import egoist.node.runtime.NodeThreads;
import egoist.node.transport.admission.ConnectionQuota;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.link.Dialler;
import egoist.node.transport.link.DuplicateNodeException;
import egoist.node.transport.link.Handshake;
import egoist.node.transport.link.HandshakeFailures;
import egoist.node.transport.link.JoinCall;
import egoist.node.transport.link.LinkConnection;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.link.OpenLinks;
import egoist.node.transport.member.Callee;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.socket.ProxyTunnel;
import egoist.node.transport.socket.Sockets;
import egoist.node.view.LinkHealth;
import egoist.node.view.NodeEvent;
import egoist.node.view.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Accepts and dials the TLS connections that carry the overlay protocol, and selects one connection for each remote
 * node. An open connection does not make two nodes neighbours in the overlay. Any part of the node may send on it, and
 * only the overlay protocol decides which nodes are neighbours.
 */
final class LinkTransport implements FrameLinks, AutoCloseable {
    private static final int BACKLOG = 4096;
    /** The pause in accepting after a thread could not be created, because the next connection would fail too. */
    private static final long THREADLESS_MILLIS = 100;

    /** The clock skew above which a warning is reported. */
    static final long SKEW_SECONDS = 60;

    /** How long a connection refused at a limit explains why another node could not dial this one. */
    private static final Duration REFUSED_RECENTLY = Duration.ofSeconds(10);

    private final LinkContext context;
    private volatile LinkConnection.FrameReceiver receiver = (from, body) -> {};
    private volatile Watcher watcher = new Watcher() {};
    private final ServerSocket server;
    private final OpenLinks open;
    private final ConnectionQuota quota;
    private final AtomicInteger handshakes = new AtomicInteger();
    private final AtomicInteger numbers = new AtomicInteger();
    private final Dialler dialler;
    private final RefusedCallers refusedCallers;
    private final OldNodes oldNodes;
    private final NodeThreads.Standing acceptor;
    private volatile long refusedNanos;
    private volatile boolean closed;

    /** Receives connection events, and serves the callers that are no links, on the connections' own threads. */
    interface Watcher {
        /** Called when the first connection to a node has opened. */
        default void connected(LinkConnection connection) {}

        /** Called when the last connection to a node has ended. */
        default void disconnected(LinkConnection connection) {}

        /** Called when any connection has ended, even if others to its node remain. */
        default void ended(LinkConnection connection) {}

        /** Called when a slot in the connection quota has become free. */
        default void room() {}

        /** Returns whether a connection whose TLS handshake failed like this is one for streams or messages. */
        default boolean isHop(IOException failure) {
            return false;
        }

        /** Serves such a connection until it ends. */
        default void serveHop(Socket socket) {}

        /** Answers a machine that has shown the ticket of a one-off join token. */
        default void answerJoin(SSLSocket socket) throws IOException {}

        /** Returns a valid certificate for the key of an expired one, if there is one. */
        default Optional<X509Certificate> successor(X509Certificate expired) {
            return Optional.empty();
        }
    }

    LinkTransport(LinkContext context, ServerSocket server) {
        this.context = context;
        this.server = server;
        this.refusedNanos = context.clock().nanos() - REFUSED_RECENTLY.toNanos();
        this.open = new OpenLinks(context.directory().self().id(), context.clock());
        NodeLimits limits = context.settings().limits();
        this.quota = new ConnectionQuota(limits.connections(), limits.perAddress());
        this.refusedCallers = new RefusedCallers(context);
        this.oldNodes = new OldNodes(context.directory(), context.clock()::nanos);
        this.dialler = new Dialler(context, quota, server.getInetAddress(), this::shake);
        this.acceptor = context.threads().standing("accept", "accept-failed", this::accept);
    }

    /** Opens a server socket bound to the endpoint. */
    static ServerSocket bind(Endpoint endpoint) throws IOException {
        ServerSocket server = new ServerSocket();
        server.setReuseAddress(true);
        try {
            server.bind(endpoint.resolve(), BACKLOG);
        } catch (IOException | IllegalArgumentException e) {
            server.close();
            throw new IOException(
                    "cannot listen on " + endpoint + ": " + e.getMessage() + "; see the setting 'listen'", e);
        }
        return server;
    }

    /** Starts accepting connections. Nothing may be dialled earlier. */
    void start(LinkConnection.FrameReceiver frames, Watcher events) {
        receiver = frames;
        watcher = events;
        acceptor.start();
    }

    private void accept() throws IOException, InterruptedException {
        Socket socket = server.accept();
        InetAddress from = socket.getInetAddress();
        String refusal = admit(from);
        if (refusal != null) {
            refusedNanos = context.clock().nanos();
            context.refuse(from.getHostAddress(), refusal, "connection refused because a limit is reached");
            Sockets.close(socket);
        } else if (!context.threads().begin("link " + numbers.incrementAndGet(), () -> serve(socket))) {
            Sockets.close(socket);
            handshakes.decrementAndGet();
            vacated(from);
            Thread.sleep(THREADLESS_MILLIS);
        }
    }

    /** Returns whether a limit has recently made this node refuse an incoming connection. */
    boolean refusedRecently() {
        return context.clock().nanos() - refusedNanos < REFUSED_RECENTLY.toNanos();
    }

    private @Nullable String admit(InetAddress from) {
        if (handshakes.get() >= context.settings().limits().handshakes()) {
            return "handshakes-pending";
        }
        if (!quota.take(false)) {
            return "connections";
        }
        if (!quota.takeAt(from)) {
            quota.release();
            return "connections-per-address";
        }
        handshakes.incrementAndGet();
        return null;
    }

    private void serve(Socket socket) {
        InetAddress from = socket.getInetAddress();
        String remote = new Endpoint(from.getHostAddress(), socket.getPort()).toString();
        boolean hop = false;
        Object counted = from;
        try {
            LinkConnection connection = null;
            try {
                connection = shake(socket, null, null);
            } catch (IOException e) {
                hop = watcher.isHop(e);
                if (!hop) {
                    Sockets.close(socket);
                    failed(e, remote, false);
                    refusedCallers.failed(from.getHostAddress(), HandshakeFailures.reason(e));
                }
            } finally {
                handshakes.decrementAndGet();
            }
            if (connection != null) {
                counted = proved(connection);
                use(connection, open.add(connection));
            }
        } finally {
            vacated(counted);
        }
        if (hop) {
            watcher.serveHop(socket); // stream connections do not count towards the connection quota
        }
    }

    /** Returns the address or member id towards whose limit an established connection counts. */
    private Object proved(LinkConnection connection) {
        // Where anyone is admitted, an id costs nothing to make and so limits nothing.
        boolean anyone = context.settings().credentials().admission() == Credentials.Admission.ANYONE;
        return anyone
                ? connection.remote()
                : quota.proved(connection.remote(), connection.node().id());
    }

    private void vacated(@Nullable Object address) {
        if (address != null) {
            quota.releaseAt(address);
        }
        quota.release();
        if (!closed) {
            watcher.room();
        }
    }

    /**
     * Performs the handshake on a new socket. Closes the socket on failure, unless it turns out to be a stream
     * connection.
     *
     * @param dialled the target that this node dialled, or null for an incoming connection
     * @param only the expected node; null for any
     */
    private LinkConnection shake(Socket socket, @Nullable Callee dialled, @Nullable GlobalId only) throws IOException {
        boolean client = dialled != null;
        Deadlines.Guard guard = context.deadlines().guard(() -> Sockets.close(socket));
        guard.within(context.settings().limits().handshakeTime());
        try {
            Sockets.Secured secured = Sockets.secure(socket, context.tls(), client);
            Handshake handshake =
                    new Handshake(context, secured.tls(), client, socket instanceof ProxyTunnel, watcher::successor);
            Handshake.Other other;
            try {
                other = handshake.perform(only);
            } catch (JoinCall.TicketShown e) {
                if (!client) {
                    watcher.answerJoin(secured.tls());
                }
                throw e;
            }
            int local = context.directory().admit(other.node().id());
            if (local < 0) {
                throw new IOException("this node has reached limits.members");
            }
            guard.met();
            LinkConnection connection = new LinkConnection(context, secured, client, other, local);
            if (!open.isOnlyInstance(connection)) {
                handshake.runsTwice();
                connection.close("duplicate-id");
                throw new DuplicateNodeException(other.node());
            }
            storeRecord(connection);
            dialler.met(connection.node());
            context.counters().handshake("ok");
            warnOfSkew(connection);
            return connection;
        } catch (IOException | RuntimeException e) {
            if (!(e instanceof IOException error && watcher.isHop(error))) {
                Sockets.close(socket);
            }
            throw e instanceof IOException io ? io : new IOException(e.getMessage(), e);
        } finally {
            guard.end();
        }
    }

    /**
     * Stores the signed node record that the other end presented in the handshake. If this node already knows a newer
     * record of that node, sends the newer record to it.
     */
    private void storeRecord(LinkConnection connection) {
        KnownNode shown = connection.node();
        KnownNode known = context.directory().record(shown.id());
        if (!context.directory().accept(shown) && known != null && known.issuedMicros() > shown.issuedMicros()) {
            LinkFrames.records(List.of(known)).forEach(connection::send);
        }
    }

    private void warnOfSkew(LinkConnection connection) {
        long seconds = (connection.aheadMillis() - context.clock().setMillis()) / 1000;
        if (Math.abs(seconds) > SKEW_SECONDS) {
            String text = "its clock is " + Math.abs(seconds) + " s " + (seconds > 0 ? "ahead" : "behind");
            context.reporter()
                    .happened(new NodeEvent(
                            NodeEvent.Kind.WARNING, connection.node().id().toString(), "clock-skew", text));
        }
    }

    private void failed(Exception e, String remote, boolean client) {
        if (closed) {
            return;
        }
        String reason = HandshakeFailures.reason(e);
        context.counters().handshake(reason);
        if (HandshakeFailures.isSelf(e)) {
            return; // a seed or a former member has the address of this node
        }
        if (e instanceof DuplicateNodeException twice) {
            String text = "two nodes run with the same key; the second, at " + remote + ", was refused";
            context.reporter().happened(new NodeEvent(NodeEvent.Kind.WARNING, twice.id(), reason, text));
            return;
        }
        if (e instanceof Handshake.Refused refusal && refusal.tooOld() != null) {
            oldNodes.refused(refusal.tooOld());
        }
        boolean refused = e instanceof Handshake.Refused refusal && refusal.byOther();
        String text = (refused ? "it refuses this node: " : "") + e.getMessage();
        if (client) {
            context.reporter().happened(new NodeEvent(NodeEvent.Kind.CONNECT_FAILED, remote, reason, text));
        } else if (!(e instanceof Sockets.PortCheck || e instanceof JoinCall.TicketShown)) {
            context.counters().rejected(reason);
            context.reporter().rejected(remote, reason, text);
        }
    }

    /**
     * Reads from a registered connection until it ends, then unregisters it.
     *
     * @param first whether it is the only connection to its node
     */
    private void use(LinkConnection connection, boolean first) {
        if (closed) {
            connection.close("stopped");
        } else if (first) {
            watcher.connected(connection);
        }
        try {
            connection.run(receiver);
        } finally {
            boolean last = open.remove(connection);
            watcher.ended(connection);
            if (last && !closed) {
                watcher.disconnected(connection);
            }
        }
    }

    @Override
    public @Nullable LinkConnection link(int local) {
        return open.to(local);
    }

    @Override
    public List<LinkConnection> links() {
        return open.links();
    }

    int connections() {
        return open.count();
    }

    /** Dials on a new thread, which reports the result and then reads from the connection until it ends. */
    @Override
    public boolean dial(Callee callee, boolean ofLink, DialResult result) {
        if (!ofLink && !context.settings().underlay().hasSpareTurn()) {
            return false;
        }
        if (!quota.take(ofLink)) {
            context.counters().rejected("connections-dialling");
            String text = "this node has reached limits.connections";
            context.reporter()
                    .happened(new NodeEvent(
                            NodeEvent.Kind.CONNECT_FAILED, callee.endpoint().toString(), "connections-dialling", text));
            return false;
        }
        if (!context.threads().begin("dial " + numbers.incrementAndGet(), () -> dialNow(callee, result))) {
            quota.release();
            return false;
        }
        return true;
    }

    @Override
    public void resetBackoff() {
        dialler.resetBackoff();
    }

    private void dialNow(Callee callee, DialResult result) {
        Object with = null;
        try {
            LinkConnection connection = null;
            boolean first = false;
            try {
                connection = dialler.call(callee, result::failed);
                if (connection != null) {
                    with = proved(connection);
                    // Register before reporting the result, or the next frame would find no connection and dial again.
                    first = open.add(connection);
                }
            } catch (IOException e) {
                if (callee.quiet() && !HandshakeFailures.willRepeat(e)) {
                    context.counters().handshake(HandshakeFailures.reason(e));
                } else {
                    failed(e, callee.endpoint().toString(), true);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                result.done(connection);
            }
            if (connection != null) {
                use(connection, first);
            }
        } finally {
            vacated(with);
        }
    }

    /** Records that the other end refused this node after the handshake. */
    void refusedLate(LinkConnection connection, Handshake.Refused refusal) {
        dialler.refusedLate(connection, refusal);
    }

    /** Returns the recent refusals by other nodes that make this node wait before it dials those nodes again. */
    List<Refusal> refusals() {
        return dialler.refusals();
    }

    OldNodes oldNodes() {
        return oldNodes;
    }

    RefusedCallers refusedCallers() {
        return refusedCallers;
    }

    /** Closes all connections that match the condition. */
    void closeIf(Predicate<LinkConnection> condition, String because) {
        for (LinkConnection connection : open.all()) {
            if (condition.test(connection)) {
                connection.close(because);
            }
        }
    }

    /** Returns the state of the connections to members, excluding bootstrap nodes. */
    List<LinkHealth> health() {
        long setMillis = context.clock().setMillis();
        return links().stream()
                .filter(link -> !link.node().roster())
                .map(link -> new LinkHealth(
                        link.node().id().toString(),
                        link.waiting(),
                        context.penalties().lost(link.node().id()),
                        link.aheadMillis() - setMillis))
                .toList();
    }

    /** Waits until all queued frames are written, or the timeout passes. */
    void drain(Duration timeout) {
        long end = context.clock().nanos() + timeout.toNanos();
        while (context.clock().nanos() - end < 0 && !open.all().stream().allMatch(LinkConnection::drained)) {
            try {
                Thread.sleep(10);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        acceptor.end();
        try {
            server.close();
        } catch (IOException e) {
            context.counters().rejected("close-failed");
        }
        for (LinkConnection connection : open.all()) {
            connection.close("stopped");
        }
        acceptor.join();
    }
}
