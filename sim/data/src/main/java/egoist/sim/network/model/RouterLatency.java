package egoist.sim.network.model;

import egoist.protocol.random.SplitMix64;
import egoist.sim.network.AccessLinks;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.Nodes;
import egoist.sim.network.Placement;
import egoist.sim.network.Proximity;
import egoist.sim.network.Shuffle;
import egoist.sim.network.model.MatrixPlacement.Series;
import egoist.sim.network.synthetic.PeerLimit;
import egoist.sim.network.synthetic.QuantileFunctions;
import egoist.sim.random.SeedStreams;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A latency model that generates a random topology of routers and attaches each simulated peer to one of them. Peers
 * share a router only if there are more peers than available routers. The delay between two peers is that of the
 * shortest path between their routers, plus the delay of each peer's access link. These delays satisfy the triangle
 * inequality.
 */
final class RouterLatency implements LatencyModel {
    /** Generates a random router network. */
    interface Generator {
        /** Generates the router network for one seed. */
        RouterGraph generate(SplitMix64 random);
    }

    private final String name;
    private final Generator generator;
    private final int[] hosts;
    private final long accessMicros;

    /**
     * Creates the model.
     *
     * @param hosts the routers on which peers may be placed
     */
    RouterLatency(String name, Generator generator, int[] hosts, long accessMicros) {
        this.name = name;
        this.generator = generator;
        this.hosts = hosts;
        this.accessMicros = accessMicros;
    }

    @Override
    public int maxPeers() {
        return PeerLimit.MAX_PEERS;
    }

    @Override
    public Placement place(int peers, SeedStreams seeds) {
        PeerLimit.requireRoom(peers);
        SplitMix64 random = seeds.random("latency");
        RouterGraph graph = generator.generate(random);
        // The delay matrix covers only the routers on which peers are placed: row r belongs to the r-th router that
        // was drawn.
        int[] routers = new Shuffle(hosts).draw(Math.min(peers, hosts.length), random);
        int[][] delays = new int[routers.length][routers.length];
        for (int a = 0; a < routers.length; a++) {
            int[] from = graph.delaysFrom(routers[a]);
            for (int b = 0; b < routers.length; b++) {
                delays[a][b] = from[routers[b]];
            }
        }
        int[] rows = new int[peers];
        for (int peer = 0; peer < peers; peer++) {
            rows[peer] = peer % routers.length;
        }
        int[] access = QuantileFunctions.accessMicros(accessMicros, QuantileFunctions.ACCESS_SPREAD, peers, random);
        return new OwnRows(
                new MatrixPlacement(Series.of(Matrix.of(Path.of(name), delays)), rows, access, Nodes.NONE, List.of()));
    }

    /**
     * A placement that gives a peer's id when asked for the peer's row in the measured data, because a generated
     * network has no such data.
     */
    private record OwnRows(MatrixPlacement placement) implements Placement, Proximity.Indexed, AccessLinks {
        @Override
        public Placement withAccess(int[] micros) {
            return new OwnRows((MatrixPlacement) placement.withAccess(micros));
        }

        @Override
        public boolean isComplete() {
            return placement.isComplete();
        }

        @Override
        public @Nullable Proximity proximity(int peers) {
            return placement.proximity(peers);
        }

        @Override
        public int peers() {
            return placement.peers();
        }

        @Override
        public int oneWayMicros(int from, int to, long atMicros) {
            return placement.oneWayMicros(from, to, atMicros);
        }

        @Override
        public void row(int from, long atMicros, int[] delays) {
            placement.row(from, atMicros, delays);
        }
    }
}
