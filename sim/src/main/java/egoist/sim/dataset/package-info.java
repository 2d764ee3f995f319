/**
 * Public data sets by name. {@link egoist.sim.dataset.DataSets} is the entry point: it looks a name up in the {@code Catalogue} and
 * keeps verified copies of the files in a cache, which {@code Downloader} fills. Egoist ships the catalogue and none of the data.
 * This is the only package of the simulator that opens network connections.
 */
@NullMarked
package egoist.sim.dataset;

import org.jspecify.annotations.NullMarked;
