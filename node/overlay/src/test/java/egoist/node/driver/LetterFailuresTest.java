package egoist.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.config.InvalidProgramException;
import org.junit.jupiter.api.Test;

class LetterFailuresTest {
    @Test
    void aWarningNamesTheSenderAndLastsFiveEpochsFromTheLatestFailure() {
        LetterFailures failures = new LetterFailures(id -> "n" + id, 10);
        RuntimeException error = new InvalidProgramException("p.py line 3\ntraceback");
        assertEquals("", failures.warning(0));

        assertEquals(
                "on a message from n2: p.py line 3\ntraceback",
                failures.failed(0, 2, error, 0).getMessage());
        assertEquals("the policy's receive failed on a message from n2: p.py line 3", failures.warning(49));
        assertEquals(
                "on a timer: p.py line 3\ntraceback",
                failures.failed(0, 0, error, 49).getMessage());
        assertEquals("the policy's receive failed 2 times, last on a timer: p.py line 3", failures.warning(98));
        assertEquals("", failures.warning(99));
    }
}
