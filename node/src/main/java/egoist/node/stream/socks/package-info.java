/** The wire format of the SOCKS 5 proxy (RFC 1928), through which local applications reach members by name. */
@NullMarked
package egoist.node.stream.socks;

import org.jspecify.annotations.NullMarked;
