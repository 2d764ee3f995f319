package egoist.node.transport.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.transport.member.AnsweringNode;
import java.util.HashSet;
import java.util.PriorityQueue;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the rate limit on join requests and the assigned retry times, on a virtual clock. */
class JoinRateLimitTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;

    private long nanos = -5 * SECOND;

    private record Visit(long atMillis, int node) implements Comparable<Visit> {
        @Override
        public int compareTo(Visit other) {
            return Long.compare(atMillis, other.atMillis);
        }
    }

    /** Of 1,000 simultaneous requests, 60 are served at once and the rest at their retry times, ten per second. */
    @Test
    void aFloodOfNewcomersIsServedOneByOne() {
        JoinRateLimit admission = new JoinRateLimit(10, () -> nanos);
        PriorityQueue<Visit> visits = new PriorityQueue<>();
        for (int node = 0; node < 1000; node++) {
            visits.add(new Visit(0, node));
        }
        int served = 0;
        int asked = 0;
        long last = 0;
        while (!visits.isEmpty()) {
            Visit visit = visits.remove();
            nanos = -5 * SECOND + visit.atMillis() * MILLI;
            asked++;
            int wait = admission.waitMillis(visit.node());
            if (wait == 0) {
                served++;
                last = visit.atMillis();
            } else {
                visits.add(new Visit(visit.atMillis() + wait, visit.node()));
            }
            assertTrue(served <= 60 + visit.atMillis() / 100 + 1, served + " served at " + visit.atMillis());
        }
        assertEquals(1000, served);
        assertTrue(last < 100_000, "the last one at " + last + " ms");
        assertTrue(asked < 3000, asked + " requests");
    }

    /** A node that retries continuously gets no more than its share and does not delay others. */
    @Test
    void retryingEarlyBringsNoAdvantage() {
        JoinRateLimit admission = new JoinRateLimit(10, () -> nanos);
        int served = 0;
        for (int i = 0; i < 1000; i++) {
            served += admission.waitMillis(1) == 0 ? 1 : 0;
            nanos += MILLI;
        }
        assertEquals(10, served);
        assertEquals(0, admission.waitMillis(2), "somebody else");
    }

    @Test
    void theWaitIsAtMostFiveMinutes() {
        JoinRateLimit admission = new JoinRateLimit(1, () -> nanos);
        Set<Integer> waits = new HashSet<>();
        for (int node = 0; node < 6000; node++) {
            waits.add(admission.waitMillis(node));
        }
        assertEquals(300_000, waits.stream().mapToInt(wait -> wait).max().orElseThrow());
    }

    @Test
    void theBackoffAfterRefusalsGrows() {
        Refusals refusals = new Refusals(() -> nanos);
        Endpoint there = new Endpoint("192.0.2.1", 61223);
        assertFalse(refusals.tooEarly(there));
        int tries = 0;
        for (int second = 0; second < 3600; second++) {
            if (!refusals.tooEarly(there)) {
                tries++;
                refusals.refused(there, "overlay", "n2 refused this node", AnsweringNode.NOBODY);
            }
            nanos += SECOND;
        }
        assertTrue(tries > 15 && tries < 25, tries + " tries in an hour");
        nanos += 298 * SECOND;
        assertFalse(refusals.tooEarly(there), "five minutes at most");
        refusals.accepted(there);
        assertTrue(refusals.all().isEmpty());
        refusals.refused(there, "duplicate-id", "n2 refused this node", AnsweringNode.NOBODY);
        nanos += 290 * SECOND;
        assertTrue(refusals.tooEarly(there), "let in for a moment only");
        assertEquals(10, refusals.all().get(0).againSeconds());
        refusals.accepted(there);
        nanos += 61 * SECOND;
        refusals.refused(there, "overlay", "n2 refused this node", AnsweringNode.NOBODY);
        nanos += 2 * SECOND;
        assertFalse(refusals.tooEarly(there), "from the beginning");
    }
}
