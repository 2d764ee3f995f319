package egoist.node.pubsub.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class GuardedRuleTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void messagesAreFloodedForAMinuteAfterATimeout() {
        AtomicLong nanos = new AtomicLong();
        List<String> warnings = new ArrayList<>();
        ForwardingRule hangsOnce = problem -> {
            if (warnings.isEmpty()) {
                nanos.addAndGet(5 * SECOND);
                throw new IllegalStateException("no answer");
            }
            return Forwarding.NONE;
        };
        ForwardingRule rule = new GuardedRule(hangsOnce, nanos::get, warnings::add);
        ForwardingProblem problem =
                new ForwardingProblem(0, 1, 1, 100, new int[] {1, 2, 3}, new int[] {5, 9, 7}, new boolean[3], 0, null);
        assertEquals(Forwarding.pushTo(3, 2), rule.forward(problem));
        nanos.set(64 * SECOND);
        assertEquals(Forwarding.pushTo(3, 2), rule.forward(problem));
        nanos.set(65 * SECOND);
        assertEquals(Forwarding.NONE, rule.forward(problem));
        assertEquals(1, warnings.size());
    }
}
