package egoist.program.internal;

import egoist.config.InvalidProgramException;
import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import java.util.function.Consumer;

/**
 * Keeps a node's messages flowing while a user's rule fails, by flooding them. The rule is tried again after a number
 * of messages that grows with each failure, because every try may wait for a timeout.
 */
final class FloodFallback implements ForwardingRule {
    private static final int FIRST_PAUSE = 16;
    private static final int MAX_PAUSE = 65_536;

    private final ForwardingRule rule;
    private final Consumer<String> warn;
    private int pause = FIRST_PAUSE;
    private int left;

    FloodFallback(ForwardingRule rule, Consumer<String> warn) {
        this.rule = rule;
        this.warn = warn;
    }

    @Override
    public synchronized Forwarding forward(ForwardingProblem problem) {
        if (left > 0) {
            left--;
        } else {
            try {
                Forwarding answer = rule.forward(problem);
                pause = FIRST_PAUSE;
                return answer;
            } catch (InvalidProgramException e) {
                warn.accept("the forwarding rule failed, so the next " + pause + " messages are flooded: "
                        + e.getMessage());
                left = pause;
                pause = Math.min(MAX_PAUSE, 4 * pause);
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
