/** The simulator's part of mode live. The module {@code egoist-live} supplies the nodes. Not part of the API. */
@NullMarked
package egoist.sim.realtime.internal;

import org.jspecify.annotations.NullMarked;
