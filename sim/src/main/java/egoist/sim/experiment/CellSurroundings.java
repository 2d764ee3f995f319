package egoist.sim.experiment;

import egoist.protocol.overlay.Overlay;
import egoist.sim.application.Surroundings;
import egoist.sim.network.World;
import egoist.sim.network.internal.PeerWeights;
import egoist.sim.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/** Describes an overlay in a cell's world, for applications and forwarding rules. */
final class CellSurroundings {
    private CellSurroundings() {}

    static Surroundings of(
            Scenario scenario,
            Worlds.Shared shared,
            Overlay links,
            int @Nullable [] @Nullable [] weights,
            long atMicros,
            int[] members) {
        World world = shared.world;
        long seed = shared.seeds.seed("applications", 0);
        return new Surroundings(
                        links, world.delays(), world.bandwidths(), weights, atMicros, members, seed, world::place, null)
                .withStakes(PeerWeights.byPeer(scenario.preference()))
                .grouped(shared.groups)
                .withSilent(shared.groups
                        .claims(scenario.misbehaviour(), links.peers(), shared.seeds)
                        .silent());
    }
}
