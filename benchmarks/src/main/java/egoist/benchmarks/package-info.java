/**
 * Performance measurements. Each benchmark's comment explains what it measures and how to run it.
 *
 * <ul>
 *   <li>Classes named {@code ...Benchmark} are JMH benchmarks of the hot loops; {@code ResultsTable} tabulates their
 *       results.
 *   <li>Classes named {@code ...Figures} are programs that measure longer runs or interleave several contenders.
 *   <li>{@code Overlays}, {@code SettledOverlays}, {@code LiveOverlay}, {@code PlaneWorld} and {@code Medoids} are the
 *       seeded fixtures.
 * </ul>
 *
 * <p>Times are CPU times wherever possible, so that they can be measured on a shared machine.
 */
@NullMarked
package egoist.benchmarks;

import org.jspecify.annotations.NullMarked;
