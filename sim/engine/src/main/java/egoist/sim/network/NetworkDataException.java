package egoist.sim.network;

import egoist.protocol.parameter.RefusalException;
import egoist.sim.input.DataException;

/**
 * Thrown when a file of delays, bandwidths or processor loads cannot be used to build the simulated network. The
 * message is shown to the user. It names the file and, if known, the line and column, and says what was found and what
 * is allowed.
 */
public final class NetworkDataException extends RefusalException {
    public NetworkDataException(String message) {
        super(message);
    }

    /** Wraps an error from the data reader. */
    public NetworkDataException(DataException found) {
        super(found.getMessage(), found);
    }
}
