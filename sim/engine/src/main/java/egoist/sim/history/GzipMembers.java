package egoist.sim.history;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.input.BoundedInputStream;

/**
 * Checks the integrity of a file that consists of several concatenated gzip streams, which RFC 1952 calls members. The
 * JDK's {@code GZIPInputStream} cannot do this, because it mistakes a damaged header of a later member for the end of
 * the file.
 */
final class GzipMembers {
    private GzipMembers() {}

    /** Returns whether the first bytes of a file are one or more whole members with the right checksums. */
    static boolean areIntact(Path file, long bytes) {
        try (InputStream start = BoundedInputStream.builder()
                        .setPath(file)
                        .setMaxCount(bytes)
                        .get();
                InputStream members = GzipCompressorInputStream.builder()
                        .setInputStream(start)
                        .setDecompressConcatenated(true)
                        .get()) {
            members.transferTo(OutputStream.nullOutputStream());
            return bytes <= Files.size(file);
        } catch (IOException e) {
            return false;
        }
    }
}
