/** Measures text as a terminal shows it. */
@NullMarked
package egoist.text.internal;

import org.jspecify.annotations.NullMarked;
