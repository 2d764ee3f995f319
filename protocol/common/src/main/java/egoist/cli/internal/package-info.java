/** Fits the text and the tables of both programs to the width of a terminal. */
@NullMarked
package egoist.cli.internal;

import org.jspecify.annotations.NullMarked;
