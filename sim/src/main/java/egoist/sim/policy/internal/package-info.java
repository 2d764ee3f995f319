/**
 * Describes each built-in policy once. Checks, estimates, notes and charts read a policy's {@code PolicyProfile} instead
 * of testing its name. {@code EgoistProfiles} and {@code RivalProfiles} hold the profiles.
 */
@NullMarked
package egoist.sim.policy.internal;

import org.jspecify.annotations.NullMarked;
