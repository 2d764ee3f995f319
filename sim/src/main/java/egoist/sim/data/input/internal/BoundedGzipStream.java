package egoist.sim.data.input.internal;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** Decompresses a gzip stream and fails once it has expanded far more than any measured data does. */
public final class BoundedGzipStream extends GZIPInputStream {
    /**
     * Up to this decompressed size, any compression ratio is accepted. A matrix of 5,000 nodes with equal delays
     * compresses extremely well and must still be readable.
     */
    private static final long FREE_BYTES = 128L << 20;

    private static final long MAX_RATIO = 100;

    private long compressed;
    private long expanded;

    public BoundedGzipStream(InputStream input, int bufferSize) throws IOException {
        super(input, bufferSize);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        long before = inf.getBytesRead();
        int count = super.read(buffer, offset, length);
        // A gzip file may consist of several concatenated parts, and the inflater's byte count restarts with each
        // part.
        compressed += Math.max(0, inf.getBytesRead() - before);
        expanded += Math.max(0, count);
        if (expanded > FREE_BYTES && expanded > MAX_RATIO * compressed) {
            throw new IOException("it expands to more than " + (FREE_BYTES >> 20) + " MB and more than " + MAX_RATIO
                    + " times its size; if it really is data, unpack it first");
        }
        return count;
    }
}
