package egoist.protocol.policy.bounded;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.landmark.LinkTable;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Peers at random points of a square, joined by a random tree and further random links that are used both ways. */
final class Field {
    final int peers;
    final int degree;
    final Wiring[] wirings;
    private final int[][] points;

    /** @param side the side of the square; in a small one, many links cost the same or nothing */
    Field(int peers, int degree, int side, long seed) {
        SplitMix64 random = new SplitMix64(seed);
        this.peers = peers;
        this.degree = degree;
        this.points = new int[peers][];
        this.wirings = new Wiring[peers];
        for (int peer = 0; peer < peers; peer++) {
            points[peer] = new int[] {random.nextInt(side), random.nextInt(side)};
            wirings[peer] = peer == 0 ? Wiring.EMPTY : Wiring.of(random.nextInt(peer));
        }
        for (int peer = 0; peer < peers; peer++) {
            for (int tries = wirings[peer].size(); tries < degree; tries++) {
                int other = random.nextInt(peers);
                if (other != peer && !wirings[peer].contains(other) && !wirings[other].contains(peer)) {
                    wirings[peer] = wirings[peer].with(other);
                }
            }
        }
    }

    int cost(int a, int b) {
        return a == b
                ? PathAlgebra.NO_LINK
                : Math.abs(points[a][0] - points[b][0]) + Math.abs(points[a][1] - points[b][1]);
    }

    int[] members() {
        return IntStream.range(0, peers).toArray();
    }

    Overlay overlay() {
        Overlay overlay = new Overlay(peers, 4);
        for (int peer = 0; peer < peers; peer++) {
            for (int other : wirings[peer].toArray()) {
                overlay.add(peer, other, cost(peer, other));
                overlay.add(other, peer, cost(peer, other));
            }
        }
        return overlay;
    }

    LinkTable table() {
        LinkTable table = new LinkTable(peers, 3);
        for (int peer = 0; peer < peers; peer++) {
            for (int other : wirings[peer].toArray()) {
                table.append(peer, other, cost(peer, other), LinkTable.OPENED);
                table.append(other, peer, cost(peer, other), LinkTable.ACCEPTED);
            }
        }
        return table;
    }

    WiringProblem problem(int self, long seed, Memory memory) {
        int[] costs = Arrays.stream(members()).map(other -> cost(self, other)).toArray();
        return new WiringProblem(
                new Chooser(self, degree, PathAlgebra.ADDITIVE),
                Surroundings.of(overlay(), costs, members()),
                wirings[self],
                seed,
                memory);
    }

    /** Returns a search context in which every peer has room. */
    SearchContext context(LinkTable table, LandmarkVectors vectors) {
        return new TableSearchContext(table, vectors) {
            @Override
            public int randomPeer(int bits) {
                return below(peers, bits);
            }

            @Override
            public int ping(int self, int other) {
                return cost(self, other);
            }

            @Override
            public boolean hasRoom(int peer) {
                return true;
            }
        };
    }
}
