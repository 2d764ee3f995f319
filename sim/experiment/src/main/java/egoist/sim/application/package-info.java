/**
 * Measures how well the overlay at the end of a simulation would serve an application, such as a file transfer or a
 * multi-player game. The experiments come from the EGOIST technical report BUCS-TR-2007-013 (section 6) and the CoNEXT
 * 2008 paper (section 5.1). Start reading at {@link Application}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Interface: an {@code Application} gets the overlay and the network as an {@code ApplicationContext}. {@code
 *       egoist.sim.application.registry.Applications} lists the applications that a scenario can name.
 *   <li>Measured on a sample of the pairs of peers ({@code Pairs}): {@code Multipath}, {@code DisjointPaths} and {@code
 *       UpdateLatency}.
 *   <li>File broadcast: {@code Broadcast}, which {@code Swarm} simulates.
 *   <li>The time that a message takes to reach all peers: the subpackage {@code propagation}.
 *   <li>Graph metrics: the subpackage {@code graph}, which also reads how the peers choose their routes ({@code
 *       Routing}).
 * </ul>
 *
 * <p>An application runs on the thread of its simulation. Its result depends only on its input, and it uses the same
 * random numbers for all policies. Peers that are offline are left out. Peers that refuse to relay for others still
 * send their own data.
 */
@NullMarked
package egoist.sim.application;

import org.jspecify.annotations.NullMarked;
