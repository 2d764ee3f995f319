package egoist.sim.data;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * Decompresses a gzip stream, with protection against decompression bombs. Reading fails once the output is both larger
 * than 128 MB and more than 100 times as large as the compressed input.
 */
final class BoundedGzipStream extends FilterInputStream {
    /**
     * Up to this decompressed size, any compression ratio is accepted. A matrix of 5,000 nodes with equal delays
     * compresses extremely well and must still be readable.
     */
    private static final long FREE_BYTES = 128L << 20;

    private static final long MAX_RATIO = 100;

    /** Reads all members of a file that was concatenated from several. */
    BoundedGzipStream(InputStream input) throws IOException {
        super(GzipCompressorInputStream.builder()
                .setInputStream(input)
                .setDecompressConcatenated(true)
                .get());
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = super.read(buffer, offset, length);
        GzipCompressorInputStream gzip = (GzipCompressorInputStream) in;
        if (gzip.getBytesRead() > Math.max(FREE_BYTES, MAX_RATIO * gzip.getCompressedCount())) {
            throw new IOException("it expands to more than " + (FREE_BYTES >> 20) + " MB and more than " + MAX_RATIO
                    + " times its size; if it really is data, unpack it first");
        }
        return count;
    }
}
