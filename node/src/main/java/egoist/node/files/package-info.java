/** Crash-safe writing of the files that a node keeps between runs; see {@link egoist.node.files.DurableFiles}. */
@NullMarked
package egoist.node.files;

import org.jspecify.annotations.NullMarked;
