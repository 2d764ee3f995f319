/**
 * Represents the physical network below a simulated overlay: the locations of the peers, the delays and bandwidths
 * between them, and the processor load of their hosts. The individual models are in
 * {@code egoist.sim.network.synthetic} and {@code egoist.sim.network.model}.
 *
 * <p>Start reading at {@link NetworkModels}, which represents a scenario's {@code network} section. For each random
 * seed, it generates one {@link NetworkInstance}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Interfaces of the models: {@code LatencyModel}, which creates a {@code Placement} of the peers,
 *       {@code JitterModel}, {@code LoadModel} and {@code BandwidthModel}.
 *   <li>Optional abilities of a placement: {@code AccessLinks}, {@code Prefetching} and
 *       {@code Proximity}, which finds a peer's nearest peers.
 *   <li>Link costs: {@code LinkCosts}, {@code TrueCosts} and {@code VivaldiCosts}.
 *   <li>Geography: {@code Place}, {@code City}, {@code Cities} and {@code Regions}.
 *   <li>References to peers: {@code PeerResolver} and {@code PeerList} find the peers that a name or number in a user's
 *       scenario means. {@code NameMatch} matches the names in a data file, and {@code NodeValues} uses it for the files
 *       that need a value for each node.
 *   <li>Weights of peers: {@code PeerWeights} and {@code NodePreference}.
 *   <li>Experiments on several real machines: {@code HostDelays} and {@code HostedLatency}.
 *   <li>Random values: {@code PairHash} and {@code Shuffle}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Models and generated networks are immutable, so any number of threads may share them.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Every value is a pure function of the random seed, the peers and the simulated time. All simulations with the
 *       same seed therefore see the same network, whatever their policy or number of links.
 *   <li>Values are integers: one-way delays in microseconds, loads in thousandths, and bandwidths in kbit/s.
 *   <li>Floating-point steps use only {@link java.lang.StrictMath} or operations that IEEE 754 rounds correctly, so
 *       values are the same on every machine.
 * </ul>
 */
@NullMarked
package egoist.sim.network;

import org.jspecify.annotations.NullMarked;
