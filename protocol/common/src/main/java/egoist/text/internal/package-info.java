/**
 * Text utilities that the simulator and the node share. {@link egoist.text.internal.TextWidth} measures how many
 * columns a text takes in a terminal, {@link egoist.text.internal.Shell} quotes the arguments of a command that a user
 * may paste into a shell, and {@link egoist.text.internal.Csv} quotes the fields of a CSV file. The three classes can
 * be read in any order.
 */
@NullMarked
package egoist.text.internal;

import org.jspecify.annotations.NullMarked;
