package egoist.node.driver;

import egoist.config.InvalidProgramException;

/**
 * Tracks whether the calls to a node's neighbour selection policy succeed, so that the node's status can warn the
 * operator about a broken policy. It produces a one-line warning if the latest call threw an exception, or if the
 * current call has been running for ten seconds or more. The next successful call clears the warning. This class is
 * thread-safe.
 */
final class DecisionHealth {
    /** Built-in policies decide within a second among as many members as a node accepts. */
    private static final long SLOW_MICROS = 10_000_000;

    private static final long IDLE = Long.MAX_VALUE;

    private final String subject;
    private final String consequence;

    private long beganMicros = IDLE;
    private int failuresInRow;
    private String reason = "";

    DecisionHealth() {
        this("the policy", "the links stay as they are");
    }

    /** @param consequence what happens while {@code subject} does not answer */
    DecisionHealth(String subject, String consequence) {
        this.subject = subject;
        this.consequence = consequence;
    }

    synchronized void began(long nowMicros) {
        beganMicros = nowMicros;
    }

    synchronized void succeeded() {
        beganMicros = IDLE;
        failuresInRow = 0;
    }

    /** Ends a call whose failure is reported elsewhere. */
    synchronized void ended() {
        beganMicros = IDLE;
    }

    synchronized void failed(RuntimeException failure) {
        beganMicros = IDLE;
        failuresInRow++;
        reason = reason(failure);
    }

    /** Describes a failure in one line. */
    static String reason(RuntimeException failure) {
        String text = failure instanceof InvalidProgramException ? failure.getMessage() : failure.toString();
        // The log has the traceback that follows the first line.
        return String.valueOf(text).lines().findFirst().orElse("").replaceAll("\\p{Cc}", " ");
    }

    /** Returns one line for the operator, or an empty string if there is nothing to report. */
    synchronized String warning(long nowMicros) {
        if (failuresInRow > 0) {
            return subject + " failed" + (failuresInRow > 1 ? " " + failuresInRow + " times in a row" : "") + ", so "
                    + consequence + ": " + reason;
        }
        return beganMicros != IDLE && nowMicros - beganMicros >= SLOW_MICROS
                ? subject + " has not answered for " + (nowMicros - beganMicros) / 1_000_000 + " s, so " + consequence
                : "";
    }
}
