package egoist.node.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.rig.Await;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client for which tests write packets as the specification shows them, but without the remaining length: bytes in
 * hexadecimal, {@code 'strings'} that follow their length, and a {@code <payload>}.
 */
public final class RawClient implements AutoCloseable {
    private static final Pattern PART = Pattern.compile("'([^']*)'|<([^>]*)>|(\\w+)");
    private static final HexFormat HEX = HexFormat.of();

    private final Socket socket;
    private final DataInputStream in;

    public RawClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(Await.DEADLINE_MILLIS);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    static byte[] parse(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Matcher part = PART.matcher(text); part.find(); ) {
            if (part.group(1) != null) {
                byte[] string = part.group(1).getBytes(StandardCharsets.UTF_8);
                bytes.write(string.length >> 8);
                bytes.write(string.length);
                bytes.writeBytes(string);
            } else {
                bytes.writeBytes(
                        part.group(2) != null
                                ? part.group(2).getBytes(StandardCharsets.UTF_8)
                                : HEX.parseHex(part.group(3)));
            }
        }
        return bytes.toByteArray();
    }

    /** Adds the remaining length, and some zeros at the end. */
    static byte[] frame(byte[] packet, int zeros) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(packet[0]);
        int length = packet.length - 1 + zeros;
        for (; length >= 128; length /= 128) {
            bytes.write(length % 128 + 128);
        }
        bytes.write(length);
        bytes.write(packet, 1, packet.length - 1);
        return Arrays.copyOf(bytes.toByteArray(), bytes.size() + zeros);
    }

    /** Sends packets in one write. */
    public RawClient send(String... packets) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (String packet : packets) {
            bytes.writeBytes(frame(parse(packet), 0));
        }
        return write(bytes.toByteArray());
    }

    RawClient write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    int available() throws IOException {
        return in.available();
    }

    /** Returns the next packet without its remaining length. */
    byte[] read() throws IOException {
        byte type = in.readByte();
        int length = 0;
        for (int factor = 1, digit = 128; digit >= 128; factor *= 128) {
            digit = in.readUnsignedByte();
            length += digit % 128 * factor;
        }
        byte[] packet = new byte[1 + length];
        packet[0] = type;
        in.readFully(packet, 1, length);
        return packet;
    }

    public RawClient expect(String... packets) throws IOException {
        for (String packet : packets) {
            byte[] actual = read();
            assertEquals(
                    HEX.formatHex(parse(packet)),
                    HEX.formatHex(actual),
                    () -> new String(actual, StandardCharsets.UTF_8));
        }
        return this;
    }

    void expectInAnyOrder(String... packets) throws IOException {
        Set<String> expected = new HashSet<>();
        Set<String> actual = new HashSet<>();
        for (String packet : packets) {
            expected.add(HEX.formatHex(parse(packet)));
            actual.add(HEX.formatHex(read()));
        }
        assertEquals(expected, actual);
    }

    /** Returns the rest of a packet that must start with these bytes. */
    String expectStart(String start) throws IOException {
        byte[] expected = parse(start);
        byte[] actual = read();
        assertEquals(HEX.formatHex(expected), HEX.formatHex(Arrays.copyOf(actual, expected.length)));
        return new String(actual, expected.length, actual.length - expected.length, StandardCharsets.UTF_8);
    }

    public RawClient subscribe(String filter, int qos) throws IOException {
        return send("82 0001 '" + filter + "' 0" + qos).expect("90 0001 0" + qos);
    }

    /** Shows that the server has handled all earlier packets, and has sent nothing else. */
    public RawClient ping() throws IOException {
        return send("c0").expect("d0");
    }

    public void expectClosed() throws IOException {
        try (socket) {
            assertEquals(-1, in.read());
        } catch (SocketException e) {
            // The server has closed with unread input, which resets the connection.
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
