package egoist.node.transport.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PathStampTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 1440 * MINUTE;

    @Test
    void aRequestIsAcceptedNowAndNotLaterOrAfterARestart() {
        Random random = new Random(1);
        for (int relays = 2; relays <= PathRequest.MAX_RELAYS; relays++) {
            long now = 1_800_000_000_000L + random.nextInt(40_000) * DAY; // also beyond 2038 and 2106
            List<Long> lives = random.longs(relays).boxed().toList();
            long nonce = PathStamp.of(now, random.nextInt(), lives);
            for (int at = 1; at < relays; at++) {
                long life = lives.get(at);
                assertTrue(
                        PathStamp.isRecent(nonce, at, relays, life, now + 10 * MINUTE, 0),
                        "the entry's clock is behind");
                assertTrue(PathStamp.isRecent(nonce, at, relays, life, now - 10 * MINUTE, 0), "its clock is ahead");
                assertTrue(PathStamp.isRecent(nonce, at, relays, ~life, now, 2000), "it has not heard of the restart");
                assertFalse(PathStamp.isRecent(nonce, at, relays, life, now + 30 * MINUTE, DAY), "a late replay");
                assertFalse(PathStamp.isRecent(nonce, at, relays, ~life, now + 5000, 4000), "a replay after a restart");
            }
        }
    }

    @Test
    void theRequestsOfOneSecondDiffer() {
        assertEquals(
                4096,
                IntStream.range(-100, 3996)
                        .mapToLong(counter -> PathStamp.of(DAY, counter, List.of(-1L, -1L)))
                        .distinct()
                        .count());
    }
}
