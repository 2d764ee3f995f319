package egoist.sim.program;

import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.metric.LinkSample;
import egoist.protocol.metric.Metric;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.churn.ChurnModel;
import egoist.sim.data.FileSummary;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import java.util.List;

/**
 * Stands in for a user's policy, forwarding rule, link metric or model whose code has not been loaded, for example
 * because its folder is not trusted. With this placeholder, the rest of the scenario can still be validated. It throws
 * an exception if a simulation tries to use it.
 */
record Unstarted(String name) implements WiringPolicy, ForwardingRule, Metric, LatencyModel, ChurnModel {
    /** Returns whether a policy is such a placeholder, or wraps one. */
    static boolean isInside(WiringPolicy policy) {
        return PolicyDecorator.unwrap(policy) instanceof Unstarted;
    }

    private IllegalStateException refusal() {
        return new IllegalStateException(name + " was not started");
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        throw refusal();
    }

    @Override
    public Reads reads(int degree) {
        return Reads.of(Input.LINKS);
    }

    @Override
    public Forwarding forward(ForwardingProblem problem) {
        throw refusal();
    }

    @Override
    public PathAlgebra algebra() {
        return PathAlgebra.ADDITIVE;
    }

    @Override
    public Probe probe() {
        return Probe.PING;
    }

    @Override
    public int cost(LinkSample sample) {
        throw refusal();
    }

    @Override
    public boolean costIsOwnLoad() {
        return false;
    }

    @Override
    public boolean sameFromBothEnds() {
        return false;
    }

    @Override
    public int noticeable() {
        return 1;
    }

    @Override
    public int maxPeers() {
        return Integer.MAX_VALUE;
    }

    @Override
    public Placement place(int peers, SeedStreams seeds) {
        throw refusal();
    }

    @Override
    public List<ChurnEvent> events(int peers, long untilMicros, SeedStreams seeds) {
        throw refusal();
    }

    @Override
    public List<FileSummary> data() {
        return List.of();
    }
}
