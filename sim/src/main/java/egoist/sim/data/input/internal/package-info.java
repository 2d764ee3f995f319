/**
 * Unpacks the bytes of a data file for {@code DataFile}, whatever they mean: gzip, text encodings and workbooks. Not part of the API.
 */
@NullMarked
package egoist.sim.data.input.internal;

import org.jspecify.annotations.NullMarked;
