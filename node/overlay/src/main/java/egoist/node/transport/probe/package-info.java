/**
 * Measures the network between this node and other members with UDP probes. Start reading at
 * {@link Pinger}, which measures round-trip times.
 * {@link BandwidthMeter} measures the available bandwidth. Both use the node's UDP
 * socket ({@code ProbeSocket}), which also carries the forwarded UDP traffic of applications.
 *
 * <p>A node does not measure its own work. If a ping had to wait for a connection, or carried the node's signed
 * addresses, the node repeats it and measures only the repetition.
 */
@NullMarked
package egoist.node.transport.probe;

import org.jspecify.annotations.NullMarked;
