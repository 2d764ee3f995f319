package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The deprecated classes {@code Circuit} and {@code Splice} still carry a stream, and reset it after tampering. */
@Timeout(600)
class RetiredCircuitTest {
    private static final int GOOD = 300_000;
    private static final int BLOCK = 1000;
    private static final int BLOCKS = 2000;

    /** Sends good bytes, lets the relay tamper once, and sends more until the stream is reset. */
    private static void assertReset(CircuitRig.Tampering tampering) throws Exception {
        try (CircuitRig rig = new CircuitRig()) {
            send(rig.application, 0, GOOD);
            assertEquals(GOOD, receive(rig.service, GOOD));
            CircuitRig.Tampering honest = (data, length, out) -> out.write(data, 0, length);
            rig.relayDoes((data, length, out) -> {
                rig.relayDoes(honest);
                tampering.pass(data, length, out);
            });
            assertThrows(SocketException.class, () -> {
                for (int i = 0; i < BLOCKS; i++) {
                    send(rig.application, GOOD + i * BLOCK, BLOCK);
                }
                rig.application.getInputStream().read();
            });
            assertThrows(SocketException.class, () -> receive(rig.service, Integer.MAX_VALUE));
        }
    }

    private static byte at(int position) {
        return (byte) (position * 31 + position / 251);
    }

    private static void send(Socket socket, int from, int length) throws IOException {
        byte[] data = new byte[length];
        for (int i = 0; i < length; i++) {
            data[i] = at(from + i);
        }
        socket.getOutputStream().write(data);
    }

    /**
     * Reads up to {@code most} bytes and checks each against the byte that was sent at its position. Fails on a wrong
     * byte or on a normal end of input.
     */
    private static int receive(Socket socket, int most) throws IOException {
        InputStream in = socket.getInputStream();
        byte[] buffer = new byte[BLOCK];
        int position = most == GOOD ? 0 : GOOD;
        int all = 0;
        while (all < most) {
            int read = in.read(buffer, 0, Math.min(buffer.length, most - all));
            assertTrue(read >= 0, "a clean end after " + all + " bytes");
            for (int i = 0; i < read; i++) {
                assertEquals(at(position + all + i), buffer[i], "a wrong byte");
            }
            all += read;
        }
        return all;
    }

    @Test
    void aChangedBitResetsTheStream() throws Exception {
        assertReset((data, length, out) -> {
            data[length / 2] ^= 1;
            out.write(data, 0, length);
        });
    }
}
