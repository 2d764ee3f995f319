package egoist.protocol.message;

/**
 * Thrown if bytes are not a valid message of this protocol or exceed its {@link Limits}. Decoding throws no other
 * exception, whatever the input.
 */
public final class MalformedMessageException extends Exception {
    public MalformedMessageException(String message) {
        super(message);
    }

    public MalformedMessageException(String message, Throwable cause) {
        super(message, cause);
    }
}
