package egoist.node.view;

/**
 * One overlay link between this node and a neighbour, as shown to the operator. The link is outgoing if this node chose
 * it, and incoming if the neighbour did.
 *
 * @param peer the global id of the other end
 * @param out true for a link that this node chose, false for another node's link to this one
 * @param donated whether the link serves to keep the overlay connected instead of being chosen selfishly
 * @param cost the smoothed cost of an outgoing link, in the unit of the metric; -1 if unknown and for incoming links
 */
public record Link(String peer, boolean out, boolean donated, long cost) {}
