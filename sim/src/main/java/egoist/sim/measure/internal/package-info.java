/** Measurements that several packages of the simulator share. Not part of the API. */
@NullMarked
package egoist.sim.measure.internal;

import org.jspecify.annotations.NullMarked;
