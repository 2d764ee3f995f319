package egoist.protocol.forwarding.internal;

import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.Topology;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;

/** Runs a rule on an overlay that does not change and that all peers know. Not thread-safe. */
public final class FixedOverlay {
    private final ForwardingRule rule;
    private final Topology topology;
    private final boolean[][] mesh;

    /**
     * @param links the links that carry traffic, with their delays in microseconds
     * @param seed determines the mesh
     */
    public FixedOverlay(ForwardingRule rule, Overlay links, long seed) {
        this.rule = rule;
        this.topology = Topology.of(links);
        this.mesh = new boolean[links.peers()][];
        Arrays.setAll(mesh, peer -> selected(peer, seed));
        for (int peer = 0; rule.meshDegree() > 0 && peer < mesh.length; peer++) {
            for (int i = 0; i < mesh[peer].length; i++) {
                if (mesh[peer][i]) {
                    graft(topology.neighbours(peer)[i], peer);
                }
            }
        }
    }

    private boolean[] selected(int peer, long seed) {
        int[] ids = topology.neighbours(peer);
        long[] keys = Arrays.stream(ids).mapToLong(id -> seed + id).toArray();
        return new PartnerSet(seed + peer, ids, keys, topology.costs(peer), ids.length).selected(rule.meshDegree());
    }

    private void graft(int peer, int partner) {
        int[] ids = topology.neighbours(peer);
        for (int i = 0; i < ids.length; i++) {
            mesh[peer][i] |= ids[i] == partner;
        }
    }

    /**
     * Returns what a peer does with a message.
     *
     * @param sender the peer from which the message arrived, or {@link ForwardingProblem#NO_SENDER}
     * @param messageSeed a number that differs for each message
     */
    public Forwarding forward(int self, int source, int sender, int bytes, long messageSeed) {
        return rule.forward(new ForwardingProblem(
                self,
                source,
                sender,
                bytes,
                topology.neighbours(self),
                topology.costs(self),
                mesh[self],
                SplitMix64.mix(SplitMix64.mix(messageSeed) + self),
                rule.needsOverlay() ? topology : null));
    }
}
