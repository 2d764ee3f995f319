package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.ProbeRecord;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when another node refuses to carry a circuit, the encrypted channel in which forwarded TCP streams travel
 * through the overlay. The exception gives the reason and names the member that has caused the refusal.
 */
public final class HopRefused extends IOException {
    private final Reason reason;
    private final transient GlobalId member;

    /**
     * The reason for a relay's refusal.
     */
    public enum Reason {
        /** The relay has reached its limit. */
        BUSY(ProbeRecord.BUSY),
        /** The relay cannot reach the exit node. */
        NO_WAY(ProbeRecord.NO_WAY),
        /** The member does not relay for this node. */
        NOT_RELAYING(ProbeRecord.NOT_RELAYING),
        /** The exit of a path has excluded one of its relays. */
        EXCLUDED(ProbeRecord.EXCLUDED);

        private final byte type;

        Reason(byte type) {
            this.type = type;
        }

        byte type() {
            return type;
        }
    }

    HopRefused(Reason reason, GlobalId member) {
        super(
                switch (reason) {
                    case BUSY -> "the relay has reached its limit";
                    case NO_WAY -> "the relay cannot reach the exit";
                    case NOT_RELAYING -> "the member does not relay for this node";
                    case EXCLUDED -> "the exit has excluded the relay";
                });
        this.reason = reason;
        this.member = member;
    }

    /** Returns the reason of a refusal among the causes of an exception, or null. TLS may wrap refusals. */
    static @Nullable Reason in(Throwable failure) {
        HopRefused refused = among(failure);
        return refused == null ? null : refused.reason;
    }

    /** Returns the refusal among the causes of an exception, or null. */
    public static @Nullable HopRefused among(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof HopRefused refused) {
                return refused;
            }
        }
        return null;
    }

    /** Returns the member of a path that refused, could not be reached or is excluded. */
    public GlobalId member() {
        return member;
    }

    public Reason reason() {
        return reason;
    }
}
