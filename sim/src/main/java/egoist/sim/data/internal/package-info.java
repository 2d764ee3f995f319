/** Implementation types that other readers of data files need. They may change in any version. */
@NullMarked
package egoist.sim.data.internal;

import org.jspecify.annotations.NullMarked;
