/** Measures text as a terminal shows it, and quotes it for a shell or a CSV file. */
@NullMarked
package egoist.text.internal;

import org.jspecify.annotations.NullMarked;
