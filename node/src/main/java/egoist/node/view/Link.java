package egoist.node.view;

/**
 * An outgoing or incoming link of this node.
 *
 * @param peer the global id of the other end
 * @param out true for a link that this node chose, false for another node's link to this one
 * @param donated whether the link serves to keep the overlay connected instead of being chosen selfishly
 * @param cost the smoothed cost of an outgoing link, in the unit of the metric; -1 if unknown and for incoming links
 */
public record Link(String peer, boolean out, boolean donated, long cost) {}
