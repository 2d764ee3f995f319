package egoist.node.transport.frame;

import egoist.io.Sha256;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Hmac;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated message of 64 bytes between two nodes. As a UDP datagram, it is a probe such as a ping or its reply.
 * The same format serves as the header that opens or refuses a TCP connection for application data. A node also uses it
 * to ask a node that it cannot reach to open a connection in the opposite direction.
 *
 * <p>The fields {@code t1} and {@code t2} hold values that depend on the message's type, such as a timestamp. The
 * layout is:
 *
 * <p>{@code magic u16 | version u8 | type u8 | overlay tag u32 | from 16 B | nonce u64 | t1 u64 | t2 u64 | mac 16 B}
 *
 * @param type one of the type constants, such as {@link #PING}
 * @param from the sender
 * @param nonce in a ping and its pong, a random number; in a chirp, the numbers of the train and the packet; in an
 *     echo, the nonce of the path probe
 * @param t1 the sender's time in microseconds; a pong repeats the ping's; in a train, the packet's label
 * @param t2 in a pong, the load in thousandths (high half) and the microseconds between ping and pong (low half)
 */
public record ProbeRecord(byte type, GlobalId from, long nonce, long t1, long t2) {
    public static final int BYTES = 64;
    public static final byte PING = 1;
    public static final byte PONG = 2;
    /**
     * The type of a packet in a burst (train) that measures bandwidth. Such a packet is padded beyond the usual 64
     * bytes.
     */
    public static final byte CHIRP = 3;
    /**
     * The type of a datagram that carries the sender's signed keys and addresses after the header, for a receiver that
     * may not know the sender yet.
     */
    public static final byte INTRODUCTION = 4;

    /** Confirms that the path probe with this nonce has passed the sender. */
    public static final byte PATH_ECHO = 5;

    /** Keeps the sender's mapping in its NAT open. It is not answered. */
    public static final byte KEEP_MAPPING = 6;

    // The following types open or refuse a stream connection and are sent only over TCP. In them, t1 and t2 together
    // hold a node's id.

    /**
     * Tells the receiver that it is the last node (exit) of a direct circuit. The fields t1 and t2 hold the
     * sender's id.
     */
    public static final byte CALL = 16;

    public static final byte BUSY = 18;
    public static final byte NO_WAY = 19;
    public static final byte NOT_RELAYING = 20;

    // The following types belong to call-backs. In them, t1 holds the number of the request. All but ANSWER travel in
    // a CallMe frame, and the first two also as datagrams.

    /** Asks the receiver to dial a link connection to the sender. */
    public static final byte CALL_FOR_LINK = 21;

    /** Asks the receiver to dial a stream connection to the sender, and then to serve it as an accepted one. */
    public static final byte CALL_FOR_HOP = 22;

    /** Asks the receiver to find out whether it can dial the sender. */
    public static final byte CALL_FOR_CHECK = 23;

    public static final byte CHECK_FAILED = 24;

    /** Begins a connection that was dialled for {@link #CALL_FOR_HOP} or {@link #CALL_FOR_CHECK}. */
    public static final byte ANSWER = 25;

    /** Begins a connection for published messages. It is sent only to nodes whose record accepts such connections. */
    public static final byte MESSAGES = 26;

    /**
     * Begins a connection of a circuit whose {@link PathRequest} follows. It is sent only to nodes whose record accepts
     * paths. In a refusal of it, t1 and t2 hold the id of the member that is the cause.
     */
    public static final byte PATH = 27;

    /** Refuses a path because its exit has excluded one of the relays. */
    public static final byte EXCLUDED = 28;

    public static final short MAGIC = (short) 0xE607;
    /** The first byte of every record, which distinguishes it from the start of TLS. */
    public static final int MAGIC_FIRST = 0xE6;

    public static final byte VERSION = 1;

    private static final int MAC_BYTES = 16;
    private static final int SIGNED_BYTES = BYTES - MAC_BYTES;
    private static final int HALF = 32;
    private static final long LOW = 0xFFFF_FFFFL;

    /**
     * Returns a 4-byte hash of the overlay's name, so that foreign datagrams can be dropped before any cryptography.
     */
    public static int tag(String overlay) {
        byte[] hash = Sha256.digest().digest(overlay.getBytes(StandardCharsets.UTF_8));
        return ByteBuffer.wrap(hash).getInt();
    }

    public static long pack(int loadThousandths, long heldMicros) {
        return (long) loadThousandths << HALF | Math.min(heldMicros, LOW);
    }

    public int loadThousandths() {
        return (int) Math.max(0, t2 >> HALF);
    }

    public long heldMicros() {
        return t2 & LOW;
    }

    /** Encodes the record and appends its MAC under the key that the two nodes share. */
    public byte[] encode(int overlayTag, byte[] key) {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .putShort(MAGIC)
                .put(VERSION)
                .put(type)
                .putInt(overlayTag)
                .putLong(from.high())
                .putLong(from.low())
                .putLong(nonce)
                .putLong(t1)
                .putLong(t2);
        return bytes.put(mac(bytes.array(), key)).array();
    }

    /** Decodes a record without authenticating it. Returns null if the bytes are not a probe of this overlay. */
    public static @Nullable ProbeRecord decode(byte[] bytes, int length, int overlayTag) {
        if (length < BYTES || !isOurs(bytes, length, overlayTag)) {
            return null;
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes, 8, SIGNED_BYTES - 8);
        GlobalId from = new GlobalId(buffer.getLong(), buffer.getLong());
        return new ProbeRecord(bytes[3], from, buffer.getLong(), buffer.getLong(), buffer.getLong());
    }

    /** Returns whether the magic number, version and overlay tag match. */
    public static boolean isOurs(byte[] bytes, int length, int overlayTag) {
        if (length < 8) {
            return false;
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return buffer.getShort() == MAGIC && buffer.get() == VERSION && buffer.getInt(4) == overlayTag;
    }

    /** Returns whether the MAC in the first 64 bytes is valid under the key. */
    public static boolean authentic(byte[] bytes, byte[] key) {
        return MessageDigest.isEqual(mac(bytes, key), Arrays.copyOfRange(bytes, SIGNED_BYTES, BYTES));
    }

    private static byte[] mac(byte[] bytes, byte[] key) {
        return mac(bytes, SIGNED_BYTES, key);
    }

    /** Returns the authentication code of the first {@code length} bytes. */
    public static byte[] mac(byte[] bytes, int length, byte[] key) {
        Mac mac = Hmac.sha256(key);
        mac.update(bytes, 0, length);
        return Arrays.copyOf(mac.doFinal(), MAC_BYTES);
    }
}
