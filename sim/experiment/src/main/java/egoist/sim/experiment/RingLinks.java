package egoist.sim.experiment;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.RingSetting;
import egoist.sim.measure.Measured;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.scenario.Scenario;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Decides whether a simulation may repair a disconnected overlay with a ring. In that repair, each peer replaces one of
 * the links that its neighbour selection policy chose with a link to the next peer by id
 * ({@link egoist.protocol.policy.runtime.RingDonation}). Some policies model another system, such as Bitcoin. For those
 * policies, the repair is off by default, unless the policy cannot keep an overlay connected by itself.
 *
 * <p>This class also counts the links in the ring. The count appears in the results, and shows how many links the
 * policy did not choose itself.
 */
final class RingLinks {
    private RingLinks() {}

    /**
     * Returns a model of another system without the ring, unless its entry sets {@code ring} or its own rules cannot keep
     * an overlay connected. Nodes keep the ring, and so does a study that predicts them.
     * With partial views there is no ring, and a peer donates a link only to heal a partition, which no model does itself.
     * With pull links no policy has the ring by default, because it would hide the peers that nobody chooses.
     */
    static Scenario.Chosen<WiringPolicy> byDefault(
            Scenario scenario, Scenario.Chosen<WiringPolicy> choice, int k, int peers) {
        WiringPolicy policy = choice.made();
        if (scenario.pulls() && policy.connectivity() == WiringPolicy.Connectivity.RING && !RingSetting.isSet(policy)) {
            return new Scenario.Chosen<>(choice.selection(), new RingSetting(policy, false));
        }
        return !scenario.partialViews()
                        && !scenario.predictsNodes()
                        && PolicyProfile.orOwn(choice.name()).has(PolicyProfile.Trait.OTHER_SYSTEM)
                        && RingSetting.isDispensable(policy, policy.degree(k, peers))
                ? new Scenario.Chosen<>(choice.selection(), new RingSetting(policy, false))
                : choice;
    }

    /** Returns the number of links that peers have opened; if {@code donated}, only of those in the ring. */
    static int count(int peers, IntFunction<Wiring> wirings, boolean donated) {
        int count = 0;
        for (int peer = 0; peer < peers; peer++) {
            Wiring wiring = wirings.apply(peer);
            for (int link = 0; link < wiring.size(); link++) {
                count += wiring.donated(link) || !donated ? 1 : 0;
            }
        }
        return count;
    }

    /** Returns the number and the share of the links in the ring; empty if no policy of the simulation runs with it. */
    static List<Measured> measured(Scenario scenario, Simulation simulation, double donated, double opened) {
        return scenario.policies().get(simulation.policy()).made().connectivity() == WiringPolicy.Connectivity.RING
                ? List.of(
                        new Measured(Measured.RING_LINKS, "all", donated),
                        new Measured(Measured.RING_LINKS, "share", opened == 0 ? 0 : donated / opened))
                : List.of();
    }
}
