package egoist.node.stream;

import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import egoist.node.transport.HopConnection;
import egoist.node.transport.HopTls;
import java.io.IOException;
import javax.net.ssl.SSLSocket;

/**
 * Performs the TLS 1.3 handshake between two nodes that will forward an application's TCP connection. Each node proves
 * that it holds the private key for its id. The encryption is end to end, so a relay between the nodes sees only
 * ciphertext. The handshake does not prove that the other node is a member of the overlay, so the caller must check
 * that.
 */
final class CircuitHandshake {
    /** The name of the stream protocol in TLS's negotiation of the application protocol. */
    private static final String PROTOCOL = "egoist-stream/3";

    private final Credentials credentials;
    private final String overlay;

    CircuitHandshake(StreamContext context) {
        this.credentials = context.settings().credentials();
        this.overlay = context.settings().overlay();
    }

    /**
     * Performs the handshake at the node that opened the circuit. Fails unless the other end is the node {@code exit}.
     */
    SSLSocket toExit(HopConnection hop, GlobalId exit) throws IOException {
        return prove(hop, exit, true);
    }

    /**
     * Performs the handshake at the node that accepted the circuit. Fails unless the other end is the node that the
     * connection request named as the circuit's origin.
     */
    SSLSocket toEntry(HopConnection hop) throws IOException {
        return prove(hop, hop.entry(), false);
    }

    private SSLSocket prove(HopConnection hop, GlobalId other, boolean client) throws IOException {
        return HopTls.prove(hop, other, client, credentials, overlay, PROTOCOL);
    }
}
