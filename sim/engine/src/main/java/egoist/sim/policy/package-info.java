/**
 * The neighbour selection policies that exist only in the simulator, and descriptive facts about all built-in policies.
 * Start reading at {@link Baselines} for the policies, and at {@link PolicyProfile} for the facts.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Structured overlays: {@code Baselines} registers {@code Chord}, {@code Kademlia}, {@code Mercury} and {@code
 *       RandomRegular}. Each is a {@code Structure}, which {@code StructuredPolicy} turns into a policy.
 *   <li>Links from a file: {@code LinksFromFile} is the interface of the policy {@code wirings}, which is in the
 *       subpackage {@code file}. For a scenario that only starts from a file's links, {@code StartLinks} hands the links
 *       to a policy, and {@code UntouchedLinks} keeps them as a baseline.
 *   <li>Facts: {@code EgoistProfiles} describes Egoist's own policies, and {@code PublishedProfiles} those of other
 *       systems. Other packages read these facts instead of testing for a policy's name.
 * </ul>
 *
 * <h2>Structured overlays</h2>
 *
 * <p>All peers follow one structure that is drawn from the random seed: a set of keys, cycles or clusters. Real nodes
 * have no way to agree on that structure. It covers all peer ids, whether online or not, and never changes. When a peer
 * chooses its links, it skips the peers to which it cannot link. A join or a departure therefore changes only the links
 * that it directly affects. Choosing k links among n peers takes about k log n steps.
 */
@NullMarked
package egoist.sim.policy;

import org.jspecify.annotations.NullMarked;
