package egoist.node.stream.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FairRateLimiterTest {
    private static final int PIECE = 1000;

    @Test
    void whoBringsMuchWaitsNoLessThanWhoBringsLittle() {
        FairRateLimiter<String> turns = new FairRateLimiter<>(PIECE, PIECE, 0);
        List<FairRateLimiter.Piece> greedy = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            greedy.add(turns.enqueue("greedy", PIECE));
        }
        FairRateLimiter.Piece modest = turns.enqueue("modest", PIECE);
        turns.serve(0);
        assertTrue(greedy.get(0).isServed());
        assertFalse(modest.isServed());
        long wait = turns.serve(0);
        assertTrue(wait > 0);
        turns.serve(wait);
        assertTrue(modest.isServed(), "next after the first");
        assertFalse(greedy.get(1).isServed());
    }

    @Test
    void noMorePassesThanTheRate() {
        FairRateLimiter<String> turns = new FairRateLimiter<>(PIECE, 2 * PIECE, 0);
        List<FairRateLimiter.Piece> all = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            all.add(turns.enqueue("one", PIECE));
        }
        for (int second = 0; second <= 20; second++) {
            turns.serve(TimeUnit.SECONDS.toNanos(second));
        }
        assertEquals(22, all.stream().filter(FairRateLimiter.Piece::isServed).count());
        turns.serve(TimeUnit.HOURS.toNanos(1));
        assertEquals(0, new FairRateLimiter<String>(1, 1, 0).serve(1), "nobody waits");
    }

    @Test
    void oneEntryHasAQuarterOfAllPlaces() {
        RelayPermits<String> places = new RelayPermits<>();
        assertTrue(places.take("a", 8));
        assertTrue(places.take("a", 8));
        assertFalse(places.take("a", 8));
        assertTrue(places.take("b", 8));
        places.release("a");
        assertTrue(places.take("a", 8));
        assertFalse(places.take("c", 3), "as many as there may be");
        assertEquals(3, places.taken());
    }
}
