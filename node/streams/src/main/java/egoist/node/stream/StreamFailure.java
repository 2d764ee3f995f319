package egoist.node.stream;

import egoist.io.Labels;
import egoist.node.address.NameAdvice;
import egoist.node.stream.tcp.StreamRefusal;
import java.io.IOException;

/**
 * Says why an application's TCP connection could not be forwarded to a member's service. It has a message for the
 * operator, and a {@link Reason} by which logs and metrics group the failures.
 */
final class StreamFailure extends IOException {
    private final Reason reason;

    /**
     * The reasons why a stream fails to start. The set is small, so that failures can be counted by reason.
     */
    enum Reason {
        /** No member has the requested name. */
        UNKNOWN_MEMBER,
        /** Several members have the requested name. */
        AMBIGUOUS_NAME,
        /** The requested name now belongs to a different member than at its first use. */
        ANOTHER_MEMBER,
        /** The member exposes no service, or its version is too old. */
        CARRIES_NONE,
        /** The member does not expose that service to this node. */
        NOT_EXPOSED,
        /** The service does not answer. */
        SERVICE_DOWN,
        /** No route to the member works. */
        UNREACHABLE,
        /** One of the two ends has reached its limit of streams, or the service its share of a limit. */
        BUSY,
        /** One of the two ends is leaving. */
        LEAVING,
        /** The node that exposes the service did not report whether the stream was opened. */
        UNKNOWN_OUTCOME;

        /** Returns the reason's name for logs and metrics, such as {@code not-exposed}. */
        String label() {
            return Labels.of(this);
        }
    }

    StreamFailure(Reason reason, String text) {
        super(text);
        this.reason = reason;
    }

    /** Creates the failure that corresponds to a refusal by the node that was asked for the service. */
    static StreamFailure of(StreamRefusal refusal, String member, int service, String self) {
        return switch (refusal.reason()) {
            case NOT_EXPOSED ->
                new StreamFailure(
                        Reason.NOT_EXPOSED,
                        refusal.text().equals(NameAdvice.TAKEN)
                                ? NameAdvice.refused(member, self)
                                : member + " does not expose " + service + " to " + self);
            case SERVICE_DOWN -> new StreamFailure(Reason.SERVICE_DOWN, member + ": " + refusal.text());
            case BUSY ->
                new StreamFailure(
                        Reason.BUSY,
                        member
                                + (refusal.text().isEmpty()
                                        ? " has reached its limit of streams (limits.streams)"
                                        : " refuses: " + refusal.text()));
            case LEAVING -> new StreamFailure(Reason.LEAVING, member + " is leaving");
            case REPEATED, OTHER ->
                new StreamFailure(
                        Reason.UNKNOWN_OUTCOME, member + " does not know the result of the stream " + refusal.text());
        };
    }

    Reason reason() {
        return reason;
    }
}
