/** Path searches that other packages of Egoist share. Not part of the supported API. */
@NullMarked
package egoist.protocol.overlay.internal;

import org.jspecify.annotations.NullMarked;
