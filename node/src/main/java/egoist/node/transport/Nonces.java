package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.ByteBuffer;
import java.security.SecureRandom;

/**
 * Unpredictable numbers for pings. They are drawn many at a time, because all nodes of a process share one lock of the system's
 * generator.
 */
final class Nonces {
    private static final int AT_ONCE = 256;

    private final SecureRandom random = new SecureRandom();

    @GuardedBy("this")
    private final ByteBuffer drawn = ByteBuffer.allocate(AT_ONCE * Long.BYTES).limit(0);

    synchronized long next() {
        if (!drawn.hasRemaining()) {
            drawn.clear();
            random.nextBytes(drawn.array());
        }
        return drawn.getLong();
    }
}
