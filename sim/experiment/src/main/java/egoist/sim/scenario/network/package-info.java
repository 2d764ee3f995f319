/**
 * Declares the scenario keys that describe a real network: {@link PeerTableKey} the table of its peers, and
 * {@link LinksKey} the direction in which data flows over its links.
 */
@NullMarked
package egoist.sim.scenario.network;

import org.jspecify.annotations.NullMarked;
