package egoist.node.stream.udp;

import egoist.io.Labels;
import egoist.node.stream.tcp.StreamRefusal;
import java.io.IOException;

/**
 * Says why forwarded UDP datagrams do not reach their service. It has a message for the operator, and a short label
 * such as {@code not-exposed}, by which logs and metrics group the failures.
 */
public final class FlowFailure extends IOException {
    public static final String NOT_EXPOSED = "not-exposed";

    private final String reason;

    public FlowFailure(String reason, String text) {
        super(text);
        this.reason = reason;
    }

    /** Returns the name of a refusal's reason for logs and metrics, such as {@code not-exposed}. */
    static String reason(StreamRefusal refusal) {
        return Labels.of(refusal.reason());
    }

    public String reason() {
        return reason;
    }
}
