package egoist.protocol.policy;

import java.util.Arrays;

/**
 * The paths to beat as a forest, for {@link ForestWalk}. Peers have places in preorder, so each subtree is a range of places, and its
 * links are a range too. The detour of a link is how much longer the path to beat gets by it than the one to beat at its far end. A
 * link of the forest has none.
 */
final class PathForest {
    int[] placeOf = {};
    /** For each place the length to beat in the upper half, and the peer in the lower. */
    long[] paths = {};
    /** For each place the first one behind its subtree. */
    int[] end = {};
    /** For each place, and one more, where its links begin. */
    int[] firstLink = {};
    /** Links outside the forest: the detour in the upper half, the place of the far end in the lower. */
    long[] links = {};

    /** By peer. The parent of all roots is one beyond the last peer. */
    private int[] parent = {};

    private int[] children = {};
    private int[] size = {};
    /** The peers, each behind its children. */
    private int[] upwards = {};

    /**
     * Reads an additive graph, without the links that no walk can follow.
     *
     * @param bar length to beat at each peer
     * @param least for each peer a length that no walk beats
     */
    void read(ResidualGraph graph, int[] bar, int[] least) {
        int room = graph.peers + 2;
        if (placeOf.length < room) {
            placeOf = new int[room];
            paths = new long[room];
            end = new int[room];
            firstLink = new int[room];
            parent = new int[room];
            children = new int[room];
            size = new int[room];
            upwards = new int[room];
        }
        if (links.length < graph.peers * graph.stride) {
            links = new long[graph.peers * graph.stride];
        }
        findParents(graph, bar);
        measure(graph.peers);
        place(graph.peers, bar);
        listLinks(graph, least);
    }

    /** Links without a cost stay outside the forest, because they may form a cycle. */
    private void findParents(ResidualGraph graph, int[] bar) {
        int[] targets = graph.targets;
        int[] costs = graph.costs;
        int[] parents = parent;
        int spare = graph.peers;
        Arrays.fill(parents, 0, graph.peers, graph.peers);
        for (int peer = 0; peer < graph.peers; peer++) {
            int here = bar[peer];
            int link = peer * graph.stride;
            for (int stop = peer == graph.self ? link : link + graph.degrees[peer]; link < stop; link++) {
                int target = targets[link];
                int inForest = ((here + costs[link] - bar[target] - 1) & -costs[link]) >> 31;
                parents[spare + ((target - spare) & inForest)] = peer;
            }
        }
    }

    /** Finds the sizes of subtrees, from the leaves up. */
    private void measure(int peers) {
        Arrays.fill(children, 0, peers + 1, 0);
        Arrays.fill(size, 0, peers + 1, 1);
        for (int peer = 0; peer < peers; peer++) {
            children[parent[peer]]++;
        }
        int tail = 0;
        for (int peer = 0; peer < peers; peer++) {
            upwards[tail] = peer;
            tail += (children[peer] - 1) >>> 31;
        }
        for (int head = 0; head < peers; head++) {
            int above = parent[upwards[head]];
            size[above] += size[upwards[head]];
            upwards[tail] = above;
            tail += (--children[above] - 1) >>> 31;
        }
    }

    private void place(int peers, int[] bar) {
        int[] nextFree = children;
        for (int i = peers - 1; i >= 0; i--) {
            int peer = upwards[i];
            int place = nextFree[parent[peer]];
            nextFree[parent[peer]] = place + size[peer];
            nextFree[peer] = place + 1;
            placeOf[peer] = place;
            paths[place] = ((long) bar[peer] << 32) | peer;
            end[place] = place + size[peer];
        }
    }

    private void listLinks(ResidualGraph graph, int[] least) {
        int[] targets = graph.targets;
        int[] costs = graph.costs;
        long[] kept = links;
        int count = 0;
        for (int place = 0; place < graph.peers; place++) {
            int peer = (int) paths[place];
            int here = (int) (paths[place] >> 32);
            int mostLead = Math.max(0, here - least[peer]);
            int last = end[place] - 1;
            int link = peer * graph.stride;
            for (int stop = peer == graph.self ? link : link + graph.degrees[peer]; link < stop; link++) {
                int there = placeOf[targets[link]];
                int detour = here + costs[link] - (int) (paths[there] >> 32);
                int leavesSubtree = (there - place) | (last - there);
                kept[count] = ((long) detour << 32) | there;
                count += ((detour - mostLead) & leavesSubtree) >>> 31;
            }
            firstLink[place + 1] = count;
        }
    }
}
