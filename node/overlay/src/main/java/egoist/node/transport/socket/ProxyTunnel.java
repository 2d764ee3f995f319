package egoist.node.transport.socket;

import egoist.node.Endpoint;
import egoist.node.transport.socket.ProxyException.Kind;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A socket that connects to an HTTP proxy and asks it for a tunnel to another node (CONNECT, RFC 9110, section 9.3.6).
 * The socket's remote address is the proxy's, not the other node's.
 */
public final class ProxyTunnel extends Socket {
    private static final int MAX_REPLY = 16 * 1024;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] +([0-9]{3})( [ -~]{0,80})?");
    private static final Pattern CHALLENGE = Pattern.compile("(?im)^proxy-authenticate:[ \\t]*([a-z-]{1,20})");
    private static final Pattern BASIC = Pattern.compile("(?im)^proxy-authenticate:.*\\bbasic\\b");

    private final Endpoint proxy;
    private final Endpoint target;
    private final StringBuilder reply = new StringBuilder();
    private String credentials = "";

    ProxyTunnel(Endpoint proxy, Endpoint target) {
        super(java.net.Proxy.NO_PROXY);
        this.proxy = proxy;
        this.target = target;
    }

    String credentials() {
        return credentials;
    }

    Endpoint target() {
        return target;
    }

    /**
     * Sends the request.
     *
     * @param credentials the user and password in Base64, or an empty string
     */
    void request(String credentials) throws IOException {
        this.credentials = credentials;
        String request = "CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\nUser-Agent: egoist\r\n"
                + (credentials.isEmpty() ? "" : "Proxy-Authorization: Basic " + credentials + "\r\n") + "\r\n";
        getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Waits for the next byte of the reply, reads what has arrived, and returns whether the tunnel is open. Never reads
     * beyond the reply.
     */
    boolean awaitReply(int millis) throws ProxyException {
        try {
            setSoTimeout(millis);
            do {
                int next = getInputStream().read();
                if (next < 0) {
                    throw new IOException("closed without a reply");
                }
                if (isLast((char) next)) {
                    setSoTimeout(0);
                    return true;
                }
            } while (getInputStream().available() > 0);
            return false;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (ProxyException e) {
            throw e;
        } catch (IOException e) {
            throw new ProxyException(
                    Kind.UNREACHABLE, proxy, "ended the request for " + target + ": " + e.getMessage());
        }
    }

    /** Takes one character of the reply, and returns whether it completes a successful one. */
    private boolean isLast(char next) throws ProxyException {
        if (next != '\r') {
            reply.append(next);
        }
        int length = reply.length();
        if (length > MAX_REPLY || !"HTTP/".startsWith(reply.substring(0, Math.min(length, "HTTP/".length())))) {
            throw notHttp();
        }
        if (next != '\n' || reply.charAt(length - 2) != '\n') {
            return false;
        }
        Matcher status = STATUS.matcher(reply);
        if (!status.lookingAt()) {
            throw notHttp();
        }
        if (status.group(1).startsWith("1")) {
            reply.setLength(0); // an interim reply, which the final one follows
            return false;
        }
        if (!status.group(1).startsWith("2")) {
            throw failure(
                    status.group(1),
                    reply.substring(status.start(1), status.end()).strip());
        }
        return true;
    }

    private ProxyException notHttp() {
        return new ProxyException(Kind.UNUSABLE, proxy, "does not answer in HTTP: check http-proxy.url");
    }

    private ProxyException failure(String code, String status) {
        return switch (code) {
            // Some proxies answer a wrong password with 401.
            case "401", "407" -> new ProxyException(Kind.AUTHENTICATION, proxy, authenticationAdvice(status));
            case "403", "405" ->
                new ProxyException(
                        Kind.FORBIDDEN,
                        proxy,
                        "forbids connections to " + target + " (" + status + "): have it allow CONNECT to port "
                                + target.port() + ", or let that node listen on port 443");
            default -> new ProxyException(Kind.UNREACHABLE, proxy, "cannot connect to " + target + " (" + status + ")");
        };
    }

    private String authenticationAdvice(String status) {
        Matcher challenge = CHALLENGE.matcher(reply);
        if (challenge.find() && !BASIC.matcher(reply).find()) {
            return "demands " + challenge.group(1) + " authentication (" + status + "), but only Basic is supported";
        }
        return !credentials.isEmpty()
                ? "rejects the user or password in http-proxy.credentials-file (" + status + ")"
                : "demands a password (" + status + "): set http-proxy.credentials-file to a file with USER:PASSWORD";
    }

    /** Closes the socket, ignoring any error. */
    void abandon() {
        try {
            close();
        } catch (IOException e) {
            // A failure to close has no consequences.
        }
    }
}
