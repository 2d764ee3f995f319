package egoist.node.identity;

import egoist.node.files.DurableFiles;
import egoist.protocol.annotation.Internal;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Writes files that are readable only by their owner from the moment of creation.
 *
 * @hidden
 */
@Internal
public final class PrivateFiles {
    private PrivateFiles() {}

    /** Replaces the file atomically. If all users could read the previous file, they cannot read the new one. */
    public static void write(Path file, byte[] contents) throws IOException {
        DurableFiles.write(file, contents, DurableFiles.Readers.OWNER);
    }
}
