package egoist.node.stream;

import egoist.node.stream.rule.Target;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Reads an application's request to the node's SOCKS 5 proxy (RFC 1928), and writes the replies. It never reads past
 * the end of the request, so the application's first data remain available to the caller.
 */
final class SocksRequest {
    private static final int VERSION = 5;
    private static final int NO_AUTHENTICATION = 0;
    private static final int NO_METHOD = 0xFF;
    private static final int CONNECT = 1;
    private static final int NAME = 3;
    private static final int IPV4 = 1;
    private static final int IPV6 = 4;
    private static final int IPV4_BYTES = 4;
    private static final int IPV6_BYTES = 16;

    private SocksRequest() {}

    /**
     * The SOCKS reply codes (RFC 1928, section 6).
     */
    enum Reply {
        REACHED(0),
        FAILED(1),
        NOT_ALLOWED(2),
        NETWORK_UNREACHABLE(3),
        HOST_UNREACHABLE(4),
        REFUSED(5),
        COMMAND_UNKNOWN(7),
        ADDRESS_UNKNOWN(8);

        private final int number;

        Reply(int number) {
            this.number = number;
        }
    }

    /**
     * Thrown when the application requests something that this proxy does not support, after the error reply has been
     * sent.
     */
    static final class Unfit extends IOException {
        Unfit(String message) {
            super(message);
        }
    }

    /**
     * Negotiates the authentication method and reads the request.
     *
     * @throws Unfit if the request is not an unauthenticated CONNECT to a name
     * @throws IOException if the client does not speak SOCKS 5, or disconnects
     */
    static Target read(InputStream from, OutputStream to) throws IOException {
        DataInputStream in = new DataInputStream(from);
        if (in.readUnsignedByte() != VERSION) {
            // for example an HTTP request from a web page, which gets no reply
            throw new IOException("the client does not speak SOCKS 5");
        }
        byte[] methods = new byte[in.readUnsignedByte()];
        in.readFully(methods);
        boolean open = new String(methods, StandardCharsets.ISO_8859_1).indexOf(NO_AUTHENTICATION) >= 0;
        to.write(new byte[] {VERSION, (byte) (open ? NO_AUTHENTICATION : NO_METHOD)});
        if (!open) {
            throw new Unfit("an application offers only authenticated SOCKS methods, which the proxy does not support");
        }
        if (in.readUnsignedByte() != VERSION) {
            throw new IOException("the client does not speak SOCKS 5");
        }
        int command = in.readUnsignedByte();
        in.readUnsignedByte();
        String host = host(in, to);
        int port = in.readUnsignedShort();
        if (command != CONNECT) {
            refuse(to, Reply.COMMAND_UNKNOWN, "an application sent a SOCKS command other than CONNECT");
        }
        return new Target(host, port);
    }

    private static String host(DataInputStream in, OutputStream to) throws IOException {
        int kind = in.readUnsignedByte();
        if (kind == NAME) {
            byte[] name = new byte[in.readUnsignedByte()];
            in.readFully(name);
            return decode(name);
        }
        if (kind == IPV4 || kind == IPV6) {
            in.readFully(new byte[kind == IPV4 ? IPV4_BYTES : IPV6_BYTES]);
            in.readUnsignedShort();
        }
        refuse(
                to,
                Reply.ADDRESS_UNKNOWN,
                "an application requested an IP address, but the proxy accepts only member names: let the"
                        + " proxy resolve names (curl --socks5-hostname)");
        return "";
    }

    /** Decodes a name. SOCKS specifies no encoding: most clients send UTF-8, and the JDK sends ISO 8859-1. */
    private static String decode(byte[] name) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(name))
                    .toString();
        } catch (CharacterCodingException e) {
            return new String(name, StandardCharsets.ISO_8859_1);
        }
    }

    private static void refuse(OutputStream to, Reply reply, String why) throws IOException {
        write(reply, to);
        throw new Unfit(why);
    }

    /** Sends a reply to the application. */
    static void write(Reply reply, OutputStream to) throws IOException {
        to.write(new byte[] {VERSION, (byte) reply.number, 0, IPV4, 0, 0, 0, 0, 0, 0});
    }
}
