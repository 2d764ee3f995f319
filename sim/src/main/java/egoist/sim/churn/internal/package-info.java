/** Implementation types that other packages of the simulator need. They may change in any version. */
@NullMarked
package egoist.sim.churn.internal;

import org.jspecify.annotations.NullMarked;
