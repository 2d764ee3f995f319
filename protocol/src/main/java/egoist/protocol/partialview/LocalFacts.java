package egoist.protocol.partialview;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.policy.LinkFacts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * Records how long each of a peer's links has been open, how long the peer has known each possible neighbour, and how
 * long those peers say that they have been running. Some neighbour selection policies read these times. Before such a
 * policy runs, this class copies the times and the peer's current links into a {@link LinkFacts} snapshot.
 */
final class LocalFacts {
    private static final int LINKED = NeighbourLinks.OPEN | NeighbourLinks.INCOMING;

    private final PartialPeerContext self;
    private final NeighbourLinks table;
    private final Linker linker;
    private final TreeMap<Integer, Long> linkedSince = new TreeMap<>();

    /** Since when each peer has been in every problem. */
    private final TreeMap<Integer, Long> knownSince = new TreeMap<>();

    /** When each peer started, on this peer's clock, according to its last reply. */
    private final TreeMap<Integer, Long> reportedStarts = new TreeMap<>();

    LocalFacts(PartialPeerContext self, NeighbourLinks table, Linker linker) {
        this.self = self;
        this.table = table;
        this.linker = linker;
    }

    /** Must be called after a link in either direction has opened. */
    void opened(int neighbour) {
        int row = table.find(neighbour);
        if (!table.has(row, NeighbourLinks.OPEN) || !table.has(row, NeighbourLinks.INCOMING)) {
            linkedSince.put(neighbour, self.now());
        }
        linkedSince.keySet().removeIf(peer -> !table.has(table.find(peer), LINKED));
    }

    /** Notes the uptime that a peer has just reported. */
    void reported(int peer, long uptimeMicros) {
        reportedStarts.put(peer, self.now() - uptimeMicros);
    }

    /** Notes the other members of a decision, which must be ascending, and forgets all other peers. */
    void know(int[] peers) {
        knownSince.keySet().removeIf(peer -> Arrays.binarySearch(peers, peer) < 0);
        reportedStarts.keySet().removeIf(peer -> Arrays.binarySearch(peers, peer) < 0);
        for (int peer : peers) {
            knownSince.putIfAbsent(peer, linkedSince.getOrDefault(peer, self.now()));
        }
    }

    /**
     * Returns a snapshot.
     *
     * @param peers the peer of each id; negative for an unused id
     * @param expected the peers that count as neighbours although their links are not open yet, ascending
     */
    LinkFacts of(int[] peers, int... expected) {
        List<LinkFacts.Partner> partners = new ArrayList<>();
        LinkFacts.Member[] members = new LinkFacts.Member[peers.length];
        for (int id = 0; id < peers.length; id++) {
            int row = table.find(peers[id]);
            long linked = table.has(row, LINKED) ? linkedSince.getOrDefault(peers[id], self.now()) : self.now();
            long started =
                    peers[id] < 0 ? 0 : self.now() - self.environment.facts().uptimeMicros(peers[id]);
            long key = peers[id] < 0 ? peers[id] : self.config.ring().place(peers[id]);
            members[id] = new LinkFacts.Member(
                    id, key, Math.max(started, knownSince.getOrDefault(peers[id], linked)), uptimeMicros(peers[id]));
            if (table.has(row, LINKED) || (peers[id] >= 0 && Arrays.binarySearch(expected, peers[id]) >= 0)) {
                partners.add(new LinkFacts.Partner(
                        id,
                        table.has(row, NeighbourLinks.INCOMING),
                        row < 0 ? PathAlgebra.NO_LINK : table.cost(row),
                        Math.max(started, linked)));
            }
        }
        return new LinkFacts(self.now(), linker.room(false), partners.toArray(LinkFacts.Partner[]::new), members);
    }

    private long uptimeMicros(int peer) {
        Long start = reportedStarts.get(peer);
        return peer == self.id ? self.uptimeMicros() : start == null ? LinkFacts.UNREPORTED : self.now() - start;
    }
}
