package egoist.sim.messages.internal;

import egoist.sim.group.internal.Membership;
import egoist.sim.network.World;
import egoist.sim.network.internal.SendingSettings;
import egoist.sim.random.SeedStreams;

/**
 * The messages of one run: a scenario's load, applied to the peers of one network.
 *
 * @param seeds the streams of the run's replication
 */
public record MessagePlan(
        MessageLoad load, World world, Membership groups, SeedStreams seeds, long warmupMicros, long durationMicros) {

    /** Returns a new schedule, at its first message. */
    public MessageSchedule schedule() {
        return new MessageSchedule(load, world.peers(), groups, seeds, durationMicros);
    }

    /** Returns a new, empty log. */
    public DeliveryLog log() {
        return new DeliveryLog(world.peers(), groups, warmupMicros, load.deadlineMicros());
    }

    /** Returns the uplink and downlink of each peer. */
    public SendingSettings sending() {
        return load.sending().settings(world.peers(), world::place, groups::uplinkMbps, groups::downlinkMbps);
    }
}
