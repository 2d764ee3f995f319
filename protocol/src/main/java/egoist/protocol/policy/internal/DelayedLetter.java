package egoist.protocol.policy.internal;

import java.util.function.IntUnaryOperator;

/**
 * A timer that a call has set: a letter from a peer to itself.
 *
 * @param afterMicros the delay on the driver's clock, and so after any speed-up
 */
public record DelayedLetter(long afterMicros, Mail mail) {
    DelayedLetter renumbered(IntUnaryOperator ids) {
        return new DelayedLetter(afterMicros, mail.renumbered(ids));
    }
}
