package egoist.sim.application.propagation;

import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import java.util.Arrays;

/**
 * The parameter {@code relay} as a rule. Unlike the built-in rules that flood or announce, it serves the partners in
 * the given order, and a peer may also send to the source.
 *
 * @param announced whether the partners get a notice instead of the message
 */
record RelayRule(boolean announced, SendingOrder order) implements ForwardingRule {
    @Override
    public Forwarding forward(ForwardingProblem problem) {
        int[] partners = Arrays.stream(problem.partners())
                .filter(partner -> partner != problem.sender())
                .toArray();
        order.sort(problem.source(), problem.self(), partners, partners.length);
        return Forwarding.split(partners, announced ? 0 : partners.length);
    }
}
