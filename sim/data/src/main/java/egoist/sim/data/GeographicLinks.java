package egoist.sim.data;

import egoist.sim.input.GreatCircle;
import egoist.sim.input.Node;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Estimates the delays of the links for which a topology file gives no delay. A link's delay is the time that light in
 * fibre needs for the great-circle distance between the link's two nodes.
 *
 * <p>Topology files often lack the location of some nodes, such as cable junctions. If a path between two located nodes
 * passes only through nodes without a location, this class adds a direct link between the two located nodes. The direct
 * link's delay is a lower bound for the delay of the real path. This avoids having to guess the missing locations.
 */
final class GeographicLinks {
    private final List<Node> nodes;
    private final List<BitSet> links;

    /**
     * Prepares to derive delays from the locations of the given nodes.
     *
     * @param links for each node, the nodes to which it has a link whose delay the file does not give
     */
    GeographicLinks(List<Node> nodes, List<BitSet> links) {
        this.nodes = nodes;
        this.links = links;
    }

    /** Returns the links of the nodes without a location, each in both directions. */
    GeographicLinks reversedAtJunctions() {
        List<BitSet> both = Stream.generate(BitSet::new).limit(nodes.size()).toList();
        for (int from = 0; from < nodes.size(); from++) {
            for (int to : links.get(from).stream().toArray()) {
                if (!nodes.get(from).located() || !nodes.get(to).located()) {
                    both.get(from).set(to);
                    both.get(to).set(from);
                }
            }
        }
        return new GeographicLinks(nodes, both);
    }

    void addTo(Topology topology) {
        for (int from = 0; from < nodes.size(); from++) {
            Node start = nodes.get(from);
            BitSet reached = start.located() ? reachedFrom(from) : new BitSet();
            for (int to = reached.nextSetBit(0); to >= 0; to = reached.nextSetBit(to + 1)) {
                Node end = nodes.get(to);
                if (end.located()) {
                    double kilometres = GreatCircle.kilometres(
                            start.latitude(), start.longitude(), end.latitude(), end.longitude());
                    topology.link(from, to, kilometres * GreatCircle.MICROS_PER_KM);
                }
            }
        }
    }

    /**
     * Returns the nodes that can be reached from {@code start} over links without a delay, passing only through nodes
     * whose location is unknown.
     */
    private BitSet reachedFrom(int start) {
        BitSet reached = new BitSet();
        BitSet pending = (BitSet) links.get(start).clone();
        for (int node = pending.nextSetBit(0); node >= 0; node = pending.nextSetBit(0)) {
            reached.set(node);
            pending.clear(node);
            if (!nodes.get(node).located()) {
                pending.or(links.get(node));
                pending.andNot(reached);
            }
        }
        return reached;
    }

    /** Returns the nodes whose location is unknown and that are an end of a link without a delay. */
    IntStream unlocated() {
        BitSet targets = new BitSet();
        links.forEach(targets::or);
        return IntStream.range(0, nodes.size())
                .filter(node -> !nodes.get(node).located()
                        && (targets.get(node) || !links.get(node).isEmpty()));
    }
}
