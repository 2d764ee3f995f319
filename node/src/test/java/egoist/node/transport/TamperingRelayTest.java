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

/**
 * Whatever a relay does to the bytes of a circuit, applications get neither wrong data nor a false end. This also keeps the released
 * classes {@code Circuit} and {@code Splice} working.
 */
@Timeout(600)
class TamperingRelayTest {
    private static final int GOOD = 300_000;
    private static final int BLOCK = 1000;
    private static final int BLOCKS = 2000;

    /** Sends good bytes, lets the relay do its mischief once, and sends more until somebody resets. */
    private static void assertReset(CircuitRig.Mischief mischief) throws Exception {
        try (CircuitRig rig = new CircuitRig()) {
            say(rig.application, 0, GOOD);
            assertEquals(GOOD, hear(rig.service, GOOD));
            CircuitRig.Mischief honest = (data, length, out) -> out.write(data, 0, length);
            rig.relayDoes((data, length, out) -> {
                rig.relayDoes(honest);
                mischief.pass(data, length, out);
            });
            assertThrows(SocketException.class, () -> {
                for (int i = 0; i < BLOCKS; i++) {
                    say(rig.application, GOOD + i * BLOCK, BLOCK);
                }
                rig.application.getInputStream().read();
            });
            assertThrows(SocketException.class, () -> hear(rig.service, Integer.MAX_VALUE));
        }
    }

    private static byte at(int place) {
        return (byte) (place * 31 + place / 251);
    }

    private static void say(Socket socket, int from, int length) throws IOException {
        byte[] said = new byte[length];
        for (int i = 0; i < length; i++) {
            said[i] = at(from + i);
        }
        socket.getOutputStream().write(said);
    }

    /** Checks each byte as if it were the first; a clean end counts as one too. */
    private static int hear(Socket socket, int most) throws IOException {
        InputStream in = socket.getInputStream();
        byte[] heard = new byte[BLOCK];
        int place = most == GOOD ? 0 : GOOD;
        int all = 0;
        while (all < most) {
            int read = in.read(heard, 0, Math.min(heard.length, most - all));
            assertTrue(read >= 0, "a clean end after " + all + " bytes");
            for (int i = 0; i < read; i++) {
                assertEquals(at(place + all + i), heard[i], "a wrong byte");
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

    @Test
    void repeatedBytesResetTheStream() throws Exception {
        assertReset((data, length, out) -> {
            out.write(data, 0, length);
            out.write(data, 0, length);
        });
    }

    @Test
    void droppedBytesResetTheStream() throws Exception {
        assertReset((data, length, out) -> {});
    }
}
