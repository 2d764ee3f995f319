package egoist.node;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/**
 * The network address of a node: a host name or IP address, and a port. As text it is written {@code host:port}, or
 * {@code [::1]:port} for an IPv6 address. A host without a port stands for the default port, 61223.
 *
 * @param host a name or an address, IPv6 without brackets
 * @param port 0 to 65535; 0 lets the system choose
 */
public record Endpoint(String host, int port) {
    /** The default port of a node: the one that the bootstrap node of the original EGOIST implementation used. */
    public static final int DEFAULT_PORT = 61223;

    private static final Pattern IPV4 =
            Pattern.compile("(OCTET\\.){3}OCTET".replace("OCTET", "(25[0-5]|(2[0-4]|1?[0-9])?[0-9])"));
    private static final int GROUPS = 8;
    private static final int MAX_PORT = 65_535;
    private static final int MAX_HOST = 253;

    public Endpoint {
        if (host.isBlank() || host.length() > MAX_HOST || host.chars().anyMatch(c -> c <= ' ' || c == '/')) {
            throw new IllegalArgumentException("'" + host + "' is not a host name or address");
        }
        if (host.indexOf(':') >= 0 && !isIpv6(host)) {
            throw new IllegalArgumentException(
                    "'" + host + "' is neither a host nor an IPv6 address; with a port, write [ADDRESS]:PORT");
        }
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("port " + port + " is outside 0 to " + MAX_PORT);
        }
    }

    /**
     * Returns whether the host is a valid IPv6 literal. Never causes a DNS lookup, because the JDK treats such text as
     * numeric.
     */
    private static boolean isIpv6(String host) {
        int scope = host.indexOf('%');
        String address = scope < 0 ? host : host.substring(0, scope);
        try {
            return address.matches("[0-9a-fA-F:.]+")
                    && InetAddress.getByName(address).getAddress().length > 0;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Returns whether a host is an IP literal, which needs no DNS lookup. */
    public static boolean isNumeric(String host) {
        return host.indexOf(':') >= 0 || IPV4.matcher(host).matches();
    }

    /** Creates an endpoint whose host is an IP literal. */
    public static Endpoint of(InetAddress address, int port) {
        return new Endpoint(text(address), port);
    }

    /** Formats an address, compressing the longest run of zeros in an IPv6 address (RFC 5952). */
    private static String text(InetAddress address) {
        String text = address.getHostAddress();
        for (int zeros = GROUPS; zeros > 1 && address instanceof Inet6Address; zeros--) {
            String shorter = text.replaceFirst("(^|:)0(:0){" + (zeros - 1) + "}(:|$|(?=%))", "::");
            if (!shorter.equals(text)) {
                return shorter;
            }
        }
        return text;
    }

    /**
     * Parses an endpoint, using {@link #DEFAULT_PORT} if the text has no port.
     *
     * @throws IllegalArgumentException if the text is invalid; the message says why
     */
    public static Endpoint parse(String text) {
        return parse(text, DEFAULT_PORT);
    }

    /** Parses an endpoint, using {@code defaultPort} if the text has no port. */
    public static Endpoint parse(String text, int defaultPort) {
        if (text.matches(":?[0-9]{1,5}")) {
            String port = text.replace(":", "");
            throw new IllegalArgumentException("'" + text + "' is a port without a host: 0.0.0.0:" + port
                    + " listens on all addresses of this machine, another machine is HOST:" + port);
        }
        int colon = text.lastIndexOf(':');
        if (text.startsWith("[")) {
            int close = text.indexOf(']');
            if (close < 0) {
                throw new IllegalArgumentException("'" + text + "' lacks a ']'");
            }
            return new Endpoint(text.substring(1, close), close + 1 == text.length() ? defaultPort : port(text, colon));
        }
        if (colon < 0 || text.indexOf(':') != colon) {
            return new Endpoint(text, defaultPort);
        }
        return new Endpoint(text.substring(0, colon), port(text, colon));
    }

    private static int port(String text, int colon) {
        try {
            return Integer.parseInt(text.substring(colon + 1));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' should be host:port", e);
        }
    }

    /** Resolves the host, which may block. The result is unresolved if the name is unknown. */
    public InetSocketAddress resolve() {
        return new InetSocketAddress(host, port);
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
