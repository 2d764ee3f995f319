package egoist.node.rig;

import java.time.Duration;
import java.util.function.Supplier;

/** Waits for conditions that other threads or processes bring about. The deadline only ends a test that would hang. */
public final class Await {
    public static final Duration DEADLINE = Duration.ofMinutes(2);
    public static final int DEADLINE_MILLIS = (int) DEADLINE.toMillis();

    private static final long POLL_MILLIS = 25;

    /** A condition that may need I/O to be evaluated. */
    public interface Condition {
        boolean holds() throws Exception;
    }

    private Await() {}

    /** Polls until the condition holds, and fails with the given description of the state if the deadline passes first. */
    public static void until(String what, Condition condition, Supplier<?> state) throws Exception {
        long end = System.nanoTime() + DEADLINE.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("timed out waiting for " + what + "\n" + state.get());
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
