package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.stream.tcp.FrameType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class FrameReaderTest {
    private final ByteArrayOutputStream wire = new ByteArrayOutputStream();

    private void write(FrameType type, byte[] body) {
        wire.writeBytes(new byte[] {(byte) type.ordinal(), (byte) (body.length >> 8), (byte) body.length});
        wire.writeBytes(body);
    }

    private void writeFullFrames(int count) {
        for (int i = 0; i < count; i++) {
            write(FrameType.DATA, new byte[FrameType.MAX_BODY]);
        }
    }

    @Test
    void joiningKeepsEveryByteAndThePositionOfEveryOtherFrame() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        for (int i = 0; i < 500; i++) {
            FrameType type = random.nextInt(6) == 0 ? FrameType.ACK : FrameType.DATA;
            byte[] body = new byte[random.nextBoolean() ? FrameType.MAX_BODY : random.nextInt(FrameType.MAX_BODY)];
            random.nextBytes(body);
            write(type, body);
            expected.writeBytes(type == FrameType.DATA ? new byte[0] : new byte[] {'!'});
            expected.writeBytes(body);
        }
        ByteArrayInputStream in = new ByteArrayInputStream(wire.toByteArray());
        FrameReader frames =
                new FrameReader(in, () -> random.nextInt(4) == 0 ? 0 : in.available(), random::nextBoolean);
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        while (in.available() > 0) {
            read.writeBytes(frames.next() == FrameType.DATA ? new byte[0] : new byte[] {'!'});
            read.write(frames.body(), 0, frames.length());
        }
        assertArrayEquals(expected.toByteArray(), read.toByteArray());
    }

    @Test
    void joinsAtMostEightFramesAndOnlyThoseThatHaveArrived() throws IOException {
        writeFullFrames(11);
        ByteArrayInputStream in = new ByteArrayInputStream(wire.toByteArray());
        FrameReader frames = new FrameReader(in, () -> in.available() - 1, () -> true);
        frames.next();
        assertEquals(FrameReader.MAX_JOINED, frames.length());
        frames.next();
        assertEquals(2 * FrameType.MAX_BODY, frames.length());
    }

    @Test
    void releasesTheLargeBufferWhenTheBulkTransferEnds() throws IOException {
        writeFullFrames(9);
        ByteArrayInputStream in = new ByteArrayInputStream(wire.toByteArray());
        AtomicBoolean bulk = new AtomicBoolean(true);
        FrameReader frames = new FrameReader(in, in::available, bulk::get);
        frames.next();
        bulk.set(false);
        frames.next();
        assertTrue(frames.body().length <= FrameType.HEADER + FrameType.MAX_BODY);
    }

    @Test
    void rejectsAnOversizedFrameBehindData() {
        writeFullFrames(1);
        write(FrameType.DATA, new byte[FrameType.MAX_BODY + 1]);
        ByteArrayInputStream in = new ByteArrayInputStream(wire.toByteArray());
        assertThrows(IOException.class, new FrameReader(in, in::available, () -> true)::next);
    }
}
