package egoist.node.identity;

import egoist.io.Sha256;
import egoist.protocol.message.IdMap;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The id by which all members of an overlay know a node: the first 16 bytes of the SHA-256 hash of the node's Ed25519
 * public key. Ids compare as unsigned numbers. The same order applies wherever nodes arrange themselves in a ring.
 *
 * @param high the first eight bytes
 * @param low the last eight bytes
 */
public record GlobalId(long high, long low) implements Comparable<GlobalId> {
    private static final int SHORT_DIGITS = 8;

    /**
     * Creates an id from its bytes.
     *
     * @throws IllegalArgumentException unless there are 16 bytes
     */
    public static GlobalId of(byte[] bytes) {
        if (bytes.length != IdMap.GLOBAL_BYTES) {
            throw new IllegalArgumentException("an id has 16 bytes, not " + bytes.length);
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new GlobalId(buffer.getLong(), buffer.getLong());
    }

    /** Derives a node's id from its public key, given as the 32 raw bytes of RFC 8032. */
    public static GlobalId ofKey(byte[] publicKey) {
        return of(Arrays.copyOf(Sha256.digest().digest(publicKey), IdMap.GLOBAL_BYTES));
    }

    /**
     * Parses an id.
     *
     * @throws IllegalArgumentException unless the text is 32 hexadecimal digits
     */
    public static GlobalId parse(String hex) {
        if (hex.length() != 2 * IdMap.GLOBAL_BYTES) {
            throw new IllegalArgumentException("an id has 32 hexadecimal digits, not '" + hex + "'");
        }
        return of(HexFormat.of().parseHex(hex));
    }

    public byte[] bytes() {
        return ByteBuffer.allocate(IdMap.GLOBAL_BYTES)
                .putLong(high)
                .putLong(low)
                .array();
    }

    /** Returns the first eight hexadecimal digits, for display. */
    public String brief() {
        return toString().substring(0, SHORT_DIGITS);
    }

    @Override
    public int compareTo(GlobalId other) {
        int first = Long.compareUnsigned(high, other.high);
        return first != 0 ? first : Long.compareUnsigned(low, other.low);
    }

    /** Returns the id as 32 hexadecimal digits. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes());
    }
}
