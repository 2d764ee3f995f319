package egoist.node.topic.internal;

import egoist.node.transport.MessageLinks;
import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;

/** Keeps a failing rule from losing messages: it pushes to nobody, and the partners fetch the batch after its notice. */
final class GuardedRule implements ForwardingRule {
    private static final long WARNING_NANOS = 60_000_000_000L;

    private final ForwardingRule rule;
    private final MessageLinks links;
    private long warnedNanos;

    GuardedRule(ForwardingRule rule, MessageLinks links) {
        this.rule = rule;
        this.links = links;
        this.warnedNanos = links.clock().nanos() - WARNING_NANOS;
    }

    @Override
    public Forwarding forward(ForwardingProblem problem) {
        try {
            return rule.forward(problem).checked(problem);
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            if (links.clock().nanos() - warnedNanos >= WARNING_NANOS) {
                warnedNanos = links.clock().nanos();
                links.warn(
                        "", "forwarding-failed", "the forwarding rule failed, so partners must fetch messages: " + e);
            }
            return Forwarding.NONE;
        }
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
