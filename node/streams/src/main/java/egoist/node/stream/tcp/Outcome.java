package egoist.node.stream.tcp;

import egoist.io.Labels;

/** How a forwarded TCP connection (a <em>stream</em>) ended: normally, or by one of several kinds of failure. */
public enum Outcome {
    /** Both applications ended their data normally. */
    CLOSED,
    /** An application or the other node aborted the stream. */
    RESET,
    /** The stream lost its route and could not be resumed. */
    LOST,
    /** The service's node refused the stream. */
    REFUSED,
    /** No route to the service's node worked when the stream was opened. */
    UNREACHABLE,
    /** The client had left, and the service did not read the rest of its data in time. */
    ABANDONED,
    /** The rule that admitted the stream was removed. */
    RULE_GONE,
    /** The other node is no longer a member. */
    DENIED,
    /** This node stopped. */
    STOPPED;

    /** Returns the name for logs, such as {@code rule-gone}. */
    public String label() {
        return Labels.of(this);
    }
}
