package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FairRateLimiterTest {
    private static final int PIECE = 1000;

    private static FairRateLimiter.Flow<String> flow(String client) {
        return new FairRateLimiter.Flow<>(client, () -> {});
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
                downloads.add(new Sender(client, limiter.pieceBytes() / (1 + random.nextInt(2)), 0));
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
    void eachNodeLeavesPermitsForOthersAndLosesNone() {
        RelayPermits<String> permits = new RelayPermits<>();
        List<Integer> granted = new ArrayList<>();
        for (String node : List.of("a", "b", "c", "d")) {
            int count = 0;
            for (int i = 0; i < 300; i++) {
                count += permits.take(node, new RelayPermits.Permit(() -> fail("a circuit in use was closed"), 0), 256)
                        ? 1
                        : 0;
            }
            granted.add(count);
        }
        assertEquals(List.of(228, 25, 3, 0), granted);
        assertEquals(256, permits.taken());
    }

    /** Two clients flood with datagrams, one of them to several exits. One downloads, and one does that beside a call. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void clientsGetEqualSharesWhateverTheySend(int seed) {
        Random random = new Random(seed);
        int rate = 250_000 << random.nextInt(3);
        int exits = 2 + random.nextInt(5);
        FairRateLimiter<String> limiter = new FairRateLimiter<>(rate, 66_000, 0);
        List<Sender> downloads = new ArrayList<>(List.of(new Sender("download", limiter.pieceBytes(), 0)));
        for (int i = 0; i < 20; i++) {
            downloads.add(new Sender("call", limiter.pieceBytes(), 0));
        }
        Map<String, Long> sent = new TreeMap<>();
        for (long millis = 0; millis < 60_000; millis++) {
            long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
            for (Sender download : downloads) {
                download.step(limiter, millis);
            }
            if (random.nextInt(2) == 0) {
                sent.merge("one", limiter.takeNow("one", "one", 1200, nanos) ? 1200L : 0, Long::sum);
            }
            for (int exit = 0; exit < exits; exit++) {
                sent.merge("many", limiter.takeNow("many", exit, 1200, nanos) ? 1200L : 0, Long::sum);
            }
            if (millis % 20 == 0) {
                assertTrue(limiter.takeNow("call", "call", 250, nanos), "the call loses nothing");
            }
            limiter.serve(nanos);
        }
        downloads.forEach(download -> sent.merge(download.client, download.sent, Long::sum));
        // Like keystrokes, a call that needs less than its part does not count against its client.
        double share = 60.0 * (rate - 250 * 50) / 4;
        sent.values().forEach(bytes -> assertEquals(share, (double) bytes, 0.05 * share, sent::toString));
    }

    @Test
    void datagramsGetTheWholeRateAloneAndHalfOfItBesideAStream() {
        for (boolean withStream : new boolean[] {false, true}) {
            FairRateLimiter<String> shared = new FairRateLimiter<>(1_000_000, 10_000, 0);
            FairRateLimiter.Piece<String> piece = null;
            FairRateLimiter.Flow<String> stream = flow("stream");
            long datagramBytes = 0;
            long streamBytes = 0;
            for (long nanos = 0; nanos < 10_000_000_000L; nanos += 100_000) {
                if (withStream && (piece == null || piece.isServed())) {
                    piece = shared.enqueue(stream, 16_000);
                    streamBytes += 16_000;
                }
                datagramBytes += shared.takeNow("stream", "datagrams", 1000, nanos) ? 1000 : 0;
                shared.serve(nanos);
            }
            assertEquals(withStream ? 5e6 : 1e7, (double) datagramBytes, 1e5);
            assertEquals(1e7, (double) (datagramBytes + streamBytes), 1e5);
        }
    }
}
