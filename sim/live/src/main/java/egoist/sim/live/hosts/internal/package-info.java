/**
 * Spreads the cells of a run over several hosts. Not part of the API.
 *
 * <p>In the {@code Meeting}, each {@code FurtherHost} opens a {@code Connection} to the {@code FirstHost}. All run a
 * {@code Probe} on their {@code ListedAddresses}. The first host then starts each cell and collects its reports; {@code Frame} lists
 * the steps. Peers never use these connections.
 */
@NullMarked
package egoist.sim.live.hosts.internal;

import org.jspecify.annotations.NullMarked;
