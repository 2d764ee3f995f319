package egoist.node.transport.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.transport.member.AnsweringNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusalsTest {
    private static final Endpoint THERE = new Endpoint("192.0.2.1", 1);

    private long seconds;
    private final Refusals refusals = new Refusals(() -> seconds * 1_000_000_000L);

    /** Records repeated refusals, each as soon as a retry is allowed, and returns the pauses in seconds. */
    private List<Long> pauses(int times) {
        List<Long> pauses = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            refusals.refused(
                    THERE, "refused-overlay-key", "n3 refused this node: another overlay key", AnsweringNode.NOBODY);
            long began = seconds;
            while (refusals.tooEarly(THERE)) {
                seconds++;
            }
            pauses.add(seconds - began);
        }
        return pauses;
    }

    @Test
    void theBackoffGrowsWithEachRefusal() {
        assertEquals(List.of(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 300L, 300L), pauses(11));
        assertFalse(refusals.tooEarly(new Endpoint("192.0.2.2", 1)), "another node is called");
        assertEquals(1, refusals.all().size());
        assertEquals(
                "n3 refused this node: another overlay key",
                refusals.all().get(0).text());
    }

    @Test
    void aMemberWithAWrongClockIsTriedTwiceAMinute() {
        for (int i = 0; i < 10; i++) {
            refusals.refused(THERE, "clock-skew", "clocks differ by 3600 s", AnsweringNode.NOBODY);
        }
        seconds += 30;
        assertFalse(refusals.tooEarly(THERE));
    }

    @Test
    void aRefusalExpiresWithoutRetries() {
        pauses(3);
        assertEquals(1, refusals.all().size());
        seconds += 301;
        assertTrue(refusals.all().isEmpty());
    }

    /** A second node with the same key passes the handshake, and is refused as a duplicate a moment later. */
    @Test
    void aBriefAdmissionDoesNotResetTheBackoff() {
        List<Long> pauses = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            refusals.accepted(THERE);
            seconds += 3;
            pauses.addAll(pauses(1));
        }
        assertEquals(List.of(1L, 2L, 4L, 8L, 16L), pauses);
    }

    @Test
    void aLastingAdmissionOrNewCredentialsResetTheBackoff() {
        pauses(4);
        refusals.accepted(THERE);
        assertTrue(refusals.all().isEmpty());
        seconds += 61;
        assertEquals(List.of(1L, 2L), pauses(2));
        refusals.refused(THERE, "refused-certificate", "n3 refused this node's certificate", AnsweringNode.NOBODY);
        refusals.forget();
        assertFalse(refusals.tooEarly(THERE));
    }
}
