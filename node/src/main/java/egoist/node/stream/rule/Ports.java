package egoist.node.stream.rule;

import egoist.node.Endpoint;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the ports, addresses and trailing options in stream rules. */
final class Ports {
    private static final int MAX_PORT = 65_535;
    private static final String LOOPBACK = "127.0.0.1";

    private static final Pattern OPTION = Pattern.compile("(.*[0-9])\\s+([A-Za-z][A-Za-z_-]*)");

    private Ports() {}

    /**
     * Returns the text of a rule without the option word, such as {@code direct}, that may follow its last port
     * number.
     */
    static String withoutOption(String text, String option, String in) {
        Matcher matcher = OPTION.matcher(text);
        if (!matcher.matches()) {
            return text;
        }
        if (!matcher.group(2).equals(option)) {
            throw new IllegalArgumentException("'" + in.strip() + "': '" + matcher.group(2)
                    + "' is not an option; the only one is '" + option + "'");
        }
        return matcher.group(1);
    }

    static Endpoint ofLoopback(int port) {
        return new Endpoint(LOOPBACK, port);
    }

    /**
     * Parses a port number.
     *
     * @param in the whole rule, for error messages
     * @param syntax a hint on the rule's syntax, for error messages
     */
    static int port(String text, String in, String syntax) {
        String digits = text.strip();
        int port = digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : -1;
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException(
                    "'" + in.strip() + "': '" + digits + "' is not a port from 1 to " + MAX_PORT + ": " + syntax);
        }
        return port;
    }

    /** Parses {@code host:port}, or a port alone, which means that port on loopback. */
    static Endpoint endpoint(String text, String in, String syntax) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            return ofLoopback(port(text, in, syntax));
        }
        port(text.substring(colon + 1), in, syntax);
        return Endpoint.parse(text);
    }
}
