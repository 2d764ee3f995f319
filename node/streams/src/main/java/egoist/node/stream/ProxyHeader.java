package egoist.node.stream;

import egoist.node.identity.GlobalId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Encodes a header of HAProxy's PROXY protocol, version 2, which tells a local service from which member a forwarded
 * connection comes.
 *
 * <p>The header contains artificial IPv6 addresses: the prefix {@code fd65:676f:6973::/48}, followed by the first 20
 * hexadecimal digits of a node's id. A service could not trust real addresses. This node does not see the address of a
 * member that connects through a relay, and members can advertise any address that they like.
 */
final class ProxyHeader {
    private static final byte[] SIGNATURE = HexFormat.of().parseHex("0d0a0d0a000d0a515549540a");
    private static final byte VERSION_2_PROXY = 0x21;
    private static final byte TCP_OVER_IPV6 = 0x21;
    private static final byte[] NETWORK = HexFormat.of().parseHex("fd65676f6973");
    private static final int ADDRESS_BYTES = 16;
    private static final int MAX_PORT = 65_535;
    private static final int FIELD_HEADER_BYTES = 3;

    // The types of the header's extra fields, from the range that the PROXY protocol reserves for applications.
    private static final byte NAME = (byte) 0xE0;
    private static final byte ID = (byte) 0xE1;

    private ProxyHeader() {}

    /**
     * Returns the PROXY header for one stream.
     *
     * @param number the stream's number, which takes the place of the source port
     */
    static byte[] of(GlobalId entry, String name, long number, GlobalId exit, int service) {
        byte[] nameBytes = name.getBytes(StandardCharsets.UTF_8);
        byte[] idBytes = entry.toString().getBytes(StandardCharsets.US_ASCII);
        int length = 2 * (ADDRESS_BYTES + Short.BYTES + FIELD_HEADER_BYTES) + nameBytes.length + idBytes.length;
        ByteBuffer header = ByteBuffer.allocate(SIGNATURE.length + 2 + Short.BYTES + length);
        header.put(SIGNATURE).put(VERSION_2_PROXY).put(TCP_OVER_IPV6).putShort((short) length);
        header.put(NETWORK).put(entry.bytes(), 0, ADDRESS_BYTES - NETWORK.length);
        header.put(NETWORK).put(exit.bytes(), 0, ADDRESS_BYTES - NETWORK.length);
        header.putShort((short) (1 + Math.floorMod(number - 1, MAX_PORT))).putShort((short) service);
        header.put(NAME).putShort((short) nameBytes.length).put(nameBytes);
        header.put(ID).putShort((short) idBytes.length).put(idBytes);
        return header.array();
    }
}
