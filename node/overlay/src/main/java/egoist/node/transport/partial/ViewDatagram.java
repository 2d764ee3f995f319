package egoist.node.transport.partial;

import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.probe.ProbeSocket;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A shuffle, a survey or a reply as a UDP datagram, authenticated with the key that two nodes share for their pings.
 *
 * <p>{@code magic u16 | version u8 | type u8 | overlay tag u32 | from 16 B | serial u64 | length u16 | body | padding |
 * mac 16 B}
 *
 * <p>The padding makes it as long as a ping, which is all that an unconfirmed source address gets in return.
 *
 * @param serial grows with each datagram of the sender's run
 * @param body the encoded message
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record ViewDatagram(GlobalId from, long serial, byte[] body) {
    private static final int SENDER_OFFSET = 8;
    private static final int HEADER_BYTES = 34;
    private static final int MAC_BYTES = 16;

    /** With the headers of IPv6 and UDP, the datagram then fits the smallest packet of IPv6, 1,280 bytes. */
    static final int MAX_BODY = 1232 - HEADER_BYTES - MAC_BYTES;

    byte[] encode(int overlayTag, byte[] key) {
        byte[] bytes = new byte[Math.max(ProbeRecord.BYTES, HEADER_BYTES + body.length + MAC_BYTES)];
        int signed = bytes.length - MAC_BYTES;
        ByteBuffer.wrap(bytes)
                .putShort(ProbeRecord.MAGIC)
                .put(ProbeRecord.VERSION)
                .put(ProbeSocket.VIEW)
                .putInt(overlayTag)
                .put(from.bytes())
                .putLong(serial)
                .putShort((short) body.length)
                .put(body)
                .put(signed, ProbeRecord.mac(bytes, signed, key));
        return bytes;
    }

    /** Decodes a datagram without authenticating it. Returns null if its lengths are wrong. */
    static @Nullable ViewDatagram decode(byte[] bytes, int length) {
        if (length < ProbeRecord.BYTES) {
            return null;
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes).position(SENDER_OFFSET);
        GlobalId from = new GlobalId(buffer.getLong(), buffer.getLong());
        long serial = buffer.getLong();
        int end = HEADER_BYTES + Short.toUnsignedInt(buffer.getShort());
        return end + MAC_BYTES > length
                ? null
                : new ViewDatagram(from, serial, Arrays.copyOfRange(bytes, HEADER_BYTES, end));
    }

    /** Returns whether a datagram that {@link #decode} has accepted was made with this key. */
    static boolean isAuthentic(byte[] bytes, int length, byte[] key) {
        int signed = length - MAC_BYTES;
        return MessageDigest.isEqual(ProbeRecord.mac(bytes, signed, key), Arrays.copyOfRange(bytes, signed, length));
    }
}
