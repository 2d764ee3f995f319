package egoist.sim.engine;

import egoist.protocol.PeerConfig;
import egoist.sim.harness.FaultDelays;
import egoist.sim.harness.RunConditions;
import egoist.sim.harness.Underlay;
import egoist.sim.messages.MessagePlan;
import egoist.sim.network.LinkCosts;
import egoist.sim.network.NetworkInstance;
import egoist.sim.random.SeedStreams;
import org.jspecify.annotations.Nullable;

/**
 * The complete input of a {@link Simulator}: the number and configuration of the peers, the physical network, the
 * random seeds, the churn and faults, and the messages that peers publish. Two simulations with equal inputs run
 * identically, event by event.
 *
 * @param truth the true cost of each possible link; the measuring code can read it, but the peers cannot
 * @param oddConfig the configuration of the peers with an odd id: {@code config}, or a copy with another number of
 *     links
 * @param messages the messages that peers publish; null if there are none
 */
public record Setting(
        PeerConfig config,
        int peers,
        Underlay underlay,
        LinkCosts truth,
        SeedStreams seeds,
        SimulatorOptions options,
        PeerConfig oddConfig,
        @Nullable MessagePlan messages) {
    /** Creates a setting without messages. */
    Setting(
            PeerConfig config,
            int peers,
            Underlay underlay,
            LinkCosts truth,
            SeedStreams seeds,
            SimulatorOptions options,
            PeerConfig oddConfig) {
        this(config, peers, underlay, truth, seeds, options, oddConfig, null);
    }

    /** Creates a setting in which all peers have the same configuration. */
    public Setting(
            PeerConfig config,
            int peers,
            Underlay underlay,
            LinkCosts truth,
            SeedStreams seeds,
            SimulatorOptions options) {
        this(config, peers, underlay, truth, seeds, options, config);
    }

    /** Returns the conditions of this run, for a driver other than the simulator. */
    public RunConditions conditions() {
        return new SettingConditions(this);
    }

    /** Returns a copy of this setting in which each peer with an odd id opens {@code degree} links. */
    public Setting withOddDegree(int degree) {
        return degree == config.degree()
                ? this
                : new Setting(config, peers, underlay, truth, seeds, options, config.withDegree(degree), messages);
    }

    /** Returns a copy of this setting in which peers publish messages, or none if the plan is null. */
    public Setting withMessages(@Nullable MessagePlan plan) {
        return new Setting(config, peers, underlay, truth, seeds, options, oddConfig, plan);
    }

    /**
     * Creates the setting for a simulation in {@code network}, the network generated from one seed. The true link costs
     * are those of the metric that the peers use.
     */
    public static Setting of(PeerConfig config, NetworkInstance network, SeedStreams seeds, SimulatorOptions options) {
        return new Setting(
                config,
                network.peers(),
                Underlay.of(network),
                FaultDelays.costs(config.metric(), network, options.faults()),
                seeds,
                options);
    }

    /** Returns whether the peers know only a sample of the members. */
    boolean partialViews() {
        return config.viewing().partial();
    }

    IdWidth idWidth() {
        return partialViews() ? IdWidth.WIDE : IdWidth.NARROW;
    }
}
