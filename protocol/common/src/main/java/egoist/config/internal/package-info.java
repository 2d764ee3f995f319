/** Changes configuration files on behalf of commands. */
@NullMarked
package egoist.config.internal;

import org.jspecify.annotations.NullMarked;
