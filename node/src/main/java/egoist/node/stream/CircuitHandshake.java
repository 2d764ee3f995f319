package egoist.node.stream;

import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import egoist.node.transport.Leg;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Performs the TLS 1.3 handshake in which the two end nodes of a circuit, the entry and the exit, prove their keys to
 * each other. A relay between them sees only ciphertext. A key proves no membership, which the caller must check.
 */
final class CircuitHandshake {
    private static final String[] PROTOCOLS = {"TLSv1.3"};
    /**
     * The TLS protocol name of version 2 of the stream protocol, which adds acknowledgements and the frames that
     * resume a stream on another circuit.
     */
    private static final String VERSION_2 = "egoist-stream/2";
    /** The TLS protocol name of version 1 of the stream protocol, as released in commit 3876b80. */
    private static final String VERSION_1 = "egoist-stream/1";

    private final Credentials credentials;
    private final String overlay;

    CircuitHandshake(StreamGround ground) {
        this.credentials = ground.settings().credentials();
        this.overlay = ground.settings().overlay();
    }

    /**
     * Performs the handshake at the node that opened the circuit. Fails unless the other end is the node {@code exit}.
     */
    SSLSocket toExit(Leg leg, GlobalId exit) throws IOException {
        return prove(leg, exit, true);
    }

    /**
     * Performs the handshake at the node that accepted the circuit. Fails unless the other end is the node that the
     * connection request named as the circuit's origin.
     */
    SSLSocket toEntry(Leg leg) throws IOException {
        return prove(leg, leg.about(), false);
    }

    /** Returns whether both ends use version 2 of the stream protocol, which can resume streams. */
    static boolean isResumable(SSLSocket tls) {
        return VERSION_2.equals(tls.getApplicationProtocol());
    }

    private SSLSocket prove(Leg leg, GlobalId other, boolean client) throws IOException {
        Socket socket = leg.socket();
        SSLSocketFactory factory;
        try {
            factory = credentials.tls(overlay).getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("the credentials cannot be used: " + e.getMessage(), e);
        }
        SSLSocket tls = (SSLSocket)
                (client
                        ? factory.createSocket(socket, other.toString(), socket.getPort(), true)
                        : factory.createSocket(socket, null, true));
        tls.setUseClientMode(client);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setProtocols(PROTOCOLS);
        parameters.setApplicationProtocols(new String[] {VERSION_2, VERSION_1});
        parameters.setNeedClientAuth(!client);
        tls.setSSLParameters(parameters);
        tls.startHandshake();
        if (!isResumable(tls) && !VERSION_1.equals(tls.getApplicationProtocol())) {
            throw new IOException("the other end speaks another version of streams");
        }
        try {
            X509Certificate shown = (X509Certificate) tls.getSession().getPeerCertificates()[0];
            GlobalId proved = credentials.trust(overlay).check(shown);
            if (!proved.equals(other)) {
                throw new IOException("node " + proved.brief() + " answers instead of " + other.brief());
            }
        } catch (CertificateException e) {
            throw new IOException(e.getMessage(), e);
        }
        leg.settled();
        return tls;
    }
}
