package egoist.node.transport;

import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Performs the TLS 1.3 handshake on a {@link HopConnection}, in which both ends prove that they hold their private
 * keys. The handshake does not show that the other end is still a member of the overlay, so the caller must check that.
 */
public final class HopTls {
    private static final String[] PROTOCOLS = {"TLSv1.3"};

    private HopTls() {}

    /**
     * Performs the handshake and removes the connection's deadline. Fails unless the other end is the expected node.
     *
     * @param applications the TLS names of the protocols that this end speaks, the preferred one first
     */
    public static SSLSocket prove(
            HopConnection hop,
            GlobalId other,
            boolean client,
            Credentials credentials,
            String overlay,
            String... applications)
            throws IOException {
        Socket socket = hop.socket();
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
        parameters.setApplicationProtocols(applications);
        parameters.setNeedClientAuth(!client);
        tls.setSSLParameters(parameters);
        tls.startHandshake();
        if (!Arrays.asList(applications).contains(tls.getApplicationProtocol())) {
            throw new IOException("the other end speaks another version of "
                    + (hop.errand() == HopConnection.Errand.MESSAGES ? "messages" : "streams"));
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
        hop.settled();
        return tls;
    }
}
