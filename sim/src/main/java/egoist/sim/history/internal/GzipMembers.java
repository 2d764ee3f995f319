package egoist.sim.history.internal;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/** Checks a file of gzip members (RFC 1952). {@code GZIPInputStream} cannot, because it takes a damaged later header for the end. */
final class GzipMembers {
    /** The magic number, the method and the flags, as {@code GZIPOutputStream} writes them. */
    private static final int HEADER_START = 0x1f8b0800;

    private static final int HEADER_BYTES = 10;
    private static final int BUFFER_BYTES = 1 << 16;

    private GzipMembers() {}

    /** Returns whether the first bytes of a file are one or more whole members with the right checksums. */
    static boolean areIntact(Path file, long bytes) {
        Inflater inflater = new Inflater(true);
        try (FileChannel channel = FileChannel.open(file)) {
            DataInputStream in = new DataInputStream(Channels.newInputStream(channel));
            do {
                long data = channel.position() + HEADER_BYTES;
                if (in.readInt() != HEADER_START) {
                    return false;
                }
                channel.position(data);
                inflater.reset();
                CRC32 checksum = new CRC32();
                long length = new InflaterInputStream(in, inflater, BUFFER_BYTES)
                        .transferTo(new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
                channel.position(data + inflater.getBytesRead());
                if (Long.reverseBytes(in.readLong()) != (length << Integer.SIZE | checksum.getValue())) {
                    return false;
                }
            } while (channel.position() < bytes);
            return channel.position() == bytes;
        } catch (IOException e) {
            return false;
        } finally {
            inflater.end();
        }
    }
}
