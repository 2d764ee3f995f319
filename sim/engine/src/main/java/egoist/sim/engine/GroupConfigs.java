package egoist.sim.engine;

import egoist.protocol.PeerConfig;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.InLinkLimit;
import egoist.protocol.policy.runtime.SoftLimit;
import egoist.sim.group.MixedPolicy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Provides the configuration ({@link PeerConfig}) of each simulated peer when a scenario divides the peers into groups
 * that use different neighbour selection policies or open different numbers of links. Peers with the same group and the
 * same number of links share one configuration object.
 *
 * <p>The configurations can be rebuilt from the simulation's inputs ({@link Setting}), so a checkpoint stores only
 * references to them.
 */
final class GroupConfigs {
    private record Kind(int group, int degree) {}

    private final Map<Kind, PeerConfig> distinct = new LinkedHashMap<>();
    private final List<PeerConfig.Partnership> ownPartnerships = new ArrayList<>();
    /** The configuration of each peer; empty if all peers run the same policy. */
    private final PeerConfig[] byPeer;

    GroupConfigs(Setting setting) {
        PeerConfig common = setting.config();
        if (!(common.policy() instanceof MixedPolicy mixed)) {
            byPeer = new PeerConfig[0];
            return;
        }
        byPeer = new PeerConfig[setting.peers()];
        for (int id = 0; id < byPeer.length; id++) {
            int peer = id;
            byPeer[id] = distinct.computeIfAbsent(
                    new Kind(mixed.group(id), mixed.degree(common.degree(), byPeer.length, id)),
                    kind -> configure(common, mixed.inGroup(kind.group()), kind.degree(), mixed.forPeer(peer)));
        }
    }

    /** A peer with a firm limit refuses the links beyond it, because peers of other groups do not know that limit. */
    private PeerConfig configure(PeerConfig common, WiringPolicy inGroup, int degree, WiringPolicy own) {
        PeerConfig.Partnership usual = common.partnership();
        int limit = InLinkLimit.inGame(common.viewing().partial() ? own : SoftLimit.without(own), degree);
        if (limit >= usual.maxInLinks()) {
            return common.withPolicy(inGroup, degree);
        }
        PeerConfig.Partnership limited = new PeerConfig.Partnership(
                usual.keepAliveMicros(), usual.donatedMicros(), usual.misses(), Math.max(0, limit));
        ownPartnerships.add(limited);
        return common.withPolicy(inGroup, degree, limited);
    }

    /**
     * Returns the settings for maintaining links that differ from the common ones, in the same order for equal
     * settings.
     */
    List<PeerConfig.Partnership> ownPartnerships() {
        return List.copyOf(ownPartnerships);
    }

    /** Returns a peer's configuration, which is {@code common} if all peers run the same policy. */
    PeerConfig of(int id, PeerConfig common) {
        return byPeer.length == 0 ? common : byPeer[id];
    }

    /** Returns each configuration once, in the same order for equal settings. */
    List<PeerConfig> all() {
        return List.copyOf(distinct.values());
    }
}
