package egoist.sim.experiment.estimate;

import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.group.Group;
import egoist.sim.group.GroupShare;
import egoist.sim.scenario.Scenario;

/**
 * Roughly predicts the CPU time and the heap memory of a simulation in which each peer knows only a sample of the other
 * peers ({@code protocol.view: partial}). Both grow almost linearly with the number of peers. {@link TimeEstimate} and
 * {@link MemoryEstimate} use this prediction before the simulation starts.
 */
final class PartialViewModel {
    /** The CPU time for one virtual second of one link of a peer. */
    private static final double LINK_SECONDS = 0.25e-6;

    private static final double LANDMARK_SECONDS = 0.05e-6;

    /** The time in which a search for shortest paths passes one link. */
    private static final double SEARCH_LINK_SECONDS = 25e-9;

    private static final double BYTES_PER_PEER = 1_500;
    private static final double BYTES_PER_LINK = 100;
    private static final double BYTES_PER_VIEW_ENTRY = 12;

    /** Its own vectors, those of the candidates during a decision, and those in flight. */
    private static final double BYTES_PER_LANDMARK = 30;

    private static final double BYTES_PER_SAMPLE = 8;

    private final Scenario scenario;
    private final int peers;

    /** Means over the peers of all groups. */
    private double links;

    private double landmarks;

    PartialViewModel(Grid grid, Simulation simulation) {
        this.scenario = grid.scenario(simulation);
        this.peers = simulation.peers();
        Scenario.Chosen<WiringPolicy> policy = scenario.policies().get(simulation.policy());
        Group.Policy common = new Group.Policy(policy.selection(), policy.made());
        for (GroupShare group : GroupShare.of(scenario.groups(), common, peers, simulation.degree())) {
            links += group.share() * group.degree();
            if (PolicyDecorator.unwrap(group.policy().made()) instanceof LandmarkRule rule) {
                landmarks += group.share() * rule.landmarks();
            }
        }
    }

    private double samples() {
        return (double) scenario.timing().durationMicros() / scenario.timing().sampleMicros();
    }

    /** Returns the time on one core. */
    double seconds() {
        double unshortened = scenario.speedUp().factor() * scenario.timing().durationMicros() / 1e6;
        double events = unshortened * (LINK_SECONDS * links + LANDMARK_SECONDS * landmarks);
        double sources =
                scenario.sampled(peers) ? Math.min(peers, scenario.game().sources()) : peers;
        return peers * (events + samples() * sources * links * SEARCH_LINK_SECONDS);
    }

    /** Returns the peak live heap. */
    long bytes() {
        double each = BYTES_PER_PEER
                + BYTES_PER_LINK * links
                + BYTES_PER_VIEW_ENTRY * scenario.protocol().integer("view-size")
                + BYTES_PER_LANDMARK * landmarks
                + BYTES_PER_SAMPLE * samples();
        return (long) (peers * each);
    }
}
