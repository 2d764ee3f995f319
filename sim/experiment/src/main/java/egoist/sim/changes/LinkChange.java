package egoist.sim.changes;

import egoist.sim.measure.OverlayCosts;
import egoist.sim.network.PeerResolver;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A link that a policy has added to the initial overlay, or removed from it. It becomes a row of {@code changes.csv}.
 *
 * @param link null for {@link Kind#START}
 * @param step the number of the change from 1, which the two links of a move share; 0 if the changes have no order
 * @param after the costs after that step; null if the changes have no order
 */
public record LinkChange(
        Kind kind, @Nullable Link link, int step, @Nullable OverlayCosts after) {

    /** What happened. */
    public enum Kind {
        /** Nothing yet: the row gives the costs before the first change. */
        START,
        REMOVE,
        ADD;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param cost in thousandths of the metric's unit, from the peer to the neighbour */
    public record Link(int peer, int neighbour, String peerName, String neighbourName, boolean bothWays, int cost) {

        static Link of(int peer, int neighbour, PeerResolver network, boolean bothWays, int cost) {
            return new Link(peer, neighbour, name(peer, network), name(neighbour, network), bothWays, cost);
        }

        /** Returns what the user's files call a peer. A generated city, or a node with several peers, would be ambiguous. */
        private static String name(int peer, PeerResolver network) {
            String machine =
                    network.machines().map(all -> all.place(peer).name()).orElse("");
            if (!machine.isEmpty()) {
                return machine;
            }
            String node = network.place(peer).name();
            return !network.nodes().measured() || !network.isOneToOne()
                    ? Integer.toString(peer)
                    : node.isEmpty() ? Integer.toString(network.row(peer)) : node;
        }
    }
}
