/** The exception that tells a refusal from a bug. Not part of the supported API. */
@NullMarked
package egoist.protocol.error.internal;

import org.jspecify.annotations.NullMarked;
