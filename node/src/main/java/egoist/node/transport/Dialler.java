package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.view.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Dials nodes at one address after the other until the right node answers. A node that refused is not dialled for a while. */
final class Dialler {
    private final LinkContext context;
    private final ConnectionQuota quota;
    private final InetAddress from;
    private final Shaking shaking;
    private final Semaphore turns;
    private final Refusals refusals;

    /** Handles a new socket. */
    interface Shaking {
        /**
         * Performs the handshake, and closes the socket if that fails.
         *
         * @param only the expected node; null for any
         */
        Connection shake(Socket socket, @Nullable Callee dialled, @Nullable GlobalId only) throws IOException;
    }

    /** @param from own address to dial from; any if it is the wildcard */
    Dialler(LinkContext context, ConnectionQuota quota, InetAddress from, Shaking shaking) {
        this.context = context;
        this.quota = quota;
        this.from = from;
        this.refusals = new Refusals(context.clock()::nanos);
        this.shaking = shaking;
        this.turns = context.settings().underlay().handshakeTurns();
    }

    /**
     * Dials a node. The connection takes a place in the quota of its address. Returns null if the node is not to be dialled.
     *
     * @throws IOException if no node answers, or it refuses this one
     */
    @Nullable
    Connection call(Callee callee) throws IOException, InterruptedException {
        if (refusals.tooEarly(callee.endpoint())) {
            context.counters().handshake("left-alone");
            return null;
        }
        try {
            Connection connection = callAll(callee);
            refusals.accepted(callee.endpoint());
            connection.calledAt(callee.endpoint());
            return connection;
        } catch (IOException e) {
            if (HandshakeFailures.willRepeat(e)) {
                refusals.refused(
                        callee.endpoint(), HandshakeFailures.reason(e), HandshakeFailures.text(e, name(callee)));
            }
            throw e;
        }
    }

    private Connection callAll(Callee callee) throws IOException, InterruptedException {
        if (!context.settings().underlay().passes(context.directory().self().endpoint(), callee.endpoint())) {
            throw new IOException("no way to " + callee.endpoint());
        }
        List<InetSocketAddress> addresses = new ArrayList<>(callee.addresses(context.addresses()));
        if (addresses.isEmpty()) {
            throw new IOException("unknown host " + callee.endpoint().host());
        }
        IOException why = null;
        while (!addresses.isEmpty()) {
            try {
                return callNext(callee, addresses);
            } catch (IOException e) {
                why = why == null || why instanceof Handshake.AnotherNode ? e : why;
                if (e instanceof Handshake.Refused) {
                    break; // it would refuse at another address as well
                }
            }
        }
        context.addresses().fails(callee);
        throw why == null ? new IOException("nobody answers") : why;
    }

    private Connection callNext(Callee callee, List<InetSocketAddress> addresses) throws IOException {
        turns.acquireUninterruptibly();
        try {
            Socket socket = new FirstToAnswer(from, context.settings().limits().handshakeTime(), context.clock()::nanos)
                    .call(addresses);
            InetSocketAddress at = (InetSocketAddress) socket.getRemoteSocketAddress();
            if (!quota.takeAt(at.getAddress())) {
                Sockets.close(socket);
                throw new ConnectionQuota.NoPlace(at.getAddress());
            }
            try {
                // At the last address, any node is accepted: it may have replaced the expected one.
                KnownNode node = callee.node();
                Connection connection =
                        shaking.shake(socket, callee, node == null || addresses.isEmpty() ? null : node.id());
                context.addresses().called(connection.node(), at);
                return connection;
            } catch (IOException | RuntimeException e) {
                quota.giveBackAt(at.getAddress());
                throw e;
            }
        } finally {
            turns.release();
        }
    }

    private static String name(Callee callee) {
        KnownNode node = callee.node();
        return node == null || node.name().isEmpty() ? callee.endpoint().toString() : node.name();
    }

    /** Records a successful handshake in either direction. */
    void met(KnownNode node) {
        node.endpoints().forEach(refusals::accepted);
    }

    /** Records that the other end admitted this node, and then found that it runs twice. */
    void runsTwice(Connection connection) {
        Endpoint at = connection.calledAt();
        String text = connection.node().name() + " refused this node: another node runs with this node's key";
        refusals.refused(at == null ? connection.node().endpoint() : at, "refused-duplicate-id", text);
    }

    /** The present refusals by others. */
    List<Refusal> refusals() {
        return refusals.all();
    }

    /** Allows immediate calls to nodes that refused. */
    void beginAgain() {
        refusals.forget();
    }
}
