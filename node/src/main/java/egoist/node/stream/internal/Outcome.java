package egoist.node.stream.internal;

import java.util.Locale;

/** How a stream ended. */
public enum Outcome {
    /** Both applications ended their data normally. */
    CLOSED,
    /** An application or the other node aborted it. */
    RESET,
    /** It lost its route and could not be resumed. */
    LOST,
    /** The exit refused it. */
    REFUSED,
    /** No route to the exit worked when it was opened. */
    UNREACHABLE,
    /** The rule that admitted it was removed. */
    RULE_GONE,
    /** The other node was put on the deny list. */
    DENIED,
    /** This node stopped. */
    STOPPED;

    /** Returns the name for logs, such as {@code rule-gone}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
