package egoist.sim.network;

import egoist.sim.input.Node;
import java.util.List;
import java.util.Set;

/**
 * Lists the hosts or cities on which a simulated network can place peers, including those that received no peer.
 *
 * @param places the location of each measured host, in the order of the data; for a generated network, the locations
 *     that it can use
 * @param sampled whether the nodes that have a peer depend on the seed, or a node may have several peers
 * @param measured whether the nodes come from measured data
 * @param declared the nodes as the data declare them: one for each place, and then those that the reader left out;
 *     empty if only the places are known
 * @param leftOut the rows on which no seed may place a peer
 */
public record Nodes(List<Place> places, boolean measured, boolean sampled, List<Node> declared, Set<Integer> leftOut) {
    /** The nodes of a generated network without places. */
    public static final Nodes NONE = new Nodes(List.of(), false, false);

    /** Creates nodes that have no ids, and of which none is left out. */
    public Nodes(List<Place> places, boolean measured, boolean sampled) {
        this(places, measured, sampled, List.of(), Set.of());
    }

    /** A placement that knows its nodes. */
    public interface Source {
        Nodes nodes();
    }
}
