/**
 * Measures delay ({@code Pinger}) and bandwidth ({@code BandwidthMeter}) on the node's UDP socket ({@code ProbeSocket}),
 * which UDP forwards share.
 */
@NullMarked
package egoist.node.transport.internal.probe;

import org.jspecify.annotations.NullMarked;
