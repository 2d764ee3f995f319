/**
 * Wiring rules of other overlays, each from its own publication, for comparison with EGOIST's. Start at
 * {@link egoist.protocol.policy.rival.Perigee}. They share {@link egoist.protocol.policy.rival.Neighbours}, which builds a
 * wiring, and {@link egoist.protocol.policy.rival.Deliveries}, which computes the delivery times of each neighbour.
 *
 * <p>Most of these overlays use each link both ways, so it counts as two directed links. With a degree of k, a peer opens k / 2
 * links and gets k / 2 from others on average. Rules that score neighbours by their deliveries use the times at which floods
 * would arrive: at the true link costs in a simulation, and at the announced ones in a real node.
 */
@NullMarked
package egoist.protocol.policy.rival;

import org.jspecify.annotations.NullMarked;
