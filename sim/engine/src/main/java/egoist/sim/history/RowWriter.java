package egoist.sim.history;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes one gzip-compressed CSV file of a simulation's event log. The file is not opened until it is first written. A
 * simulation that is restored from a checkpoint can therefore call {@link #resume} first, to keep the rows that the
 * file already has.
 */
final class RowWriter implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path file;
    private final String header;

    /** The number of bytes at the start of the file that hold the rows before the open gzip member. */
    private long keptBytes;

    private @Nullable Writer member;

    RowWriter(Path file, String header) {
        this.file = file;
        this.header = header;
    }

    /** Checks that the file still begins with the bytes of an earlier {@link #sync}. */
    void check(long bytes) throws IOException {
        if (!GzipMembers.areIntact(file, bytes)) {
            throw new IOException("the events before the checkpoint are missing from " + file);
        }
    }

    /** Continues after an earlier {@link #sync}. Later rows in the file are dropped. */
    void resume(long bytes) {
        keptBytes = bytes;
    }

    private Writer out() throws IOException {
        if (member == null) {
            Files.createDirectories(file.resolveSibling(""));
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.truncate(keptBytes);
            }
            OutputStream bytes =
                    new GZIPOutputStream(Files.newOutputStream(file, StandardOpenOption.APPEND), BUFFER_BYTES);
            member = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8), BUFFER_BYTES);
            member.write(keptBytes == 0 ? header + '\n' : "");
        }
        return member;
    }

    void write(String row) {
        try {
            out().append(row).append('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes the rows so far readable and durable, and returns the size of the file. */
    long sync() throws IOException {
        out().close();
        member = null;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(false);
            keptBytes = channel.size();
        }
        return keptBytes;
    }

    /** Like {@link #sync}, but without rows it leaves no file, not even one of an earlier attempt. */
    long syncIfUsed() throws IOException {
        if (member == null && keptBytes == 0) {
            Files.deleteIfExists(file);
            return 0;
        }
        return sync();
    }

    @Override
    public void close() throws IOException {
        if (member != null) {
            member.close();
        }
    }
}
