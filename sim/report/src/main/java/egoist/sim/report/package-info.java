/**
 * Turns the results of simulations into statistics, files, tables and charts. Start reading at {@link Summary}, which
 * averages the results over the random seeds, and at {@link Treatment}, which identifies the simulations that are
 * averaged together. The other classes here provide statistics ({@link Interval}, {@link SeedValues}) and formatting
 * ({@link OutputTable}, {@link NumberText}) for the subpackages:
 *
 * <ul>
 *   <li>{@code csv} writes the result files, and {@code results} reads them back.
 *   <li>{@code compare} ranks the policies, and tests whether their differences are significant. {@code whatif}
 *       recommends a policy for a real overlay.
 *   <li>{@code text} formats tables and warnings for standard output.
 *   <li>{@code figure} computes the data of charts, which {@code html} and {@code plot} draw.
 * </ul>
 *
 * <p>The output is identical on every machine and JDK, and for any number of threads. CSV columns that have been
 * released keep their names and their order.
 */
@NullMarked
package egoist.sim.report;

import org.jspecify.annotations.NullMarked;
