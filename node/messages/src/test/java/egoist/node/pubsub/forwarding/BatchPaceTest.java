package egoist.node.pubsub.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.forwarding.dissemination.Batch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchPaceTest {
    private static final long SECOND = 1_000_000;

    private final BatchPace pace = new BatchPace();

    private void hear(int sources, long gapMicros) {
        for (int source = 1; source <= sources; source++) {
            pace.heard(new Batch(source, 1, 1, 1, 100, SECOND + gapMicros, SECOND, null), 0);
        }
    }

    /** Returns how many batches a publisher that never pauses signs in a second. */
    private int flood(long fromMicros) {
        int batches = 0;
        for (long now = fromMicros; now < fromMicros + SECOND; batches++) {
            now = Math.max(now, pace.signed(1, now));
        }
        return batches;
    }

    @Test
    void messagesBackToBackNeverWaitAmongQuietSources() {
        hear(300, SECOND);
        for (long now = 0; now < 2 * SECOND; now += 300) {
            assertTrue(pace.signed(1, now) <= now + 300);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 19})
    void busySourcesShareTheChecksOfAReceiver(int sources) {
        hear(sources - 1, 1000);
        int total = sources * flood(0);
        assertTrue(total <= BatchPace.CHECKS_PER_SECOND && total > 3500, total + " batches");
        assertTrue(flood(4 * SECOND) > 3500, "after the others have stopped");
    }

    @Test
    void tenThousandMessagesASecondCostFewSignatures() {
        int batches = 0;
        for (long previous = 0, now = 100; now < 10 * SECOND; batches++) {
            long next = pace.signed((int) (now / 100 - previous / 100), now);
            previous = now;
            now = Math.max(next, now + 100);
        }
        assertTrue(batches < 2200, batches + " batches");
    }

    @Test
    void aFullUplinkGetsFewHeaders() {
        pace.congested(0);
        assertEquals(200, flood(0), 5);
        assertTrue(flood(SECOND) > 3500);
    }

    @Test
    void fullBatchesLeaveNoDebt() {
        hear(300, 1000);
        for (int i = 0; i < 1000; i++) {
            assertTrue(pace.signed(1, 0) <= 5000);
        }
    }

    @Test
    void batchesSpanSeveralChunksOnlyAtHighRates() {
        assertEquals(16 << 10, BatchPace.maxBytes(50_000_000));
        assertEquals(256 << 10, BatchPace.maxBytes(Long.MAX_VALUE));
    }
}
