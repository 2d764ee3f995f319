package egoist.node.stream.rule;

import egoist.node.Endpoint;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the ports, port ranges, addresses and Unix socket paths in a node's settings for port forwarding, such as
 * {@code expose} and {@code forward}. Each instance parses one entry of a setting, and quotes that entry in its error
 * messages.
 *
 * @param rule the text of the whole entry, for error messages
 * @param syntax a hint on the entry's syntax, for error messages
 */
record Ports(String rule, String syntax) {
    /** Takes the place of the address in a rule for a Unix socket. Nothing can listen on it or connect to it. */
    static final Endpoint NO_ADDRESS = new Endpoint("unix.invalid", 0);

    private static final int MAX_PORT = 65_535;
    private static final String LOOPBACK = "127.0.0.1";
    private static final String UNIX = "unix:";
    /** A socket address holds 104 bytes on macOS and 108 on Linux, and a forward first binds a longer path. */
    private static final int MAX_PATH_BYTES = 96;

    private static final Pattern OPTION = Pattern.compile("(.*[0-9]|.*/\\S*)\\s+([A-Za-z][A-Za-z_-]*)", Pattern.DOTALL);

    /**
     * Consecutive ports of one host.
     *
     * @param protocol the protocol written after the ports, or null if there is none
     */
    record Range(Endpoint first, int count, @Nullable Protocol protocol) {
        Protocol protocolOrTcp() {
            return protocol == null ? Protocol.TCP : protocol;
        }
    }

    IllegalArgumentException error(String message) {
        return new IllegalArgumentException("'" + rule.strip() + "': " + message);
    }

    /** Returns the text without the option word, such as {@code direct}, that may follow its last port or path. */
    String withoutOption(String text, String option) {
        return withoutOption(text, option, "the only one is '" + option + "'");
    }

    /**
     * Returns the text without the option word that may follow its last port or path. The error for any other word
     * gives the {@code advice}.
     */
    String withoutOption(String text, String option, String advice) {
        Matcher matcher = OPTION.matcher(text);
        if (!matcher.matches()) {
            return text;
        }
        if (!matcher.group(2).equals(option)) {
            throw error("'" + matcher.group(2) + "' is not an option; " + advice);
        }
        return matcher.group(1);
    }

    /** Parses a port number. */
    int port(String text) {
        String digits = text.strip();
        int port = digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : -1;
        if (port < 1 || port > MAX_PORT) {
            throw error("'" + digits + "' is not a port from 1 to " + MAX_PORT + ": " + syntax);
        }
        return port;
    }

    /** Parses {@code host:port}, or a port alone, which means that port on loopback. */
    Endpoint endpoint(String text) {
        int colon = text.lastIndexOf(':');
        int port = port(text.substring(colon + 1));
        return colon < 0 ? new Endpoint(LOOPBACK, port) : Endpoint.parse(text);
    }

    /** Parses {@code 53}, {@code 6000-6010} or either with {@code /udp} or {@code /tcp}, as ports on loopback. */
    Range range(String text) {
        int slash = text.indexOf('/');
        Protocol protocol = slash < 0 ? null : protocol(text.substring(slash + 1));
        String numbers = slash < 0 ? text : text.substring(0, slash);
        int dash = numbers.indexOf('-');
        int first = port(dash <= 0 ? numbers : numbers.substring(0, dash));
        int last = dash <= 0 ? first : port(numbers.substring(dash + 1));
        if (last < first) {
            throw error("the range " + numbers.strip() + " runs backwards: write " + last + "-" + first);
        }
        return new Range(new Endpoint(LOOPBACK, first), last - first + 1, protocol);
    }

    /** Parses the same as {@link #range}, optionally preceded by {@code host:}. */
    Range addresses(String text) {
        int colon = text.lastIndexOf(':');
        Range ports = range(text.substring(colon + 1));
        if (colon < 0) {
            return ports;
        }
        Endpoint first = Endpoint.parse(text.substring(0, colon + 1) + ports.first.port());
        return new Range(first, ports.count, ports.protocol);
    }

    private Protocol protocol(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "tcp" -> Protocol.TCP;
            case "udp" -> Protocol.UDP;
            default ->
                throw error("'" + text.strip() + "' is not a protocol: write a port as 53, 53/tcp or 53/udp, and a"
                        + " Unix socket as an absolute path");
        };
    }

    /** Checks that the second half of a rule has the protocol and the number of ports of the first half. */
    void checkMatch(Protocol protocol, int count, Range second) {
        if (second.protocol != null && second.protocol != protocol) {
            throw error("both sides must have the same protocol; write /udp after the first port of the entry");
        }
        if (second.count != count) {
            throw error(
                    "both sides must have the same number of ports, but they have " + count + " and " + second.count);
        }
    }

    /** Parses {@code /path} or {@code unix:/path}. Returns null if the text is not meant as a Unix socket. */
    @Nullable
    Path socket(String text) {
        // "unix:80" is a port of a host with that name
        boolean prefixed = text.startsWith(UNIX) && !text.matches(UNIX + "[0-9-]+(/...)?");
        String path = prefixed ? text.substring(UNIX.length()) : text;
        if (!prefixed && !path.matches("(~|\\.{0,2})/.*")) {
            return null;
        }
        if (!path.startsWith("/") || path.endsWith("/") || path.chars().anyMatch(Character::isWhitespace)) {
            throw error("'" + path + "' must be the absolute path of a Unix socket, without spaces or commas");
        }
        if (path.getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
            throw error("the path of a Unix socket has at most " + MAX_PATH_BYTES + " bytes");
        }
        try {
            return Path.of(path);
        } catch (InvalidPathException e) {
            throw error("the path cannot be used on this system: " + e.getReason());
        }
    }

    /** Returns the text that follows the first of that many ports: {@code -6010} for a range, otherwise nothing. */
    static String rangeEnd(int first, int count) {
        return count == 1 ? "" : "-" + (first + count - 1);
    }
}
