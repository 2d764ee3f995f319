/** The annotation that separates Egoist's implementation from its API, in all modules. */
@NullMarked
package egoist.protocol.annotation;

import org.jspecify.annotations.NullMarked;
