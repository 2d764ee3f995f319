/**
 * Manages the state that a node keeps on disk across restarts. Start reading at
 * {@link egoist.node.state.internal.DataDirectory}, which locks the node's directory against use by a second node.
 * {@link egoist.node.state.internal.StoredTime} makes sure that the node's timestamps keep increasing after a restart.
 * These classes are not part of the public API, and may change in any release.
 */
@NullMarked
package egoist.node.state.internal;

import org.jspecify.annotations.NullMarked;
