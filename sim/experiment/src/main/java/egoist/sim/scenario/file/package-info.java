/**
 * Reads the data files whose contents become settings of a scenario: {@link WeightRows} has the peers' preferences, and
 * {@link MemberFile} the policies that the members of a real overlay run.
 */
@NullMarked
package egoist.sim.scenario.file;

import org.jspecify.annotations.NullMarked;
