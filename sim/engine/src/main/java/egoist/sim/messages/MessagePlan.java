package egoist.sim.messages;

import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.MemberProfile;
import egoist.protocol.forwarding.dissemination.Profiles;
import egoist.protocol.overlay.RandomSample;
import egoist.sim.group.Claims;
import egoist.sim.group.Membership;
import egoist.sim.network.NetworkInstance;
import egoist.sim.network.transfer.SendingSettings;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the publish/subscribe traffic of one simulation from the scenario's settings. It determines which peers
 * subscribe to the messages, and which peers forward the messages of others. It also creates the schedule of
 * publications, and the log that measures deliveries.
 *
 * @param weights the weight of each peer as a source and a receiver; all are 1 if the array is empty
 * @param relays whether the policy lets peers forward the messages of others
 * @param seeds the random streams of the simulation's seed
 * @param rows receives the raw data; null if none are wanted
 */
public record MessagePlan(
        MessageLoad load,
        NetworkInstance network,
        Membership groups,
        double[] weights,
        boolean relays,
        SeedStreams seeds,
        long warmupMicros,
        long durationMicros,
        @Nullable DeliveryRows rows) {
    public MessagePlan {
        if (weights.length == 0) {
            weights = new double[network.peers()];
            Arrays.fill(weights, 1);
        }
    }

    /** Returns the plan of each published class, by name. The random choices of one do not depend on the others. */
    public Map<String, MessagePlan> classes() {
        Map<String, MessagePlan> plans = new LinkedHashMap<>();
        load.published().forEach((name, own) -> {
            SeedStreams streams = name.isEmpty() ? seeds : new SeedStreams(seeds.seed("message-class-" + name, 0));
            DeliveryRows named = rows == null ? null : rows.ofClass(name);
            plans.put(
                    name,
                    new MessagePlan(
                            own, network, groups, weights, relays, streams, warmupMicros, durationMicros, named));
        });
        return plans;
    }

    /** Returns a new schedule, at its first message. */
    public MessageSchedule schedule() {
        return new MessageSchedule(load, weights, groups, seeds, durationMicros);
    }

    /** Returns a new, empty log. */
    public DeliveryLog log() {
        return new DeliveryLog(
                load, weights, sending().uplinkMbps(), subscribers()::get, groups, warmupMicros, durationMicros, rows);
    }

    /** Returns the peers that send only their own messages, because they misbehave or the policy has no relays. */
    public BitSet silent(Claims claims) {
        BitSet silent = claims.silent();
        silent.set(0, relays ? 0 : network.peers());
        return silent;
    }

    /** Returns the uplink and downlink of each peer. */
    public SendingSettings sending() {
        return load.sending().settings(network.peers(), network::place, groups::uplinkMbps, groups::downlinkMbps);
    }

    /**
     * Returns the peers that want the messages. Any share above 0 selects at least one peer, and a larger share
     * includes the peers of a smaller one.
     */
    private BitSet subscribers() {
        int[] candidates = load.subscriberGroup().isEmpty()
                ? IntStream.range(0, weights.length).toArray()
                : groups.peers(load.subscriberGroup()).stream().toArray();
        RandomSample.draw(candidates, 0, candidates.length, candidates.length, seeds.random("message-subscribers"));
        long count = Math.max(load.subscribers() > 0 ? 1 : 0, Math.round(load.subscribers() * candidates.length));
        BitSet subscribers = new BitSet();
        Arrays.stream(candidates).limit(count).forEach(subscribers::set);
        return subscribers;
    }

    /**
     * Returns what each peer announces. A real node states this in its signed member record, which other members
     * receive before they use a link to it.
     */
    public Profiles profiles() {
        double[] uplinks = sending().uplinkMbps();
        BitSet subscribers = subscribers();
        List<MemberProfile> profiles = new ArrayList<>();
        for (int peer = 0; peer < uplinks.length; peer++) {
            Interest interest = subscribers.get(peer) ? Interest.ALL : Interest.NONE;
            boolean willing = isWilling(peer);
            profiles.add(MemberProfile.of(announcedMbps(peer, uplinks), willing, interest.under(load.rule(), willing)));
        }
        return new Profiles(profiles);
    }

    /** Returns the peers that announce an interest in the messages, for themselves or to relay them. */
    public BitSet audience() {
        Profiles profiles = profiles();
        BitSet audience = new BitSet();
        IntStream.range(0, weights.length)
                .filter(peer -> !profiles.of(peer).interest().equals(Interest.NONE))
                .forEach(audience::set);
        return audience;
    }

    /** Returns whether a peer announces that it forwards the messages of others. */
    public boolean isWilling(int peer) {
        return relays && groups.group(peer).relaysMessages();
    }

    /** Returns the uplink rate that a peer announces, given the true rates. */
    public double announcedMbps(int peer, double[] uplinks) {
        double announced = groups.group(peer).announcedUplinkMbps();
        return Double.isNaN(announced) ? uplinks[peer] : announced;
    }
}
