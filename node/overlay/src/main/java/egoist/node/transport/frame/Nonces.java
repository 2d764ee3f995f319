package egoist.node.transport.frame;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.ByteBuffer;
import java.security.SecureRandom;

/**
 * Generates unpredictable nonces for pings. They are drawn in batches, because the system's random generator has a
 * lock, and an experiment may run many nodes in one process.
 */
public final class Nonces {
    private static final int BATCH = 256;

    private final SecureRandom random = new SecureRandom();

    @GuardedBy("this")
    private final ByteBuffer drawn = ByteBuffer.allocate(BATCH * Long.BYTES).limit(0);

    public synchronized long next() {
        if (!drawn.hasRemaining()) {
            drawn.clear();
            random.nextBytes(drawn.array());
        }
        return drawn.getLong();
    }
}
