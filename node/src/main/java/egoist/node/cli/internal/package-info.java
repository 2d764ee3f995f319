/**
 * Input and output for the commands of {@code egoist node}. {@link egoist.node.cli.internal.LineBatches} and
 * {@link egoist.node.cli.internal.SecretInput} read standard input. {@link egoist.node.cli.internal.MessagePrinter}
 * prints published messages, {@link egoist.node.cli.internal.RouteTexts} formats routes, and
 * {@link egoist.node.cli.internal.SeedText} formats protocol messages. The classes are independent of each other, so
 * start reading at the commands in {@link egoist.node.cli}. They are not part of the public API.
 */
@NullMarked
package egoist.node.cli.internal;

import org.jspecify.annotations.NullMarked;
