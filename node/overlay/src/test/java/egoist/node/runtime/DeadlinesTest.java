package egoist.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.rig.Await;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the watchdog on a virtual clock. */
@Timeout(600)
class DeadlinesTest {
    private static final long MILLI = 1_000_000;

    private final AtomicLong nanos = new AtomicLong(-3 * MILLI);
    private final AtomicInteger clockReads = new AtomicInteger();

    private long readClock() {
        long now = nanos.get();
        clockReads.incrementAndGet();
        return now;
    }

    /** Advances the clock, and waits until the watchdog has completed a check with the new time. */
    private void advance(long millis) throws Exception {
        nanos.addAndGet(millis * MILLI);
        int before = clockReads.get();
        Await.until(
                "a check",
                () -> clockReads.get() >= before + 3,
                clockReads::get); // the first read may precede the change
    }

    @Test
    @Tag("slow")
    void aStallOfThisProcessExtendsDeadlines() throws Exception {
        AtomicInteger late = new AtomicInteger();
        NodeThreads threads = new NodeThreads("test", new NodeCounters(), event -> {});
        try (Deadlines deadlines = new Deadlines(threads, this::readClock)) {
            deadlines.guard(late::incrementAndGet).within(Duration.ofMillis(700));
            advance(20_000);
            assertEquals(0, late.get(), "a stall counts only as one interval of 250 ms");
            advance(300);
            assertEquals(0, late.get(), "550 ms have counted");
            advance(300);
            assertEquals(1, late.get(), "850 ms have counted");
        }
    }
}
