package egoist.protocol.error.internal;

import java.util.List;

/** Thrown when valid settings of one block contradict each other. */
public final class ConflictException extends RefusalException {
    private static final long serialVersionUID = 1L;

    private final String[] keys;

    /** @param keys the settings' names within their block, beginning with the one most likely to be wrong */
    public ConflictException(String message, String... keys) {
        super(message);
        this.keys = keys.clone();
    }

    public List<String> keys() {
        return List.of(keys);
    }
}
