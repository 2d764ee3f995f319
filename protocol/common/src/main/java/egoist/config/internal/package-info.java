/** Changes configuration files on behalf of commands, and formats the recurring parts of messages. */
@NullMarked
package egoist.config.internal;

import org.jspecify.annotations.NullMarked;
