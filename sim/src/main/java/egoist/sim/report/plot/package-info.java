/**
 * Draws a run's charts as image files for papers and slides, and exports tables and graphs. Start at
 * {@link egoist.sim.report.plot.PlotFiles}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Content: {@code Drawing}, implemented by {@code CurveDrawing}, {@code BarDrawing}, {@code HeatDrawing} and
 *       {@code TopologyDrawing}. {@code MainDrawings} selects the main ones.
 *   <li>Parts of a drawing: {@code Axes}, {@code XAxis}, {@code Scale}, {@code Legend}, {@code Hatch},
 *       {@code PeerNames}, {@code Fonts}.
 *   <li>Images: {@code Picture}, implemented by {@code SinglePicture} and {@code Panels}, in a {@code Size}.
 *   <li>Files: {@code PdfFile}, {@code IndexPage}, {@code GraphFiles}, and their names from {@code Settings} and
 *       {@code FileNames}.
 *   <li>LaTeX: {@code LatexTable}, {@code LatexText}.
 * </ul>
 *
 * <p>Drawing happens on the caller's thread and needs no display. The numbers come from the package {@code figure}, so
 * images agree with the HTML report. Every chart must remain readable in greyscale.
 */
@NullMarked
package egoist.sim.report.plot;

import org.jspecify.annotations.NullMarked;
