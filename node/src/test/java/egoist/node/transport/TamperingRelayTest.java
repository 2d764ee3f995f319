package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whatever a relay does with bytes, applications never get a wrong one, nor an end that is none. */
@Timeout(60)
class TamperingRelayTest {
    /** What the system itself may keep at the sockets of a way, up to 32 MiB at each receiver. */
    private static final long SYSTEM_BUFFERS = 160L << 20;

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
                    TimeUnit.MILLISECONDS.sleep(1);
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

    /** The node that looks after circuits asks each half second. */
    @Test
    void heldBackBytesResetTheStreamAfterFifteenSeconds() throws Exception {
        try (CircuitRig rig = new CircuitRig()) {
            rig.relayDoes((data, length, out) -> {});
            say(rig.application, 0, BLOCK);
            // Silence counts only once the circuit's own thread reads.
            long began = System.nanoTime();
            while (!rig.entry.isSilent(System.nanoTime() + TimeUnit.SECONDS.toNanos(16))) {
                assertTrue(System.nanoTime() - began < TimeUnit.SECONDS.toNanos(5), "16 s count as no silence");
                TimeUnit.MILLISECONDS.sleep(1);
            }
            assertFalse(rig.entry.isSilent(System.nanoTime()));
            rig.entry.close();
            assertThrows(
                    SocketException.class,
                    () -> rig.application.getInputStream().read());
            assertThrows(
                    SocketException.class, () -> rig.service.getInputStream().read());
        }
    }

    @Test
    @Tag("live")
    @Timeout(400)
    void aHalfClosedStreamThatIsSilentEndsAfterFiveMinutes() throws Exception {
        try (CircuitRig rig = new CircuitRig()) {
            rig.application.shutdownOutput();
            assertEquals(-1, rig.service.getInputStream().read());
            long began = System.nanoTime();
            rig.application.setSoTimeout(0);
            assertThrows(
                    SocketException.class,
                    () -> rig.application.getInputStream().read());
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
            assertTrue(seconds >= 299 && seconds < 320, seconds + " s");
        }
    }

    /** Nobody keeps what a slow reader does not take: the sender stands still. */
    @Test
    void aSlowReaderStopsTheSender() throws Exception {
        try (CircuitRig rig = new CircuitRig()) {
            AtomicLong said = new AtomicLong();
            Thread sender = new Thread(() -> {
                try {
                    byte[] block = new byte[BLOCK];
                    while (true) {
                        rig.application.getOutputStream().write(block);
                        said.addAndGet(BLOCK);
                    }
                } catch (IOException e) {
                    // The end of the test.
                }
            });
            sender.setDaemon(true);
            sender.start();
            long before = -1;
            while (said.get() != before || before == 0) {
                before = said.get();
                TimeUnit.MILLISECONDS.sleep(500);
            }
            assertTrue(before < SYSTEM_BUFFERS, before + " bytes are on their way");
            rig.service.getInputStream().skipNBytes(before);
        }
    }
}
