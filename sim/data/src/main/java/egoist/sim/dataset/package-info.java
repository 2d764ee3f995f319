/**
 * Downloads and caches public data sets, so that a scenario can refer to one by its name. Egoist ships a catalogue of
 * the data sets, but none of the data.
 *
 * <p>Start reading at {@link DataSets}, which looks a name up in the {@code Catalogue} and keeps
 * verified copies of the files in a cache. {@code Downloader} fills the cache. No other package of the simulator
 * downloads data sets.
 */
@NullMarked
package egoist.sim.dataset;

import org.jspecify.annotations.NullMarked;
