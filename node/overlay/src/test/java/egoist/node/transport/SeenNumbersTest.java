package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SeenNumbersTest {
    private static final GlobalId ONE = new GlobalId(0, 1);
    private static final GlobalId OTHER = new GlobalId(0, 2);

    private final AtomicLong nanos = new AtomicLong();
    private final SeenNumbers seen = new SeenNumbers(Duration.ofMinutes(1), nanos::get);

    @Test
    void aNumberCountsOnceForEachMember() {
        assertTrue(seen.isNew(ONE, 7));
        assertFalse(seen.isNew(ONE, 7));
        assertTrue(seen.isNew(OTHER, 7));
        nanos.set(Duration.ofSeconds(60).toNanos());
        assertFalse(seen.isNew(ONE, 7));
        nanos.set(Duration.ofSeconds(61).toNanos());
        assertTrue(seen.isNew(ONE, 7));
    }

    @Test
    void aFloodForgetsTheOldest() {
        for (int number = 0; number <= 100_000; number++) {
            assertTrue(seen.isNew(ONE, number));
        }
        assertFalse(seen.isNew(ONE, 100_000));
        assertTrue(seen.isNew(ONE, 0));
    }
}
