package egoist.node.stream.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FairRateLimiterTest {
    private static final int PIECE = 1000;

    private static FairRateLimiter.Flow<String> flow(String client) {
        return new FairRateLimiter.Flow<>(client, client.equals("old"), () -> {});
    }

    /** A circuit that requests its next piece a pause after the previous one was granted. */
    private static final class Sender {
        private final String client;
        private final FairRateLimiter.Flow<String> flow;
        private final int bytes;
        private final int pauseMillis;
        private FairRateLimiter.Piece<String> piece;
        private long dueMillis;
        private long sent;
        private long longestWaitMillis;

        Sender(String client, int bytes, int pauseMillis) {
            this.client = client;
            this.flow = flow(client);
            this.bytes = bytes;
            this.pauseMillis = pauseMillis;
        }

        void step(FairRateLimiter<String> limiter, long millis) {
            if (piece != null && piece.isServed()) {
                sent += bytes;
                longestWaitMillis = Math.max(longestWaitMillis, millis < 2000 ? 0 : millis - dueMillis);
                dueMillis = millis + pauseMillis;
                piece = null;
            }
            if (piece == null && millis >= dueMillis) {
                piece = limiter.enqueue(flow, bytes);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void clientsAndTheirCircuitsGetEqualSharesAndAKeystrokeWaitsForOnePiece(int seed) {
        Random random = new Random(seed);
        int rate = 250_000 << random.nextInt(3);
        FairRateLimiter<String> limiter = new FairRateLimiter<>(rate, 66_000, 0);
        List<String> clients = List.of("a", "b", "c").subList(0, 1 + seed % 3);
        List<Sender> downloads = new ArrayList<>();
        for (String client : clients) {
            for (int count = 1 + random.nextInt(24); count > 0; count--) {
                downloads.add(new Sender(client, limiter.pieceBytes(flow(client)) / (1 + random.nextInt(2)), 0));
            }
        }
        Sender typing = new Sender("a", 60, 150);
        for (long millis = 0; millis < 60_000; millis++) {
            typing.step(limiter, millis);
            for (Sender download : downloads) {
                download.step(limiter, millis);
            }
            limiter.serve(TimeUnit.MILLISECONDS.toNanos(millis));
        }
        assertTrue(typing.longestWaitMillis <= 12, "a keystroke waited " + typing.longestWaitMillis + " ms");
        for (Sender download : downloads) {
            long siblings = downloads.stream()
                    .filter(other -> other.client.equals(download.client))
                    .count();
            double share = 60.0 * rate / clients.size() / (double) siblings;
            assertEquals(share, (double) download.sent, 0.05 * share, download.client + " of " + siblings);
        }
    }

    @Test
    void theCircuitsOfAnOlderClientWaitInOneLineThatHoldsUpNoOtherClient() {
        FairRateLimiter<String> limiter = new FairRateLimiter<>(PIECE, PIECE, 0);
        List<FairRateLimiter.Piece<String>> line = new ArrayList<>();
        for (int bytes : new int[] {PIECE, PIECE, PIECE, 1}) {
            line.add(limiter.enqueue(flow("old"), bytes));
        }
        limiter.serve(0);
        FairRateLimiter.Piece<String> other = limiter.enqueue(flow("new"), PIECE);
        long nanos = 0;
        for (FairRateLimiter.Piece<String> next : List.of(other, line.get(1), line.get(2), line.get(3))) {
            assertSame(next, limiter.next());
            nanos += limiter.serve(nanos);
            limiter.serve(nanos);
        }
    }

    @Test
    void noMorePassesThanTheRate() {
        FairRateLimiter<String> limiter = new FairRateLimiter<>(PIECE, 2 * PIECE, 0);
        List<FairRateLimiter.Piece<String>> all = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            all.add(limiter.enqueue(flow("one"), PIECE));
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
            FairRateLimiter.Piece<String> piece = null;
            long datagramBytes = 0;
            long streamBytes = 0;
            for (long nanos = 0; nanos < 10_000_000_000L; nanos += 100_000) {
                if (withStream && (piece == null || piece.isServed())) {
                    piece = shared.enqueue(flow("stream"), 16_000);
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
