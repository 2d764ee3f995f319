package egoist.protocol.policy.runtime;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.protocol.message.Letter;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.SortedIds;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyOutbox;
import egoist.protocol.policy.Recorded;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limits of what a call emits, and the operations on sets of peers that each call needs. */
class CallsTest {
    private static final WiringProblem PROBLEM = new WiringProblem(
            new Chooser(0, 1, PathAlgebra.ADDITIVE),
            Surroundings.of(new Overlay(0, 1), new int[0], new int[] {0, 1}),
            Wiring.EMPTY,
            1,
            Memory.NONE);
    private static final Letter LETTER = Letter.of(null);

    private final Mailbox mailbox = new Mailbox();

    private void setTimer(double afterSeconds, long nowMicros) {
        PolicyOutbox outbox = mailbox.pose(PROBLEM, null, nowMicros).newOutbox();
        outbox.tellSelf(afterSeconds, LETTER);
        mailbox.send(new Decision(Wiring.EMPTY, Memory.NONE, outbox), nowMicros, (letter, to) -> {
            throw new AssertionError("a timer is not sent");
        });
    }

    @Test
    void pendingTimersAreLimited() {
        IntStream.range(0, 1_000).forEach(second -> setTimer(2_000, second * 1_000_000L));
        assertThrows(IllegalArgumentException.class, () -> setTimer(1, 1_999_000_000));
        assertEquals(new Envelope(0, LETTER), mailbox.poll(2_000_000_000));
        setTimer(1, 2_000_000_000);
    }

    @Test
    void aChainOfTimersWithoutDelaysEnds() {
        setTimer(0, 5);
        assertThrows(IllegalArgumentException.class, () -> mailbox.deliverTimers(5, timer -> setTimer(0, 5)));
    }

    @Test
    void aDistantTimerIsReachedInSteps() {
        List<Long> wakes = new ArrayList<>(List.of(0L));
        setTimer(130, 0);
        for (int step = 0; step < 3; step++) {
            long now = wakes.get(step);
            mailbox.woke();
            mailbox.sleep(now, delay -> wakes.add(now + delay));
        }
        assertEquals(List.of(0L, 60_000_000L, 120_000_000L, 130_000_000L), wakes);
    }

    @Test
    void invalidDelaysNamesAndValuesFailTheCall() {
        for (double after : new double[] {-1, Double.NaN, 4e7}) {
            assertThrows(IllegalArgumentException.class, () -> setTimer(after, 0));
        }
        for (String name : List.of("", "1st", "a b", "a,b", "=a", "a\n", "x".repeat(41))) {
            assertThrows(IllegalArgumentException.class, () -> PROBLEM.record(name, 1), name);
        }
        assertThrows(IllegalArgumentException.class, () -> PROBLEM.record("a", Double.NaN));
    }

    @Test
    void aPolicyThatDoesNotTalkMayRecordButNotTell() {
        WiringPolicy recording = problem -> {
            problem.record("size", 2);
            assertThrows(IllegalStateException.class, () -> problem.tell(1, null));
            assertThrows(IllegalStateException.class, () -> problem.tellSelf(1, null));
            return Wiring.EMPTY;
        };
        assertEquals(
                List.of(new Recorded("size", 2)),
                Decision.of(recording, PROBLEM).records());
    }

    @Test
    void unionsAndDifferencesAreThoseOfSets() {
        SplitMix64 random = new SplitMix64(1);
        for (int i = 0; i < 500; i++) {
            int[] some = random.ints(random.nextInt(8), 0, 12).toArray();
            int[] more = random.ints(random.nextInt(8), 0, 12).toArray();
            assertArrayEquals(
                    IntStream.concat(IntStream.of(some), IntStream.of(more))
                            .distinct()
                            .sorted()
                            .toArray(),
                    SortedIds.union(some, more));
            Wiring first = Wiring.of(SortedIds.union(some));
            Wiring second = Wiring.of(SortedIds.union(more));
            assertArrayEquals(
                    IntStream.of(first.toArray())
                            .filter(peer -> !second.contains(peer))
                            .toArray(),
                    first.neighboursNotIn(second));
        }
    }
}
