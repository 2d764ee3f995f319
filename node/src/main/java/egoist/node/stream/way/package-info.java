/**
 * Chooses the route of new streams to an exit. A {@link egoist.node.stream.way.Way} is a route, {@link
 * egoist.node.stream.way.WayChoice} compares measured routes, and {@link egoist.node.stream.way.RelayPauses} remembers which relays
 * to avoid. The classes are thread-safe, do no I/O, and get the time from their callers.
 */
@NullMarked
package egoist.node.stream.way;

import org.jspecify.annotations.NullMarked;
