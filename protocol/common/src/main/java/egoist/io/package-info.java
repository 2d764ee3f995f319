/**
 * Small utilities for files, text and HTTP that the simulator and the node share. The classes are mostly independent of
 * each other. Start reading at {@link AtomicFiles} or {@link Shell}.
 *
 * <ul>
 *   <li>Files: {@code AtomicFiles} replaces a file so that no reader sees it half written, {@code Folders} deletes
 *       folders, and {@code AccessLists} protects secret files on Windows. {@code Sha256} computes digests, and {@code
 *       FileTrouble} words I/O errors. {@code FullHeap} recognizes and words a lack of memory.
 *   <li>Text: {@code TextWidth} measures a text in terminal columns, {@code Shell} and {@code Csv} quote it, {@code
 *       UnicodeText} decodes it, {@code Labels} spells enum constants, and {@code DurationText} words durations.
 *   <li>Network: {@code ApiRequest} makes one request to a node's HTTP API, and {@code MemberTable} writes the members
 *       that the API lists as CSV for a simulation. {@code HostPatterns} matches host names against a list such as
 *       {@code no_proxy}.
 * </ul>
 */
@NullMarked
package egoist.io;

import org.jspecify.annotations.NullMarked;
