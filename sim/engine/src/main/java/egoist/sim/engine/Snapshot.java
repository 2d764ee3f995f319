package egoist.sim.engine;

import egoist.protocol.Environment;
import egoist.protocol.OverlayPeer;
import egoist.protocol.PeerConfig;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.dissemination.DisseminationEnvironment;
import egoist.protocol.fullview.Peer;
import egoist.protocol.metric.Metric;
import egoist.protocol.overlay.AnnouncementArray;
import egoist.protocol.overlay.AnnouncementStore;
import egoist.protocol.partialview.BarePeer;
import egoist.protocol.partialview.PartialPeer;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.random.SplitMix64;
import egoist.sim.checkpoint.GraphCodec;
import egoist.sim.checkpoint.GraphTypes;
import egoist.sim.group.Claims;
import egoist.sim.group.MixedPolicy;
import egoist.sim.messages.MessagePlan;
import egoist.sim.random.SeedStreams;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Writes and reads the checkpoint of a running simulation, so that an interrupted simulation can be resumed. A
 * checkpoint holds the state of the {@link Simulator} and the measurements taken so far. A restored simulation
 * continues exactly as the original would have.
 *
 * <p>Reading a checkpoint requires the same scenario, random seed and version of Egoist as writing it, because the
 * objects that can be rebuilt from the simulation's inputs ({@link Setting}) are not saved.
 *
 * @param <T> the type of the measurements; a final class that {@link GraphTypes} can traverse
 */
public final class Snapshot<T> {
    private final Class<T> seenType;
    private final Setting setting;

    /**
     * A restored simulation and its earlier observations.
     */
    public record Resumed<T>(Simulator simulator, T seen) {}

    /** The root of the saved object graph. */
    private record Moment(SimulatorState state, List<Object> seen) {}

    /**
     * @param setting the complete configuration of the simulation. To restore a snapshot, pass a configuration that
     *     equals the one with which it was saved.
     */
    public Snapshot(Setting setting, Class<T> seenType) {
        this.setting = setting;
        this.seenType = seenType;
    }

    /**
     * Writes the current state of a simulation without changing it.
     *
     * @throws IOException if writing fails, or the policy's memory cannot be saved
     */
    public void write(Simulator simulator, T seen, OutputStream out) throws IOException {
        try {
            codec(simulator.network(), simulator.groupConfigs())
                    .write(new Moment(simulator.state(), new ArrayList<>(List.of(seen))), out);
        } catch (IllegalStateException e) {
            throw new IOException(
                    e.getMessage()
                            + ". A policy's memory must be a record of primitives, strings and arrays, declared inside the policy",
                    e);
        }
    }

    /** Restores a simulation saved by {@link #write}. */
    public Resumed<T> read(InputStream in) throws IOException {
        List<Object> seen = new ArrayList<>();
        try {
            Simulator simulator = new Simulator(setting, (network, groups) -> {
                try {
                    Moment moment = codec(network, groups).read(Moment.class, in);
                    seen.addAll(moment.seen());
                    return moment.state();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            return new Resumed<>(simulator, seenType.cast(seen.get(0)));
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private GraphCodec codec(SimulatedNetwork network, GroupConfigs groups) {
        PeerConfig config = setting.config();
        List<Object> external = new ArrayList<>(List.of(
                network,
                setting.seeds(),
                setting.options().claims(),
                config,
                setting.oddConfig(),
                config.joining(),
                config.probing(),
                config.partnership(),
                config.announcing(),
                config.rewiring(),
                config.auditing(),
                config.coordinates(),
                config.metric(),
                Memory.NONE));
        external.addAll(groups.all());
        external.addAll(groups.ownPartnerships());
        MessagePlan messages = setting.messages();
        if (messages != null) {
            messages.load().published().values().forEach(load -> external.add(load.rule()));
        }
        return new GraphCodec(types(), external);
    }

    /**
     * Lists the classes that a saved simulation may contain. A policy's {@link Memory} class must be nested in the
     * policy.
     */
    GraphTypes types() {
        List<Class<?>> memories = new ArrayList<>();
        WiringPolicy policy = setting.config().policy();
        for (WiringPolicy part : MixedPolicy.parts(policy)) {
            for (Class<?> inner : PolicyDecorator.unwrap(part).getClass().getDeclaredClasses()) {
                if (Memory.class.isAssignableFrom(inner) && !memories.contains(inner)) {
                    memories.add(inner);
                }
            }
        }
        return new GraphTypes()
                .outside(SimulatedNetwork.class, SeedStreams.class, PeerConfig.class, Metric.class)
                .outside(PeerConfig.Joining.class, PeerConfig.Probing.class, PeerConfig.Partnership.class)
                .outside(
                        PeerConfig.Announcing.class, PeerConfig.Rewiring.class, PeerConfig.Auditing.class, Claims.class)
                .outside(ForwardingRule.class, PeerConfig.Coordinates.class, Observations.Access.class)
                .stand(Environment.class, List.of(SimEnvironment.class))
                .stand(OverlayPeer.class, List.of(Peer.class, PartialPeer.class, BarePeer.class))
                .stand(DisseminationEnvironment.class, List.of(DisseminatingPeer.class))
                .stand(RandomGenerator.class, List.of(SplitMix64.class))
                .stand(Memory.class, memories)
                .stand(Surroundings.class, List.of(Surroundings.Given.class))
                .stand(AnnouncementStore.class, List.of(AnnouncementArray.class, LinkStateTable.Row.class))
                .stand(Object.class, List.of(seenType))
                .from(Moment.class, Peer.class);
    }
}
