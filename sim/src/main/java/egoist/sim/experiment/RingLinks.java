package egoist.sim.experiment;

import egoist.program.CheckedPolicy;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.group.internal.MixedPolicy;
import egoist.sim.measure.Measured;
import egoist.sim.scenario.Scenario;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Counts the links that peers running a user's policy give up to the ring that keeps the overlay connected. The count
 * is reported because the policy's author may not expect links that the policy did not choose.
 */
final class RingLinks {
    private RingLinks() {}

    static int count(int peers, IntFunction<Wiring> wirings) {
        int count = 0;
        for (int peer = 0; peer < peers; peer++) {
            Wiring wiring = wirings.apply(peer);
            for (int link = 0; link < wiring.size(); link++) {
                count += wiring.donated(link) ? 1 : 0;
            }
        }
        return count;
    }

    /**
     * Returns the number of links given to the ring as a measure; empty for a built-in policy and for a policy that
     * does not use the ring.
     */
    static List<Measured> measured(Scenario scenario, Cell cell, double count) {
        Scenario.Chosen<WiringPolicy> policy = scenario.policies().get(cell.policy());
        return MixedPolicy.parts(policy.made()).stream()
                        .anyMatch(part ->
                                part instanceof CheckedPolicy && part.connectivity() == WiringPolicy.Connectivity.RING)
                ? List.of(new Measured(Measured.RING_LINKS, "all", count))
                : List.of();
    }
}
