package egoist.node.transport.link;

import egoist.node.Endpoint;
import egoist.node.Underlay;
import egoist.node.identity.GlobalId;
import egoist.node.transport.admission.ConnectionQuota;
import egoist.node.transport.admission.Refusals;
import egoist.node.transport.member.AnsweringNode;
import egoist.node.transport.member.Callee;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.socket.ProxyTunnel;
import egoist.node.transport.socket.Sockets;
import egoist.node.view.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens an authenticated connection to another node. It tries the node's addresses until the expected node answers at
 * one of them. If a node has refused this one, it is not dialled again until a back-off has passed.
 */
public final class Dialler {
    private final LinkContext context;
    private final ConnectionQuota quota;
    private final Connector connector;
    private final Handshaker handshaker;
    private final Semaphore handshakePermits;
    private final Refusals refusals;

    /** Turns a connected socket into an authenticated connection. */
    public interface Handshaker {
        /**
         * Performs the handshake, and closes the socket if it fails.
         *
         * @param only the expected node; null for any
         */
        LinkConnection shake(Socket socket, @Nullable Callee dialled, @Nullable GlobalId only) throws IOException;
    }

    /**
     * Creates a dialler.
     *
     * @param from the local address to dial from; the system chooses one if this is the wildcard address
     */
    public Dialler(LinkContext context, ConnectionQuota quota, InetAddress from, Handshaker handshaker) {
        this.context = context;
        this.quota = quota;
        this.connector = new Connector(context, from);
        this.refusals = new Refusals(context.clock()::nanos);
        this.handshaker = handshaker;
        this.handshakePermits = context.settings().underlay().handshakeTurns();
    }

    /**
     * Dials a node and reserves a slot in the quota of its IP address. Returns null without dialling during the
     * back-off after a refusal.
     *
     * <p>It also returns null in three cases that are not refusals by the callee: a speculative dial to a node behind a
     * NAT or firewall fails, this node has dialled itself, or a stranger has the member's address.
     *
     * @param failure receives who has answered, if there is no connection
     * @throws IOException if no node answers, or the node refuses this one
     */
    @Nullable
    public LinkConnection call(Callee callee, Consumer<AnsweringNode> failure)
            throws IOException, InterruptedException {
        if (refusals.tooEarly(callee.endpoint())) {
            context.counters().handshake("left-alone");
            failure.accept(refusals.answer(callee.endpoint()));
            return null;
        }
        try {
            LinkConnection connection = callAll(callee);
            refusals.accepted(callee.endpoint());
            connection.calledAt(callee.endpoint());
            return connection;
        } catch (IOException e) {
            if (callee.isSpeculative(context.directory().self())) {
                context.counters().handshake(context.directory().self().isHidden() ? "both-hidden" : "hidden");
                return null;
            }
            AnsweringNode answer = HandshakeFailures.answer(e, context.directory());
            failure.accept(answer);
            if (answer.kind() == AnsweringNode.Kind.SELF
                    || (answer.kind() == AnsweringNode.Kind.STRANGER && callee.node() != null)) {
                context.counters().handshake(HandshakeFailures.reason(e));
                return null;
            }
            if (HandshakeFailures.willRepeat(e)) {
                refusals.refused(
                        callee.endpoint(),
                        HandshakeFailures.reason(e),
                        HandshakeFailures.text(e, name(callee)),
                        answer);
            }
            throw e;
        }
    }

    private LinkConnection callAll(Callee callee) throws IOException, InterruptedException {
        KnownNode self = context.directory().self();
        Underlay underlay = context.settings().underlay();
        if (!underlay.passes(self.endpoint(), callee.endpoint())
                || !underlay.dialsPass(self.endpoint(), callee.endpoint())) {
            throw new IOException("no route to " + callee.endpoint());
        }
        List<InetSocketAddress> addresses = new ArrayList<>(callee.addresses(context.addresses(), self));
        if (addresses.isEmpty()) {
            throw new IOException("unknown host " + callee.endpoint().host());
        }
        IOException why = null;
        while (!addresses.isEmpty()) {
            try {
                return callNext(callee, addresses);
            } catch (IOException e) {
                why = why == null || why instanceof Handshake.AnotherNode || HandshakeFailures.isSelf(why) ? e : why;
                if (e instanceof Handshake.Refused && callee.node() != null) {
                    break; // the node would refuse at its other addresses too
                }
            }
        }
        context.addresses().fails(callee);
        throw why == null ? new IOException("no response") : why;
    }

    private LinkConnection callNext(Callee callee, List<InetSocketAddress> addresses) throws IOException {
        handshakePermits.acquireUninterruptibly();
        try {
            Socket socket =
                    connector.call(addresses, context.settings().limits().handshakeTime());
            InetSocketAddress at = (InetSocketAddress) socket.getRemoteSocketAddress();
            if (!quota.takeAt(at.getAddress())) {
                Sockets.close(socket);
                throw new ConnectionQuota.AddressLimitException(at.getAddress());
            }
            try {
                // Accept any node at the last address to try, because a new node may have replaced the expected one
                // there.
                KnownNode node = callee.node();
                boolean any = addresses.isEmpty()
                        && !callee.isSpeculative(context.directory().self());
                LinkConnection connection = handshaker.shake(socket, callee, node == null || any ? null : node.id());
                if (!(socket instanceof ProxyTunnel)) {
                    context.addresses().called(connection.node(), at);
                }
                return connection;
            } catch (IOException | RuntimeException e) {
                quota.releaseAt(at.getAddress());
                throw e;
            }
        } finally {
            handshakePermits.release();
        }
    }

    private static String name(Callee callee) {
        KnownNode node = callee.node();
        return node == null || node.name().isEmpty() ? callee.endpoint().toString() : node.name();
    }

    /** Ends the back-off for a node after a successful handshake in either direction. */
    public void met(KnownNode node) {
        node.endpoints().forEach(refusals::accepted);
    }

    /** Records a refusal that arrived after this node had finished the handshake. */
    public void refusedLate(LinkConnection connection, Handshake.Refused refusal) {
        Endpoint at = connection.calledAt();

        refusals.refused(
                at == null ? connection.node().endpoint() : at,
                HandshakeFailures.reason(refusal),
                refusal.lateText(connection.node().name()),
                new AnsweringNode(AnsweringNode.Kind.REFUSED, connection.node().id()));
    }

    /** Returns the recent refusals by other nodes that make this node wait before it dials those nodes again. */
    public List<Refusal> refusals() {
        return refusals.all();
    }

    /** Ends the back-off for all nodes that refused. */
    public void resetBackoff() {
        refusals.forget();
    }
}
