/** What the HTTP server shares with the commands of {@code egoist node}, such as its limits. Not API. */
@NullMarked
package egoist.node.http.internal;

import org.jspecify.annotations.NullMarked;
