/**
 * Loads users' policies, metrics and models from Java files and jars.
 *
 * <ul>
 *   <li>Entry points: {@link egoist.program.JavaProgram}, and {@link egoist.program.JavaPolicies} for policies alone.
 *       Scripts are in {@code egoist.program.internal}.
 *   <li>Loading: {@code SourceCompiler} compiles in memory, {@code ClassChoice} picks the class, and
 *       {@code RecordEntry} derives its parameters.
 *   <li>{@link egoist.program.CheckedPolicy} validates every decision of a loaded policy.
 * </ul>
 *
 * <p>An opened program may be used from several threads. A failure in user code becomes an
 * {@link egoist.config.InvalidProgramException} that names the file.
 */
@NullMarked
package egoist.program;

import org.jspecify.annotations.NullMarked;
