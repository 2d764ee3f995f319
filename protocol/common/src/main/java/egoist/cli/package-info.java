/**
 * Command-line support that the simulator and the node share.
 *
 * <ul>
 *   <li>Setup and errors: {@link egoist.cli.Program}, {@link egoist.cli.Mistakes}, {@link egoist.cli.UserError},
 *       {@link egoist.cli.ExitCodes}.
 *   <li>Commands that both programs have: {@link egoist.cli.ExplainCommand}, {@link egoist.cli.ManCommand},
 *       {@link egoist.cli.CompletionCommand}.
 *   <li>Output: {@link egoist.cli.Columns}, {@link egoist.cli.ManPages}, {@link egoist.cli.WholeExamples}.
 * </ul>
 *
 * <p>Everything runs on the main thread, except the actions given to {@link egoist.cli.Signals}. Only a bug prints a
 * stack trace.
 */
@NullMarked
package egoist.cli;

import org.jspecify.annotations.NullMarked;
