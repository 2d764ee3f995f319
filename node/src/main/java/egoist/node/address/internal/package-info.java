/** UDP ports of a machine with several addresses, which the transport and the forwards share. */
@NullMarked
package egoist.node.address.internal;

import org.jspecify.annotations.NullMarked;
