/**
 * The command-line code that {@code egoist sim} and {@code egoist node} share, so that both print help, tables and
 * errors in the same way. Start reading at {@link egoist.cli.Program}, which sets up the picocli parser.
 *
 * <ul>
 *   <li>Errors: {@link egoist.cli.Mistakes} explains an invalid command line, a {@link egoist.cli.UserError} is a
 *       problem that the user can correct, and {@link egoist.cli.ExitCodes} lists the exit codes.
 *   <li>Commands that both programs have: {@link egoist.cli.ExplainCommand}, {@link egoist.cli.ManCommand} and
 *       {@link egoist.cli.CompletionCommand}.
 *   <li>Output: {@link egoist.cli.Columns} prints tables, {@link egoist.cli.ManPages} writes manual pages, and
 *       {@link egoist.cli.WholeExamples} wraps the examples in a help text so that they can still be copied.
 * </ul>
 *
 * <p>Everything runs on the main thread, except the signal handlers registered with {@link egoist.cli.Signals}. A stack
 * trace is printed only for a bug in Egoist.
 */
@NullMarked
package egoist.cli;

import org.jspecify.annotations.NullMarked;
