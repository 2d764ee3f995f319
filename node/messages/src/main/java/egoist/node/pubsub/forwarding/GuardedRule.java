package egoist.node.pubsub.forwarding;

import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Wraps a node's forwarding rule, which may be a user's script, so that a faulty rule cannot stop published messages.
 * If the rule throws or returns an invalid result, the node sends all messages to all neighbours for one minute. The
 * rule is not called during that minute, because a script that hangs would delay every message until its timeout.
 */
final class GuardedRule implements ForwardingRule {
    private static final long PAUSE_NANOS = 60_000_000_000L;

    private final ForwardingRule rule;
    private final LongSupplier nanoClock;
    private final Consumer<String> warn;
    private long failedNanos;

    GuardedRule(ForwardingRule rule, LongSupplier nanoClock, Consumer<String> warn) {
        this.rule = rule;
        this.nanoClock = nanoClock;
        this.warn = warn;
        this.failedNanos = nanoClock.getAsLong() - PAUSE_NANOS;
    }

    @Override
    public Forwarding forward(ForwardingProblem problem) {
        if (nanoClock.getAsLong() - failedNanos >= PAUSE_NANOS) {
            try {
                return rule.forward(problem).checked(problem);
            } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
                failedNanos = nanoClock.getAsLong();
                warn.accept("the forwarding rule failed, so messages are flooded for a minute: " + e);
            }
        }
        return Forwarding.pushTo(problem.othersByCost());
    }

    @Override
    public boolean needsOverlay() {
        return rule.needsOverlay();
    }

    @Override
    public int meshDegree() {
        return rule.meshDegree();
    }

    @Override
    public boolean forwardsChunks() {
        return rule.forwardsChunks();
    }

    @Override
    public long waitMicros() {
        return rule.waitMicros();
    }
}
