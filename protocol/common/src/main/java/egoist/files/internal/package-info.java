/** Writes files so that no reader sees a part of one. */
@NullMarked
package egoist.files.internal;

import org.jspecify.annotations.NullMarked;
