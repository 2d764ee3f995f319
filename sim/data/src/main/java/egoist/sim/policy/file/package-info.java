/**
 * The policy {@code wirings}, which takes its links from a user's file. It lets users compare an overlay that was built
 * by other means. Start reading at {@link FixedWirings}. The simulators know it only as a {@code LinksFromFile}.
 */
@NullMarked
package egoist.sim.policy.file;

import org.jspecify.annotations.NullMarked;
