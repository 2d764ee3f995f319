/**
 * Computes the data for the charts of an experiment. The HTML report and the image files both draw these data, so they
 * always show the same values. Start reading at {@link Figures}.
 *
 * <ul>
 *   <li>Data of a chart: {@link Figure} for curves or bars, {@link SweepMap} for a heat map, and {@link OverlayLinks}
 *       with {@link PeerPositions} and {@link Land} for a map of the links.
 *   <li>Builders: {@code Figures} calls the other classes whose names end in {@code Figures}. {@link CostFigures} plots
 *       each {@link ResultSeries} against each {@link Dimension}. A {@link Subject} reads a series from the summary.
 *   <li>What they show: {@link RankedSeries} comes first, {@link CostSeries} is the only cost, and a {@link Remark}
 *       stands beside a value that could mislead.
 *   <li>Appearance: {@link PolicyStyle}, {@link Palette}, {@link Marker}, {@link ValueAxis} and {@link BandOverlap}.
 * </ul>
 *
 * <p>The classes only read a result folder, and share no mutable state. Any decision on which the report and the image
 * files must agree, such as the range of the y axis or the colours, belongs in this package.
 */
@NullMarked
package egoist.sim.report.figure;

import org.jspecify.annotations.NullMarked;
