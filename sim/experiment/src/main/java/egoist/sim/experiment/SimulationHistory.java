package egoist.sim.experiment;

import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.data.format.PeerFile;
import egoist.sim.history.History;
import egoist.sim.history.StoredHistory;
import egoist.sim.network.PeerWeights;
import egoist.sim.network.Place;
import egoist.sim.policy.PeerKeys;
import egoist.sim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Opens the event log of a finished simulation as a {@link History}, from which a user's program computes its own
 * measurements. The stored log has only events, such as joins and changes of links. This class adds what the scenario
 * and the simulated network define: each peer's location and group, the link costs, and the length of the warm-up and
 * of the simulation.
 */
final class SimulationHistory {
    private SimulationHistory() {}

    /** @param scenario has the policies that are prepared for the simulation */
    static StoredHistory open(Scenario scenario, Simulation simulation, NetworkCache.Shared shared, Path folder)
            throws IOException {
        WiringPolicy policy = scenario.policies().get(simulation.policy()).made();
        long[] keys = PeerKeys.read(folder).orElseGet(() -> PeerKeys.draw(simulation.peers(), shared.seeds));
        double[] weights = PeerWeights.byPeer(scenario.preference());
        double total = Arrays.stream(weights).sum();
        PeerFile table = scenario.peerTable();
        List<History.Peer> peers = new ArrayList<>();
        for (int peer = 0; peer < simulation.peers(); peer++) {
            Place place = shared.network.place(peer);
            peers.add(new History.Peer(
                    peer,
                    scenario.groups().isEmpty() ? "" : shared.groups.name(peer),
                    place.name(),
                    place.longitudeDegrees(),
                    place.latitudeDegrees(),
                    keys[peer],
                    policy.degree(simulation.degree(), simulation.peers(), peer),
                    PolicyHooks.forPeer(policy, peer).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS,
                    weights.length == 0 ? 1.0 / simulation.peers() : weights[peer] / total,
                    table == null ? Map.of() : table.columns(peer)));
        }
        return new StoredHistory(
                folder,
                peers,
                timing(scenario),
                () -> SimulationSettings.costs(
                        scenario, scenario.metric(simulation.metric()).made(), shared),
                shared.seeds.seed("measure", 0),
                scenario.pulls());
    }

    static StoredHistory.Timing timing(Scenario scenario) {
        Scenario.Timing timing = scenario.timing();
        long epoch = scenario.game().epochMicros();
        return scenario.simulated()
                ? new StoredHistory.Timing(timing.warmupMicros(), timing.durationMicros(), timing.sampleMicros(), false)
                : new StoredHistory.Timing(
                        scenario.game().warmupEpochs() * epoch, scenario.game().epochs() * epoch, epoch, true);
    }
}
