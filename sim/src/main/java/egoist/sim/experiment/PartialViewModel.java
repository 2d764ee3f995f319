package egoist.sim.experiment;

import egoist.protocol.policy.internal.ForwardingPolicy;
import egoist.protocol.policy.internal.LandmarkRule;
import egoist.sim.scenario.Scenario;

/** Estimates the time and memory of a simulation with partial views. Both are nearly linear in the number of peers. */
final class PartialViewModel {
    /** The measured CPU time for one virtual second of one peer with four links, among 10,000 peers. */
    private static final double PEER_SECONDS = 1.5e-6;

    private static final double LANDMARK_PEER_SECONDS = 4e-6;
    private static final double MEASURED_PEERS = 10_000;
    private static final double MEASURED_LINKS = 4;

    /** The work of a peer is constant, but less of a larger overlay fits into the processor's caches. */
    private static final double CACHE_POWER = 0.2;

    /** The time in which a search for shortest paths passes one link. */
    private static final double SEARCH_LINK_SECONDS = 25e-9;

    private static final double BYTES_PER_PEER = 2_000;
    private static final double BYTES_PER_LINK = 100;
    private static final double BYTES_PER_VIEW_ENTRY = 16;

    /** Its own vectors, those of the candidates during a decision, and those in flight. */
    private static final double BYTES_PER_LANDMARK = 80;

    private static final double BYTES_PER_SAMPLE = 8;

    private final Scenario scenario;
    private final double peers;
    private final int links;
    private final int landmarks;

    PartialViewModel(Grid grid, Cell cell) {
        this.scenario = grid.scenario(cell);
        this.peers = cell.peers();
        this.links = cell.degree();
        // One peer with landmarks makes no others keep vectors, so groups are left out.
        this.landmarks =
                ForwardingPolicy.unwrap(scenario.policies().get(cell.policy()).made()) instanceof LandmarkRule rule
                        ? rule.landmarks()
                        : 0;
    }

    private double samples() {
        return (double) scenario.timing().durationMicros() / scenario.timing().sampleMicros();
    }

    /** Returns the time on one core. */
    double seconds() {
        double epochs = scenario.speedUp().factor() * scenario.timing().durationMicros() / 1e6;
        double perPeer = (landmarks > 0 ? LANDMARK_PEER_SECONDS : PEER_SECONDS) * links / MEASURED_LINKS;
        double sources = scenario.sampled((int) peers) ? scenario.game().sources() : peers;
        return peers
                * (epochs * perPeer * StrictMath.pow(Math.max(1, peers / MEASURED_PEERS), CACHE_POWER)
                        + samples() * sources * links * SEARCH_LINK_SECONDS);
    }

    /** Returns the peak live heap. */
    long bytes() {
        return (long) (peers
                * (BYTES_PER_PEER
                        + BYTES_PER_LINK * links
                        + BYTES_PER_VIEW_ENTRY * scenario.protocol().integer("view-size")
                        + BYTES_PER_LANDMARK * landmarks
                        + BYTES_PER_SAMPLE * samples()));
    }
}
