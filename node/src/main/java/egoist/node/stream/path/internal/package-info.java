/**
 * Represents the routes over which application traffic travels between two members, and searches for routes that follow
 * the overlay's links. Start reading at {@link egoist.node.stream.path.internal.StreamRoute}, which is the list of
 * relays on a route. {@link egoist.node.stream.path.internal.LinkGraph} does the search. The classes are immutable, do
 * no I/O, and are not part of the public API.
 */
@NullMarked
package egoist.node.stream.path.internal;

import org.jspecify.annotations.NullMarked;
