package egoist.sim.realtime;

import egoist.protocol.parameter.RefusalException;

/**
 * Thrown when one machine of a distributed experiment has stopped or become unreachable, so that the experiment cannot
 * continue. It is reported to the user as an ordinary error, not as a bug in Egoist.
 */
public final class LostHostException extends RefusalException {
    private static final long serialVersionUID = 1L;

    public LostHostException(String message) {
        super(message);
    }

    /** Returns the exception for a thread that was interrupted while it waited for a host, and keeps its interrupt. */
    public static LostHostException interrupted() {
        Thread.currentThread().interrupt();
        return new LostHostException("the run was interrupted");
    }
}
