package egoist.node.driver;

import egoist.config.InvalidProgramException;
import java.util.function.IntFunction;

/**
 * Produces a warning for a node's status when a neighbour selection policy that a user has written fails to handle a
 * message. Such policies can exchange their own messages between nodes ({@link egoist.protocol.message.Letter}). The
 * warning names the sender and the latest exception.
 *
 * <p>A later successful call does not clear the warning, because the policy may still fail on other messages. Instead,
 * the warning expires after five <em>epochs</em> without a failure. An epoch is the interval at which the node
 * reconsiders its links. This class is thread-safe.
 */
final class LetterFailures {
    private static final int EPOCHS_SHOWN = 5;

    private final IntFunction<String> names;
    private final long shownMicros;
    private long untilMicros = Long.MIN_VALUE;
    private int count;
    private String latest = "";

    /** @param names returns the name of the member with a local id */
    LetterFailures(IntFunction<String> names, long epochMicros) {
        this.names = names;
        this.shownMicros = EPOCHS_SHOWN * epochMicros;
    }

    /**
     * Records a failed call, and returns its error with the sender's name, because a local id means nothing to an
     * operator.
     */
    RuntimeException failed(int self, int sender, RuntimeException failure, long nowMicros) {
        String call = sender == self ? "on a timer: " : "on a message from " + names.apply(sender) + ": ";
        synchronized (this) {
            count = nowMicros < untilMicros ? count + 1 : 1;
            untilMicros = nowMicros + shownMicros;
            latest = call + DecisionHealth.reason(failure);
        }
        return failure instanceof InvalidProgramException
                ? new InvalidProgramException(call + failure.getMessage())
                : failure;
    }

    /** Returns one line for the operator, or an empty string if no call has failed lately. */
    synchronized String warning(long nowMicros) {
        return nowMicros < untilMicros
                ? "the policy's receive failed " + (count > 1 ? count + " times, last " : "") + latest
                : "";
    }
}
