package egoist.node.stream.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FairRateLimiterTest {
    private static final int PIECE = 1000;

    @Test
    void aHeavySenderGetsNoMoreTurnsThanALightOne() {
        FairRateLimiter<String> limiter = new FairRateLimiter<>(PIECE, PIECE, 0);
        List<FairRateLimiter.Piece> greedy = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            greedy.add(limiter.enqueue("greedy", PIECE));
        }
        FairRateLimiter.Piece modest = limiter.enqueue("modest", PIECE);
        limiter.serve(0);
        assertTrue(greedy.get(0).isServed());
        assertFalse(modest.isServed());
        long wait = limiter.serve(0);
        assertTrue(wait > 0);
        limiter.serve(wait);
        assertTrue(modest.isServed(), "next after the first");
        assertFalse(greedy.get(1).isServed());
    }

    @Test
    void noMorePassesThanTheRate() {
        FairRateLimiter<String> limiter = new FairRateLimiter<>(PIECE, 2 * PIECE, 0);
        List<FairRateLimiter.Piece> all = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            all.add(limiter.enqueue("one", PIECE));
        }
        for (int second = 0; second <= 20; second++) {
            limiter.serve(TimeUnit.SECONDS.toNanos(second));
        }
        assertEquals(22, all.stream().filter(FairRateLimiter.Piece::isServed).count());
        limiter.serve(TimeUnit.HOURS.toNanos(1));
        assertEquals(0, new FairRateLimiter<String>(1, 1, 0).serve(1), "nobody waits");
    }

    @Test
    void anIdleCircuitGivesWayToAnyNodeButAStalledOneDoesNot() {
        RelayPermits<String> permits = new RelayPermits<>();
        List<String> revoked = new ArrayList<>();
        RelayPermits.Permit stalled = new RelayPermits.Permit(() -> revoked.add("stalled"), 0);
        stalled.waiting.set(1);
        assertTrue(permits.take("a", stalled, 2));
        assertTrue(permits.take("b", new RelayPermits.Permit(() -> revoked.add("idle"), 0), 2));
        assertFalse(permits.take("a", new RelayPermits.Permit(() -> {}, 6_000_000_000L), 2));
        assertTrue(permits.take("a", new RelayPermits.Permit(() -> {}, 9_000_000_000L), 2));
        assertFalse(permits.take("a", new RelayPermits.Permit(() -> {}, 9_000_000_000L), 2));
        assertEquals(List.of("idle"), revoked);
    }

    @Test
    void oneNodeMayTakeAllPermitsUntilOthersWantTheirShare() {
        RelayPermits<String> permits = new RelayPermits<>();
        List<String> revoked = new ArrayList<>();
        List<Integer> granted = new ArrayList<>();
        for (String node : List.of("a", "b", "c")) {
            int count = 0;
            for (int i = 0; i < 8; i++) {
                String name = node + i;
                count += permits.take(node, new RelayPermits.Permit(() -> revoked.add(name), -i), 6) ? 1 : 0;
            }
            granted.add(count);
        }
        assertEquals(List.of(6, 3, 2), granted);
        assertEquals(List.of("a5", "a4", "a3"), revoked.subList(0, 3), "the longest unused first");
        assertEquals(Set.of("a2", "b2"), Set.copyOf(revoked.subList(3, revoked.size())));
        assertEquals(6, permits.taken());
    }

    @Test
    void datagramsGetTheWholeRateAloneAndHalfOfItBesideAStream() {
        for (boolean withStream : new boolean[] {false, true}) {
            FairRateLimiter<String> shared = new FairRateLimiter<>(1_000_000, 10_000, 0);
            FairRateLimiter.Piece piece = null;
            long datagramBytes = 0;
            long streamBytes = 0;
            for (long nanos = 0; nanos < 10_000_000_000L; nanos += 100_000) {
                if (withStream && (piece == null || piece.isServed())) {
                    piece = shared.enqueue("stream", 16_000);
                    streamBytes += 16_000;
                }
                datagramBytes += shared.takeNow(1000, nanos) ? 1000 : 0;
                shared.serve(nanos);
            }
            assertEquals(withStream ? 5e6 : 1e7, (double) datagramBytes, 1e5);
            assertEquals(1e7, (double) (datagramBytes + streamBytes), 1e5);
        }
    }
}
