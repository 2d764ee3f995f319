package egoist.sim.engine;

import egoist.protocol.PeerConfig;
import egoist.protocol.annotation.Internal;
import egoist.sim.network.LinkCosts;
import egoist.sim.network.TrueCosts;
import egoist.sim.network.World;
import egoist.sim.random.SeedStreams;

/**
 * The inputs of a simulation. They determine the whole run.
 *
 * @param truth the true cost of each possible link; visible to observers but never to peers
 * @param oddConfig for peers with an odd id: {@code config}, or the same with another degree
 * @hidden
 */
@Internal
public record Setting(
        PeerConfig config,
        int peers,
        Underlay underlay,
        LinkCosts truth,
        SeedStreams seeds,
        SimulatorOptions options,
        PeerConfig oddConfig) {
    /** All peers have the same configuration. */
    public Setting(
            PeerConfig config,
            int peers,
            Underlay underlay,
            LinkCosts truth,
            SeedStreams seeds,
            SimulatorOptions options) {
        this(config, peers, underlay, truth, seeds, options, config);
    }

    /** The same where peers with an odd id open that many links. */
    public Setting withOddDegree(int degree) {
        return degree == config.degree()
                ? this
                : new Setting(config, peers, underlay, truth, seeds, options, config.withDegree(degree));
    }

    /** Creates the setting for one replication's world, with true link costs in the peers' metric. */
    public static Setting of(PeerConfig config, World world, SeedStreams seeds, SimulatorOptions options) {
        return new Setting(
                config, world.peers(), Underlay.of(world), TrueCosts.of(config.metric(), world), seeds, options);
    }
}
