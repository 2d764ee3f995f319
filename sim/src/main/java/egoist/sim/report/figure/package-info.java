/**
 * Computes the data of a run's charts, which both the HTML report and the image files draw. Start at
 * {@link egoist.sim.report.figure.Figures}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Chart data: {@code Figure} (curves or bars), {@code SweepMap} (heat map), {@code Topology} with {@code World}
 *       and {@code Land} (map of links).
 *   <li>Builders, called by {@code Figures}: {@code CostFigures} (with {@code Dimension} and {@code Subject}),
 *       {@code TimeFigures}, {@code PathFigures}, {@code OverheadFigures}, {@code PropagationFigures}.
 *   <li>Appearance: {@code PolicyStyle}, {@code Marker}, {@code Ruler}, {@code BandOverlap}, {@code Span}.
 * </ul>
 *
 * <p>The classes only read a results folder and share no mutable state. Decisions on which both renderers must agree,
 * such as the y range and the colours, belong here.
 */
@NullMarked
package egoist.sim.report.figure;

import org.jspecify.annotations.NullMarked;
