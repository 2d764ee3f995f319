/**
 * Manages the state that a node keeps on disk across restarts. Start reading at {@link DataDirectory}, which locks the
 * node's directory against use by a second node. {@link StoredTime} makes sure that the node's timestamps keep
 * increasing after a restart.
 */
@NullMarked
package egoist.node.state;

import org.jspecify.annotations.NullMarked;
