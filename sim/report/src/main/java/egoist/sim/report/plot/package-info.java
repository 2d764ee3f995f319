/**
 * Draws the charts of an experiment as image files for papers and slides. It also exports result tables as LaTeX, and
 * overlays as GraphML. Start reading at {@link PlotFiles}.
 *
 * <ul>
 *   <li>Charts: {@link Drawing} is implemented by the other classes whose names end in {@code Drawing}.
 *       {@link MainDrawings} selects the most important charts, and {@link SelectedLinks} the overlays to draw.
 *   <li>Parts of a chart: {@link Axes}, {@link XAxis}, {@link Scale}, {@link Legend}, {@link Footnotes}, {@link Hatch},
 *       {@link PeerNames}, {@link PointLabels} and {@link Fonts}.
 *   <li>Images: a {@link Picture} has a {@link Size}, and contains either one chart ({@link SinglePicture}) or a grid
 *       of charts ({@link Panels}).
 *   <li>Files: {@link PdfFile}, {@link IndexPage} and {@link GraphFiles}. {@link PlotSettings} and {@link FileNames}
 *       provide their names.
 *   <li>LaTeX: {@link LatexTable} and {@link LatexText}.
 * </ul>
 *
 * <p>Drawing happens on the caller's thread and needs no display. The numbers come from the package {@code figure}, so
 * the images agree with the HTML report. Every chart must remain readable in greyscale.
 */
@NullMarked
package egoist.sim.report.plot;

import org.jspecify.annotations.NullMarked;
