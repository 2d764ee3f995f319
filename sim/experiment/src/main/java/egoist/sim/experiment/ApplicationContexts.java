package egoist.sim.experiment;

import egoist.protocol.overlay.Overlay;
import egoist.sim.application.ApplicationContext;
import egoist.sim.network.NetworkInstance;
import egoist.sim.network.PeerWeights;
import egoist.sim.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/**
 * Builds the input ({@link ApplicationContext}) for the models that send traffic over a simulated overlay, such as a
 * broadcast or a file transfer. It combines the overlay's links with the facts about the simulated network: the delays
 * and bandwidths, each peer's location, group and weight, and which peers refuse to relay.
 */
final class ApplicationContexts {
    private ApplicationContexts() {}

    static ApplicationContext of(
            Scenario scenario,
            NetworkCache.Shared shared,
            Overlay links,
            int @Nullable [] @Nullable [] weights,
            long atMicros,
            int[] members) {
        NetworkInstance network = shared.network;
        long seed = shared.seeds.seed("applications", 0);
        return new ApplicationContext(
                        links,
                        network.delays(),
                        network.bandwidths(),
                        weights,
                        atMicros,
                        members,
                        seed,
                        network::place,
                        null)
                .withStakes(PeerWeights.byPeer(scenario.preference()))
                .grouped(shared.groups)
                .withSilent(shared.groups
                        .claims(scenario.misbehaviour(), links.peers(), shared.seeds)
                        .silent());
    }
}
