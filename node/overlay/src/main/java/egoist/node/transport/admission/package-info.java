/**
 * Decides which nodes may connect to this node. Start reading at {@link Membership}, which is the only place that
 * checks whether a node belongs to the overlay. {@code SecretFiles} and {@code RevocationExchange} keep the keys,
 * certificates and revocation lists for that check up to date. The other classes renew certificates, limit connections
 * and rates, and ban nodes that send invalid input.
 */
@NullMarked
package egoist.node.transport.admission;

import org.jspecify.annotations.NullMarked;
