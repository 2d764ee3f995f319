/**
 * Address detection and name resolution.
 *
 * <ul>
 *   <li>{@link egoist.node.address.OwnEndpoints} chooses the endpoints that this node advertises, from
 *       {@code MachineAddresses} and from what other nodes report. {@link egoist.node.address.LocalNetwork} abstracts
 *       the kernel.
 *   <li>{@link egoist.node.address.Names} resolves the host names of other nodes on its own threads, so that a slow
 *       name server never blocks the peer.
 * </ul>
 */
@NullMarked
package egoist.node.address;

import org.jspecify.annotations.NullMarked;
