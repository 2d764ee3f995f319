package egoist.node.pubsub.store;

import egoist.io.Sha256;
import egoist.node.files.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The file {@code messages.db-outdated}, in which {@link OutdatedRows} names rows of the database for the next run. It
 * has a fixed size and is overwritten in place, which most file systems allow on a full disk. Not thread-safe.
 *
 * <p>The file has a Bloom filter for each {@link OutdatedRows.Kind}, in that order. With 1,000 names in a filter, one
 * other row in 80,000 seems to be named too. A file system that copies on write can only shorten the file when it is
 * full, so a missing filter names all rows of its kind. The first filter is never removed, because sessions hold
 * durable messages. Version 1 of this format is that of commit 4ff98151.
 */
final class OutdatedFile {
    private static final int FILTER_BYTES = 16 << 10;
    private static final int FILTER_BITS = Byte.SIZE * FILTER_BYTES;
    private static final int FILE_BYTES = OutdatedRows.Kind.values().length * FILTER_BYTES;
    private static final int BITS_PER_NAME = 3;

    private final Path database;

    OutdatedFile(Path database) {
        this.database = database;
    }

    /** Returns the positions of the bits that name a row. */
    static int[] bits(OutdatedRows.Kind kind, String key) {
        ByteBuffer hash = ByteBuffer.wrap(Sha256.digest().digest(key.getBytes(StandardCharsets.UTF_8)));
        int[] bits = new int[BITS_PER_NAME];
        Arrays.setAll(bits, i -> kind.ordinal() * FILTER_BITS + Math.floorMod(hash.getInt(), FILTER_BITS));
        return bits;
    }

    static boolean namesAny(BitSet bits, OutdatedRows.Kind kind) {
        return !bits.get(kind.ordinal() * FILTER_BITS, (kind.ordinal() + 1) * FILTER_BITS)
                .isEmpty();
    }

    static boolean namesAll(BitSet bits, OutdatedRows.Kind kind) {
        return bits.nextClearBit(kind.ordinal() * FILTER_BITS) >= (kind.ordinal() + 1) * FILTER_BITS;
    }

    /** Like SQLite's log, the file lies beside the target of a symbolic link, so that it moves with the database. */
    private Path path() throws IOException {
        return Path.of(database.toRealPath() + "-outdated");
    }

    BitSet read() throws IOException {
        if (!Files.exists(path())) {
            return new BitSet();
        }
        try (InputStream in = Files.newInputStream(path())) {
            byte[] bytes = in.readNBytes(FILE_BYTES);
            BitSet bits = BitSet.valueOf(bytes);
            bits.set(Byte.SIZE * Math.max(FILTER_BYTES, bytes.length), Byte.SIZE * FILE_BYTES);
            return bits;
        }
    }

    /** Writes the filters without waiting for the disk. If that fails, it removes those that name a row, and throws. */
    void write(BitSet bits) throws IOException {
        byte[] bytes = Arrays.copyOf(bits.toByteArray(), FILE_BYTES);
        try {
            if (Files.exists(path())) {
                try (RandomAccessFile file = open()) {
                    file.write(bytes);
                }
            } else {
                DurableFiles.write(path(), bytes, DurableFiles.Readers.OWNER);
            }
        } catch (IOException e) {
            int first = bits.nextSetBit(FILTER_BITS);
            if (first >= 0) {
                try (RandomAccessFile file = open()) {
                    file.setLength((long) (first / FILTER_BITS) * FILTER_BYTES);
                }
            }
            throw e;
        }
    }

    /** Waits until the file is on the disk. This method alone may run beside the others. */
    void sync() throws IOException {
        if (Files.exists(path())) {
            try (RandomAccessFile file = open()) {
                file.getFD().sync();
            }
        }
    }

    private RandomAccessFile open() throws IOException {
        return new RandomAccessFile(path().toFile(), "rw");
    }
}
