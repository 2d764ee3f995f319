package egoist.sim.group;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.FixedLinks;

/**
 * The policy of a peer that only accepts links, like a hub to which all its neighbours have connected. Other policies
 * may assume that a peer opens at least one link.
 */
record NoOwnLinks(LinkUse linkUse) implements WiringPolicy, PolicyHints, FixedLinks {

    @Override
    public Wiring linksOf(int peer) {
        return Wiring.EMPTY;
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return Wiring.EMPTY;
    }

    @Override
    public Reads reads(int degree) {
        return Reads.of();
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }

    @Override
    public boolean followsMembershipAlone() {
        return true;
    }
}
