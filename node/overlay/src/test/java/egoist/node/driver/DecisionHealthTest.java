package egoist.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.config.InvalidProgramException;
import org.junit.jupiter.api.Test;

class DecisionHealthTest {
    private static final long SECOND = 1_000_000;

    private final DecisionHealth health = new DecisionHealth();

    @Test
    void aDecisionThatDoesNotEndIsReported() {
        assertEquals("", health.warning(100 * SECOND));
        health.began(100 * SECOND);
        assertEquals("", health.warning(109 * SECOND));
        assertEquals(
                "the policy has not answered for 30 s, so the links stay as they are", health.warning(130 * SECOND));
        health.succeeded();
        assertEquals("", health.warning(131 * SECOND));
    }

    @Test
    void failuresAreCountedAndShownInOnePlainLine() {
        health.failed(new IllegalStateException());
        health.failed(new InvalidProgramException("mine.py line 2: \u001b[2Jbad\n  File mine.py"));
        assertEquals(
                "the policy failed 2 times in a row, so the links stay as they are: mine.py line 2:  [2Jbad",
                health.warning(0));
    }
}
