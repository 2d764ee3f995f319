package egoist.node.transport;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A relay refuses a circuit. */
public final class LegRefused extends IOException {
    private final Reason reason;

    /** Why a relay refuses. */
    public enum Reason {
        /** The relay has reached its limit, or is leaving. */
        BUSY(ProbeRecord.BUSY),
        /** It does not reach the exit. */
        NO_WAY(ProbeRecord.NO_WAY),
        /** It does not relay for this node. */
        NOT_RELAYING(ProbeRecord.NOT_RELAYING);

        private final byte type;

        Reason(byte type) {
            this.type = type;
        }

        byte type() {
            return type;
        }
    }

    LegRefused(Reason reason) {
        super(
                switch (reason) {
                    case BUSY -> "the relay has reached its limit";
                    case NO_WAY -> "the relay cannot reach the exit";
                    case NOT_RELAYING -> "the member does not relay for this node";
                });
        this.reason = reason;
    }

    /** Returns the reason of a refusal among the causes of an exception, or null. TLS may wrap refusals. */
    public static @Nullable Reason in(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof LegRefused refused) {
                return refused.reason;
            }
        }
        return null;
    }

    public Reason reason() {
        return reason;
    }
}
