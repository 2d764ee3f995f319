package egoist.node.transport.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the encoding of probes and frames. */
class ProbeRecordTest {
    private static final int TAG = ProbeRecord.tag("test");

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void probesRoundTripAndAnyFlippedBitIsDetected(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        byte[] key = new byte[32];
        random.nextBytes(key);
        ProbeRecord probe = new ProbeRecord(
                ProbeRecord.PONG,
                new GlobalId(random.nextLong(), random.nextLong()),
                random.nextLong(),
                random.nextLong(),
                ProbeRecord.pack(1234, 567));
        byte[] bytes = probe.encode(TAG, key);
        assertEquals(ProbeRecord.BYTES, bytes.length);
        assertEquals(probe, ProbeRecord.decode(bytes, bytes.length, TAG), "seed " + seed);
        assertEquals(1234, probe.loadThousandths());
        assertEquals(567, probe.heldMicros());
        assertTrue(ProbeRecord.authentic(bytes, key));
        assertNull(ProbeRecord.decode(bytes, bytes.length, ProbeRecord.tag("other")));
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        assertFalse(ProbeRecord.authentic(bytes, key), "seed " + seed);
    }

    /** The encoding must equal these exact bytes, because nodes of released versions read and write them. */
    @Test
    void probesLookAsReleased() {
        ProbeRecord probe = new ProbeRecord(ProbeRecord.PONG, new GlobalId(1, 2), 3, 4, ProbeRecord.pack(1234, 567));
        assertEquals(
                "e60701029f86d081000000000000000100000000000000020000000000000003"
                        + "0000000000000004000004d200000237ac47359fc41f0d8ef03f28b8ff4f4d24",
                HexFormat.of().formatHex(probe.encode(TAG, new byte[32])));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void randomBytesAreAFrameOrRefusedWithTheFramersOwnError(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 2000; round++) {
            byte[] bytes = new byte[random.nextInt(80)];
            random.nextBytes(bytes);
            if (bytes.length > 2 && random.nextBoolean()) {
                bytes[0] = 0;
                bytes[1] = 0;
                bytes[2] = 0;
            }
            try {
                byte[] body = Frames.read(new ByteArrayInputStream(bytes), 64, () -> {});
                assertTrue(body == null || (body.length >= 1 && body.length <= 64), "seed " + seed);
            } catch (Frames.BadFrame | EOFException e) {
                assertTrue(e.getMessage() != null, "seed " + seed);
            }
        }
    }

    @Test
    void aSlowNeighbourMissesWhatWasSuperseded() throws InterruptedException {
        Outbox outbox = new Outbox(10_000, frame -> {});
        assertTrue(outbox.offer(OutgoingFrame.flood(new byte[100], "announcement", 7)));
        assertTrue(outbox.offer(OutgoingFrame.flood(new byte[200], "announcement", 7)));
        assertTrue(outbox.offer(OutgoingFrame.of(new byte[50], "nack")));
        assertEquals(50 + 4, frame(outbox));
        assertEquals(200 + 4, frame(outbox));
        assertTrue(outbox.isEmpty());
        assertFalse(outbox.offer(OutgoingFrame.of(new byte[10_001], "sync")));
        assertEquals("[0, 0, 0, 1, 9]", Arrays.toString(Frames.of(new byte[] {9})));
    }

    private static int frame(Outbox outbox) throws InterruptedException {
        OutgoingFrame next = outbox.take();
        return next == null ? -1 : next.frame().length;
    }
}
