package egoist.node.transport.link;

import com.google.protobuf.ByteString;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.IssuedIdentity;
import egoist.node.transport.admission.RenewalExchange;
import egoist.node.transport.frame.Frames;
import egoist.node.transport.socket.Sockets;
import egoist.node.wire.Redemption;
import egoist.protocol.ViewKind;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Implements both ends of the connection on which a new machine exchanges a single-use join token for its own
 * certificate of membership. The token contains a temporary certificate, called a ticket, which the machine presents in
 * the TLS handshake with any member. The machine then sends one request and receives one reply. The connection tells it
 * nothing about the other members of the overlay.
 */
public final class JoinCall {
    private static final int MAX_FRAME = 2048;

    /** How long a member waits for the authority's node. The whole call must fit into the time for a handshake. */
    private static final Duration AUTHORITY_WAIT = Duration.ofSeconds(2);

    private static final int READ_MILLIS = 10_000;

    private JoinCall() {}

    /** Ends the handshake of a link, because the other end has shown a ticket. */
    public static final class TicketShown extends IOException {
        TicketShown() {
            super("has a join token, and is not a member");
        }
    }

    /** Answers the machine whose ticket has ended a handshake. */
    public static void answer(SSLSocket socket, RenewalExchange renewals, HelloClocks clocks, ViewKind view)
            throws IOException {
        Redemption request = read(socket);
        try {
            byte[] shown = socket.getSession().getPeerCertificates()[0].getEncoded();
            if (!request.getTicket().equals(ByteString.copyFrom(shown))) {
                throw new CertificateException("a request to join has another ticket than its connection");
            }
            // Redeeming the token may revoke a working member for a machine that could then not connect.
            if (request.getWallMillis() != 0 && clocks.refuses(request.getWallMillis())) {
                write(
                        socket,
                        Redemption.newBuilder()
                                .setOutcome(Redemption.Outcome.WRONG_CLOCK)
                                .setWallMillis(clocks.clock().wallMillis())
                                .build());
                return;
            }
            if (request.hasPartialView() && ViewKind.of(request.getPartialView()) != view) {
                write(
                        socket,
                        Redemption.newBuilder()
                                .setOutcome(Redemption.Outcome.WRONG_VIEW)
                                .setPartialView(view == ViewKind.PARTIAL)
                                .build());
                return;
            }
            // The unchanged request tells the machine to try again.
            write(
                    socket,
                    renewals.redeem(request)
                            .completeOnTimeout(request, AUTHORITY_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                            .join());
        } catch (GeneralSecurityException e) {
            throw new Frames.BadFrame(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the TLS context of a machine that has a token. It trusts the members of the token's overlay. */
    public static SSLContext tls(IssuedIdentity token, String overlay) throws GeneralSecurityException {
        return Credentials.certified(token.identity(), token.authorities(), DenyList.empty())
                .tls(overlay);
    }

    /** Sends a request to the member at the other end of a socket, and returns its answer. The caller closes the socket. */
    public static Redemption ask(Socket plain, SSLContext tls, Redemption request) throws IOException {
        plain.setSoTimeout(READ_MILLIS);
        SSLSocket socket = Sockets.secure(plain, tls, true).tls();
        write(socket, request);
        return read(socket);
    }

    private static void write(SSLSocket socket, Redemption message) throws IOException {
        socket.getOutputStream().write(Frames.of(message.toByteArray()));
        socket.getOutputStream().flush();
    }

    private static Redemption read(SSLSocket socket) throws IOException {
        byte[] body = Frames.read(socket.getInputStream(), MAX_FRAME, () -> {});
        if (body == null) {
            throw new EOFException("the connection was closed");
        }
        return Redemption.parseFrom(body);
    }
}
