/** The limits of the JDK's HTTP server, shared by the node's API and the sample service of {@code node dev}. Not API. */
@NullMarked
package egoist.node.http.internal;

import org.jspecify.annotations.NullMarked;
