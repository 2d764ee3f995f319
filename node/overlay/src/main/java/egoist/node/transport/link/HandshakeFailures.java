package egoist.node.transport.link;

import egoist.node.identity.GlobalId;
import egoist.node.identity.NodeTrust;
import egoist.node.transport.admission.ConnectionQuota;
import egoist.node.transport.frame.Frames;
import egoist.node.transport.member.AnsweringNode;
import egoist.node.transport.member.Directory;
import egoist.node.transport.socket.ProxyException;
import egoist.node.transport.socket.Sockets;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.List;
import javax.net.ssl.SSLException;

/**
 * Translates the exception of a failed connection into a short reason for the failure counters and into a message for
 * the log.
 */
public final class HandshakeFailures {
    private HandshakeFailures() {}

    /** Returns whether one end refused the other, so that an immediate retry would fail too. */
    public static boolean willRepeat(Exception e) {
        String reason = reason(e);
        return e instanceof Handshake.Refused
                || (e instanceof ProxyException proxy && proxy.kind() == ProxyException.Kind.FORBIDDEN)
                || List.of("certificate", "tls-alert", "duplicate-id").contains(reason);
    }

    /** Returns whether this node has dialled itself. */
    public static boolean isSelf(Exception e) {
        return List.of("self", "refused-self").contains(reason(e));
    }

    /** Returns who has answered a dial that failed. */
    static AnsweringNode answer(Exception e, Directory directory) {
        if (isSelf(e)) {
            return new AnsweringNode(AnsweringNode.Kind.SELF, directory.self().id());
        }
        if (!willRepeat(e) || e instanceof ProxyException) {
            return AnsweringNode.NOBODY;
        }
        GlobalId id = e instanceof Handshake.Refused refused ? refused.id() : null;
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof NodeTrust.Untrusted untrusted) {
                id = untrusted.id();
            }
        }
        boolean unknown = id != null && directory.record(id) == null && !directory.wasDropped(id);
        boolean foreign = List.of("overlay", "admission", "certificate").contains(reason(e));
        return new AnsweringNode(unknown && foreign ? AnsweringNode.Kind.STRANGER : AnsweringNode.Kind.REFUSED, id);
    }

    /** Describes a refusal in one sentence. */
    static String text(Exception e, String called) {
        if (e instanceof Handshake.Refused refused) {
            return refused.text(called);
        }
        return switch (reason(e)) {
            case "tls-alert" ->
                called + " refused this node's certificate: it is from another authority, has expired, or is denied";
            case "proxy" -> String.valueOf(e.getMessage());
            case "duplicate-id" -> "this node refused " + called + ": another node runs with the same key";
            default -> "this node refused the certificate of " + called + ": " + cause(e);
        };
    }

    private static String cause(Exception e) {
        Throwable last = e;
        while (last.getCause() != null) {
            last = last.getCause();
        }
        return String.valueOf(last.getMessage());
    }

    public static String reason(Exception e) {
        if (e instanceof Handshake.Refused refused) {
            return (refused.byOther() ? "refused-" : "") + refused.reason();
        }
        if (e instanceof ProxyException) {
            return "proxy";
        }
        if (e instanceof Frames.BadFrame) {
            return "malformed-hello";
        }
        if (e instanceof DuplicateNodeException) {
            return "duplicate-id";
        }
        if (e instanceof Handshake.AnotherNode) {
            return "another-node";
        }
        if (e instanceof ConnectionQuota.AddressLimitException) {
            return "connections-per-address";
        }
        if (e instanceof JoinCall.TicketShown) {
            return "join-token";
        }
        if (e instanceof Sockets.NotTls) {
            return "not-tls";
        }
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return "certificate";
            }
        }
        // The JDK writes these messages itself, and does not translate them.
        String text = String.valueOf(e.getMessage());
        if (e instanceof SSLException) {
            boolean alert = text.contains("alert") || text.contains("certificate");
            return alert ? "tls-alert" : "tls";
        }
        if (e instanceof ConnectException) {
            return "connect-refused";
        }
        if (e instanceof SocketTimeoutException) {
            return "connect-timeout";
        }
        if (e instanceof ClosedChannelException
                || (e instanceof SocketException && text.matches("Socket (is )?closed"))) {
            return "handshake-timeout"; // the watchdog closed the connection
        }
        return "handshake-io";
    }
}
