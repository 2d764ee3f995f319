package egoist.node.transport;

import egoist.node.transport.admission.RenewalExchange;
import egoist.node.transport.admission.RevocationExchange;
import egoist.node.transport.link.HelloClocks;
import egoist.node.transport.link.JoinCall;
import egoist.node.transport.link.LinkConnection;
import egoist.node.transport.member.AnsweringNode;
import egoist.node.transport.member.DiallablePairs;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.peer.DatabaseTransfers;
import egoist.node.transport.peer.InboundFrames;
import egoist.node.transport.peer.MessageSender;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/**
 * Tells the other parts of a node's network layer when a connection to another node opens or ends. If the last
 * connection to a node breaks, this class dials that node again. If that fails too, it tells the overlay protocol that
 * the node is lost. It also passes on the connections that are no links: those for streams and messages, and those of
 * machines that join.
 */
record ConnectionDispatch(
        TransportBase base,
        InboundFrames receiver,
        HopConnections hops,
        RenewalExchange renewals,
        RevocationExchange revocations,
        MessageSender messages,
        DatabaseTransfers snapshots)
        implements LinkTransport.Watcher {
    @Override
    public void connected(LinkConnection connection) {
        KnownNode node = connection.node();
        base.reach.tried(
                node, connection.dialled() ? DiallablePairs.Approach.DIAL : DiallablePairs.Approach.CALL_BACK, true);
        base.calls.connected(node.id());
        revocations.connected(connection);
        base.sightings.seen(node.id());
        base.lost.tried(node.id(), AnsweringNode.from(node.id()));
        if (!connection.dialled()) {
            messages.connected(connection);
        }
        base.learned(node);
        // After a failure the peer may have given the member up, or may be avoiding it for several epochs.
        boolean recovered = base.reach.takeFailure(node);
        boolean dialledOut =
                connection.dialled() && base.context.directory().self().isHidden();
        if (!node.roster() && (recovered || dialledOut)) {
            base.delivery.reached(connection.local());
        }
    }

    @Override
    public void ended(LinkConnection connection) {
        receiver.forget(connection);
    }

    @Override
    public void room() {
        base.outbound.room();
    }

    @Override
    public void disconnected(LinkConnection connection) {
        snapshots.forget(connection.local());
        if (LinkConnection.IDLE.equals(connection.closedBecause())) {
            return; // an idle connection was closed, which does not indicate a failure
        }
        if (!base.context
                .settings()
                .underlay()
                .closePasses(
                        connection.node().endpoint(),
                        base.context.directory().self().endpoint())) {
            return;
        }
        base.outbound.verify(connection.local(), again -> {
            if (again == null && !base.isClosed()) {
                base.delivery.neighbourLost(connection.local());
            }
        });
    }

    @Override
    public boolean isHop(IOException failure) {
        return hops.isHop(failure);
    }

    @Override
    public void serveHop(Socket socket) {
        hops.serve(socket);
    }

    @Override
    public void answerJoin(SSLSocket socket) throws IOException {
        JoinCall.answer(
                socket,
                renewals,
                new HelloClocks(
                        base.context.clock(), base.context.settings().limits().clockSkew()),
                base.context.view());
    }

    @Override
    public Optional<X509Certificate> successor(X509Certificate expired) {
        return renewals.successor(expired);
    }
}
