package egoist.program.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.config.InvalidProgramException;
import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FloodFallbackTest {
    @Test
    void messagesAreFloodedUntilTheRuleWorksAgain() {
        List<String> warnings = new ArrayList<>();
        ForwardingRule rule = new FloodFallback(
                problem -> {
                    if (warnings.size() < 2) {
                        throw new InvalidProgramException("mine.py failed");
                    }
                    return Forwarding.NONE;
                },
                warnings::add);
        ForwardingProblem problem =
                new ForwardingProblem(0, 1, 1, 100, new int[] {1, 2, 3}, new int[] {5, 9, 7}, new boolean[3], 0, null);
        for (int message = 0; message < 1 + 16 + 1 + 64; message++) {
            assertEquals(Forwarding.pushTo(3, 2), rule.forward(problem));
        }
        assertEquals(Forwarding.NONE, rule.forward(problem));
        assertEquals(
                "the forwarding rule failed, so the next 64 messages are flooded: mine.py failed", warnings.get(1));
    }
}
