package egoist.node.transport;

import egoist.node.runtime.PeerInput;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.partial.ViewTransport;
import egoist.node.transport.peer.MessageSender;
import egoist.protocol.Bootstrap;
import egoist.protocol.message.Chirp;
import egoist.protocol.message.Letter;
import egoist.protocol.message.LinkOpen;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import egoist.protocol.message.RttVector;
import egoist.protocol.message.RttVectorRequest;
import egoist.protocol.message.ViewMessage;

/**
 * Chooses how each outgoing message of the overlay protocol travels. Pings and their replies normally go as UDP
 * datagrams, and other messages go on a TLS connection. Some messages for members that this node cannot connect to are
 * relayed by other members.
 */
record MessageDispatch(
        LinkContext context,
        Reach reach,
        Healing healing,
        ProbeSender probes,
        MessageSender frames,
        LetterTransport letters,
        ViewTransport views,
        PeerInput delivery) {
    /** Must be called on the peer's thread. */
    void send(int to, Message message) {
        if (to == Bootstrap.ID) {
            frames.sendToRoster(message);
            return;
        }
        if (message instanceof Letter letter) {
            context.letterDropped(to, letters.send(to, letter));
            return;
        }
        if ((message instanceof RttVectorRequest || message instanceof RttVector) && letters.route(to, message)) {
            return;
        }
        if (reach.isCutOff(context.directory().record(to)) || (message instanceof Ping && healing.isDisplaced(to))) {
            return;
        }
        if (message instanceof ViewMessage ofView) {
            views.send(to, ofView);
            return;
        }
        if (message instanceof LinkOpen && context.view().gossips()) {
            frames.sendOnceConnected(to, message, () -> delivery.neighbourLost(to));
            return;
        }
        switch (message.kind()) {
            case PING, PONG, PATH_ECHO -> probes.send(to, message);
            // A train of packets that measures bandwidth costs too much for detecting failures, so a ping replaces it.
            // The meter sends trains when its budget allows.
            case CHIRP -> send(to, new Ping(((Chirp) message).sentMicros()));
            default -> frames.send(to, message);
        }
    }
}
