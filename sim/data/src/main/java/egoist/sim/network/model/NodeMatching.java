package egoist.sim.network.model;

import egoist.sim.input.Node;
import java.util.List;

/**
 * Says how the rows of an additional data file are matched to the nodes of a simulated network that is built from
 * measured delays. Such a file holds either the delays between the same nodes at a later time, or the load of each
 * node. It need not list the nodes in the same order as the first file of delays.
 */
public enum NodeMatching {
    /** Rows are matched by their names if both files have names, and otherwise by position. */
    BY_NAME,
    /** Names are ignored. Only the parts of runs up to version 0.16 are read in this way, to merge them. */
    BY_POSITION;

    /** Returns the names by which the rows of a file are matched; empty if only their positions count. */
    List<String> names(List<Node> nodes) {
        List<String> names = nodes.stream().map(Node::name).toList();
        return this == BY_POSITION || names.stream().allMatch(String::isEmpty) ? List.of() : names;
    }
}
