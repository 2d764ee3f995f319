package egoist.node.stream;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Filters the datagrams that come back when this node forwards one client's UDP traffic to a service, so that only the
 * service's replies reach the client. Some services reply from another port, and a host with several addresses may
 * reply from another of its addresses. Such replies cannot be told from a stranger's datagrams. This class therefore
 * accepts them only until the service has replied once from its expected address and port.
 *
 * <p>A TFTP server answers each transfer from a new port. This class therefore recognizes TFTP requests, and uses the
 * port of the server's first reply for the rest of the transfer. The class is not thread-safe.
 */
final class AnswerFilter {
    /** A read or write request (RFC 1350), with any options. */
    private static final Pattern TFTP_REQUEST =
            Pattern.compile("(?is)\\x00[\\x01\\x02][^\\x00]+\\x00(octet|netascii)\\x00.*");

    private static final int MAX_TFTP_REQUEST = 512;

    private boolean tftp;
    /** The port of a TFTP server that serves the current transfer. */
    private @Nullable InetSocketAddress transfer;
    /** The other address from which the service's host answers. */
    private @Nullable InetAddress alias;

    /** Returns where a client's datagram goes: to the service, except for those of a TFTP transfer. */
    InetSocketAddress destination(ByteBuffer data, InetSocketAddress service) {
        if (isTftpRequest(data)) {
            tftp = true;
            transfer = null;
        }
        return transfer == null ? service : transfer;
    }

    private static boolean isTftpRequest(ByteBuffer data) {
        return data.remaining() > 2
                && data.remaining() <= MAX_TFTP_REQUEST
                && data.get(data.position()) == 0
                && data.get(data.limit() - 1) == 0
                && TFTP_REQUEST
                        .matcher(StandardCharsets.ISO_8859_1.decode(data.duplicate()))
                        .matches();
    }

    /**
     * Returns whether a datagram is an answer of the service.
     *
     * @param answersItself whether the service has ever answered from the address to which the requests go
     */
    boolean accepts(InetSocketAddress from, InetSocketAddress service, boolean answersItself) {
        if (from.equals(service)) {
            return true;
        }
        boolean sameHost = from.getAddress().equals(service.getAddress());
        if (tftp && sameHost) {
            transfer = transfer == null ? from : transfer;
            return from.equals(transfer);
        }
        if (!answersItself && alias == null && from.getPort() == service.getPort()) {
            alias = from.getAddress();
        }
        return !answersItself && (sameHost || (from.getAddress().equals(alias) && from.getPort() == service.getPort()));
    }
}
