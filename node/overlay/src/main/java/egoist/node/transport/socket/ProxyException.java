package egoist.node.transport.socket;

import egoist.node.Endpoint;
import java.io.IOException;

/**
 * Thrown when a connection to another node through the HTTP proxy fails. The proxy may be the cause, so this exception
 * is no evidence that the other node has stopped.
 */
public final class ProxyException extends IOException {
    private final Kind kind;

    /** The cause of the failure. */
    public enum Kind {
        /** The proxy cannot be reached, or is no HTTP proxy. */
        UNUSABLE,
        /** The proxy demands credentials, or rejects them. */
        AUTHENTICATION,
        /** The proxy's rules forbid the destination. */
        FORBIDDEN,
        /** The proxy cannot reach the destination. */
        UNREACHABLE
    }

    ProxyException(Kind kind, Endpoint proxy, String text) {
        super("the HTTP proxy " + proxy + " " + text);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
