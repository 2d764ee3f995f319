/** The undoing of a failed command's changes to files. Its types may change in any release. */
@NullMarked
package egoist.node.files.internal;

import org.jspecify.annotations.NullMarked;
