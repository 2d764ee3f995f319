package egoist.node.transport.socket;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Static helpers for a node's TCP sockets: they set socket options, start TLS, and close sockets without throwing. */
public final class Sockets {
    /** The application protocol (ALPN) of the connections between members. */
    private static final String LINKING = "egoist/1";

    private static final String[] PROTOCOLS = {"TLSv1.3"};

    private static final int RECORD_HEAD = 5;
    private static final int ANY = -1;
    /**
     * The first bytes of a TLS record: the content type (handshake), the major version, and a minor version that
     * varies.
     */
    private static final int[] FIXED = {0x16, 3, ANY};

    private static final int MAX_MINOR = 4;
    private static final int CLIENT_HELLO = 1;

    private Sockets() {}

    /**
     * A TLS socket with its underlying plain socket. The plain one is kept for closing, because closing the TLS socket
     * would wait for a blocked writer.
     */
    public record Secured(Socket plain, SSLSocket tls) {
        /** Aborts all reads and writes immediately. */
        public void close() {
            Sockets.close(plain);
        }
    }

    /** Thrown when the input does not start like a TLS handshake. */
    public static final class NotTls extends IOException {
        private final int first;

        /**
         * Creates the exception.
         *
         * @param first the first byte received, or -1 if that byte was valid for TLS
         */
        NotTls(int first) {
            super("does not speak TLS");
            this.first = first;
        }

        public int first() {
            return first;
        }
    }

    /**
     * Layers TLS over a socket. Sets TCP_NODELAY, without which the handshake waits for delayed acknowledgements. The
     * accepting end checks the first bytes itself, so that a non-TLS client gets no response; the JDK would send an
     * alert.
     *
     * @throws NotTls if the other end did not start with TLS
     */
    public static Secured secure(Socket plain, SSLContext context, boolean client) throws IOException {
        plain.setTcpNoDelay(true);
        plain.setKeepAlive(true);
        String host = plain.getInetAddress().getHostAddress();
        SSLSocketFactory factory = context.getSocketFactory();
        SSLSocket tls = (SSLSocket)
                (client
                        ? factory.createSocket(plain, host, plain.getPort(), true)
                        : factory.createSocket(plain, beginning(plain), true));
        tls.setUseClientMode(client);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setProtocols(PROTOCOLS);
        parameters.setApplicationProtocols(new String[] {LINKING});
        if (!client) {
            parameters.setNeedClientAuth(true);
        }
        tls.setSSLParameters(parameters);
        return new Secured(plain, tls);
    }

    /** Thrown when a caller closes without sending a byte, as {@code join}, {@code doctor} and load balancers do. */
    public static final class PortCheck extends EOFException {
        PortCheck() {
            super("closed the connection without sending a handshake");
        }
    }

    /**
     * Reads a TLS record header and the handshake type, which must be ClientHello. Returns the consumed bytes for the
     * TLS socket to read again.
     */
    private static InputStream beginning(Socket plain) throws IOException {
        byte[] head = new byte[RECORD_HEAD + 1];
        for (int i = 0; i < head.length; i++) {
            int next = i == 0 ? firstByte(plain) : plain.getInputStream().read();
            if (next < 0) {
                throw i == 0 ? new PortCheck() : new EOFException("closed the connection within a handshake");
            }
            head[i] = (byte) next;
            boolean known = i >= FIXED.length || (FIXED[i] == ANY ? next <= MAX_MINOR : next == FIXED[i]);
            if (!known || (i == RECORD_HEAD && next != CLIENT_HELLO)) {
                throw new NotTls(i == 0 ? next : -1);
            }
        }
        return new ByteArrayInputStream(head);
    }

    /** Returns -1 also after a reset, with which HAProxy ends its checks. */
    private static int firstByte(Socket plain) throws IOException {
        try {
            return plain.getInputStream().read();
        } catch (SocketException e) {
            if (plain.isClosed()) {
                throw e; // the handshake has timed out
            }
            return -1;
        }
    }

    /** Binds an outgoing socket to the node's listening address, unless that is the wildcard. */
    static void bindLike(Socket socket, InetAddress listen) throws IOException {
        if (!listen.isAnyLocalAddress()) {
            socket.bind(new InetSocketAddress(listen, 0));
        }
    }

    /** Closes a socket, ignoring any error. */
    public static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            return;
        }
    }
}
