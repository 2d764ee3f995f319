/** Implementation types that several packages of the node share. They may change in any release. */
@NullMarked
package egoist.node.internal;

import org.jspecify.annotations.NullMarked;
