/** Writes files so that no reader sees a part of one, deletes folders, and protects secret files on Windows. */
@NullMarked
package egoist.files.internal;

import org.jspecify.annotations.NullMarked;
