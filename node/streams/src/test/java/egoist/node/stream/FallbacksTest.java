package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.stream.rule.Target;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the order in which a forward tries its members, on a virtual clock. */
class FallbacksTest {
    private static final Target A = new Target("a", 1);
    private static final Target B = new Target("b", 1);

    private final Set<Target> failed = new HashSet<>();
    private long now;
    private final Fallbacks fallbacks = new Fallbacks(List.of(A, B), failed::contains, () -> now);

    @Test
    void afterAPauseOneConnectionRetriesASilentMember() {
        fallbacks.silent(A);
        assertEquals(List.of(B, A), fallbacks.order());
        now += Fallbacks.PAUSE_NANOS;
        assertEquals(List.of(A, B), fallbacks.order());
        assertEquals(List.of(B, A), fallbacks.order());
        fallbacks.answered(A);
        assertEquals(List.of(A, B), fallbacks.order());
    }

    @Test
    void failedMembersAreTriedLast() {
        failed.add(A);
        assertEquals(List.of(B, A), fallbacks.order());
        failed.add(B);
        assertEquals(List.of(A, B), fallbacks.order());
    }
}
