package egoist.protocol;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.internal.Decision;
import egoist.protocol.policy.internal.Mail;
import org.jspecify.annotations.Nullable;

/** Poses the problems of this peer's policy, keeps its memory, and turns its answers into links. {@link Rewirer} makes one call at a time. */
sealed interface PolicyCalls permits PlainCalls, TalkingCalls {
    /** Returns what the policy has remembered. */
    Memory memory();

    /** Returns the links that the peer is to have after a call that has succeeded. */
    Wiring finish(WiringProblem problem, Decision answer, Wiring chosen);

    /** Must be called when an epoch begins. */
    default void nextEpoch() {}

    /** Returns the links that the peer is to have if its policy may not decide now; null if it may. */
    default @Nullable Wiring withoutDecision(Wiring chosen) {
        return null;
    }

    /** Completes the problem of a decision that begins. */
    default WiringProblem begin(WiringProblem problem) {
        return problem;
    }

    /** Queues a letter. A policy that does not talk drops it. */
    default void arrived(Mail mail) {}

    /** Must be called when the POLICY timer fires. */
    default void woke() {}

    /** Returns the problem of the next waiting letter or due timer, or null if there is none. */
    default @Nullable WiringProblem nextLetter(Wiring chosen) {
        return null;
    }

    /** Must be called when the policy has failed to handle a letter. */
    default void failed(Mail mail) {}

    /** See {@link StateMachine#idReused}. */
    default void idReused() {}
}
