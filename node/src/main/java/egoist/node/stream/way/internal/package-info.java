/**
 * Ranks the routes to each destination, for streams and UDP flows. Not part of the API. {@link
 * egoist.node.stream.way.internal.RouteRanking} stores the measurements and compares routes. The classes do no I/O, and
 * get the time from their callers.
 */
@NullMarked
package egoist.node.stream.way.internal;

import org.jspecify.annotations.NullMarked;
