package egoist.sim.policy.file;

import egoist.protocol.overlay.Wiring;
import egoist.sim.data.format.LinkFile.Ends;
import egoist.sim.input.DataException;
import egoist.sim.policy.LinkOpeners;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Collects the overlay links that a user has listed in a file, as a set of neighbours for each simulated peer. It also
 * tracks which peers appear in no link, and which peers have a link that the file marks as carrying traffic in both
 * directions.
 */
final class PlacedLinks {
    private final List<Set<Integer>> targets;
    /** The peers at either end of any link. */
    private final BitSet known = new BitSet();

    private final BitSet twoWay = new BitSet();

    private final BitSet members;
    private final boolean partial;

    /** @param members the peers whose links are wanted */
    PlacedLinks(int peers, BitSet members) {
        this.members = members;
        this.partial = members.cardinality() < peers;
        this.targets =
                Stream.<Set<Integer>>generate(LinkedHashSet::new).limit(peers).toList();
    }

    /** Adds a link if a member owns it, and returns that member or -1. */
    int add(Ends link, LinkEnds ends) {
        int[] owners = ends.all(link.from(), link);
        if (partial && IntStream.of(owners).noneMatch(members::get)) {
            IntStream.of(ends.all(link.to(), link)).forEach(known::set);
            return -1;
        }
        int from = ends.one(link.from(), link);
        int to = ends.one(link.to(), link);
        if (from == to) {
            throw new DataException(link.place() + ": peer " + link.from() + " has a link to itself; delete that link");
        }
        known.set(from);
        known.set(to);
        targets.get(from).add(to);
        twoWay.set(from, twoWay.get(from) || link.bothWays());
        return from;
    }

    /** Gives each link, which must carry traffic both ways, to the end that {@link LinkOpeners} chooses. */
    void chooseOpeners() {
        LinkOpeners openers = new LinkOpeners(targets.size());
        IntStream.range(0, targets.size())
                .forEach(peer -> targets.get(peer).forEach(other -> openers.add(peer, other)));
        targets.forEach(Set::clear);
        openers.decide((peer, other) -> targets.get(peer).add(other));
    }

    /** Lets a member that accepts no links open those that lead to it. They must carry traffic both ways. */
    void avoidClosedPeers(BitSet accepting) {
        for (int peer : accepting.stream().toArray()) {
            for (int other : List.copyOf(targets.get(peer))) {
                if (!accepting.get(other) && members.get(other)) {
                    targets.get(peer).remove(other);
                    targets.get(other).add(peer);
                }
            }
        }
    }

    int size(int peer) {
        return targets.get(peer).size();
    }

    /** Returns a member that is at no end of any link, or -1. */
    int unlinked() {
        return members.stream().filter(peer -> !known.get(peer)).findFirst().orElse(-1);
    }

    /** Returns the peers that use no link in both directions although they could. */
    BitSet oneWay() {
        BitSet peers = new BitSet();
        IntStream.range(0, targets.size())
                .filter(peer -> !twoWay.get(peer)
                        && targets.get(peer).stream()
                                .anyMatch(other -> !targets.get(other).contains(peer)))
                .forEach(peers::set);
        return peers;
    }

    boolean hasTwoWay() {
        return !twoWay.isEmpty();
    }

    Wiring[] wirings() {
        return targets.stream()
                .map(own -> Wiring.of(
                        own.stream().mapToInt(Integer::intValue).sorted().toArray()))
                .toArray(Wiring[]::new);
    }
}
