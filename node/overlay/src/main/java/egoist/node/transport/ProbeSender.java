package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.partial.ViewTransport;
import egoist.node.transport.peer.MessageSender;
import egoist.node.transport.probe.Pinger;
import egoist.node.transport.probe.ProbeSocket;
import egoist.protocol.message.Message;
import egoist.protocol.message.PathEcho;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;

/**
 * Sends the pings and the replies with which the overlay protocol measures the network. They travel as UDP datagrams
 * where UDP works, and over a TLS connection otherwise.
 */
final class ProbeSender {
    private final LinkContext context;
    private final Reach reach;
    private final ProbeSocket probes;
    private final Pinger pinger;
    private final MessageSender messages;
    private final ViewTransport views;

    ProbeSender(
            LinkContext context,
            Reach reach,
            ProbeSocket probes,
            Pinger pinger,
            MessageSender messages,
            ViewTransport views) {
        this.views = views;
        this.context = context;
        this.reach = reach;
        this.probes = probes;
        this.pinger = pinger;
        this.messages = messages;
    }

    /** Sends a ping, a pong or a path echo. An echo must be sent on the peer's thread. */
    void send(int to, Message message) {
        KnownNode node = context.directory().record(to);
        if (node == null) {
            context.counters().rejected("no-record");
        } else if (reach.isUnproven(node)) {
            if (message instanceof Ping ping) {
                pinger.pingOnConnection(to, ping);
            }
        } else if (message instanceof Ping ping && views.needsConnection(to)) {
            pinger.pingOnConnection(to, ping);
        } else if (message instanceof Ping ping) {
            pinger.ping(to, node, ping);
        } else if (message instanceof Pong pong) {
            pinger.pong(to, node, pong);
        } else if (message instanceof PathEcho echo) {
            echo(to, node, echo);
        }
    }

    /**
     * Sends an echo, the confirmation that a path probe has passed this node. The echo travels as a datagram, or over
     * a connection if UDP is blocked.
     */
    private void echo(int to, KnownNode node, PathEcho echo) {
        if (pinger.streams(to)) {
            messages.send(to, echo);
        } else {
            GlobalId self = context.directory().self().id();
            ProbeRecord record = new ProbeRecord(ProbeRecord.PATH_ECHO, self, echo.nonce(), 0, 0);
            probes.send(node, record, ProbeRecord.BYTES, false);
        }
    }
}
