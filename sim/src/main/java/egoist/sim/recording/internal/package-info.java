/**
 * Records a running overlay through the HTTP API of one member, for {@code egoist sim record}.
 *
 * <p>A {@code Recorder} polls the {@code MemberApi} and fills a {@code Recording}. {@code RecordingFiles} turns that into
 * delays, sessions and a scenario, and has the simulator's own code measure the recorded links.
 */
@NullMarked
package egoist.sim.recording.internal;

import org.jspecify.annotations.NullMarked;
