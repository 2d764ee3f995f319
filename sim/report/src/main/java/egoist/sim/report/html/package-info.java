/**
 * Writes {@code report.html}, a self-contained interactive page with the results of a run. Start reading at
 * {@link HtmlReport}, which assembles the page from the scripts and styles in this package's resources.
 * {@code ReportData} builds the JSON data of the page. It uses {@code TopologyData} for the overlay's links,
 * {@code RankingData} for the ranking, and {@code Provenance} for the input files and the command that reproduces the run.
 *
 * <p>The page makes no network requests, and text from users is escaped in it. Equal results give byte-identical pages.
 */
@NullMarked
package egoist.sim.report.html;

import org.jspecify.annotations.NullMarked;
