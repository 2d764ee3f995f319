/** Connections through an HTTP proxy, which the transport and the command line share. */
@NullMarked
package egoist.node.transport.internal;

import org.jspecify.annotations.NullMarked;
