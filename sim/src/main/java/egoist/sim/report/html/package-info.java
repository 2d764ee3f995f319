/**
 * Writes {@code report.html}, a self-contained interactive page about a run. Start at
 * {@link egoist.sim.report.html.HtmlReport}, which assembles the page from the scripts and styles in this package's
 * resources. {@code ReportData} builds the page's JSON, with {@code TopologyData} for links and {@code Origins} for
 * provenance.
 *
 * <p>The page makes no network requests, users' text in it is escaped, and equal results give identical bytes.
 */
@NullMarked
package egoist.sim.report.html;

import org.jspecify.annotations.NullMarked;
