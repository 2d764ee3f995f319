/**
 * Explains how one peer changed its links, for {@code egoist sim trace}. {@link egoist.sim.report.trace.PeerStory}
 * replays {@code rewirings.csv} and writes the text; {@code OwnPaths} recomputes the peer's paths. Nothing is
 * simulated again.
 */
@NullMarked
package egoist.sim.report.trace;

import org.jspecify.annotations.NullMarked;
