package egoist.node.transport.link;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.transport.socket.BatchingOutputStream;
import egoist.node.transport.socket.ReadAhead;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** Checks that the read-ahead buffer and the batching of writes pass all bytes on unchanged. */
class HopBuffersTest {
    private static final int RECORD = 16_406;

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(4).nextBytes(bytes);
        return bytes;
    }

    @Test
    void readingAheadGivesTheSameBytesInFewerReads() throws IOException {
        byte[] sent = bytes(100 * RECORD + 7);
        int[] reads = {0};
        InputStream counted = new ByteArrayInputStream(sent) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                reads[0]++;
                return super.read(into, offset, length);
            }
        };
        Semaphore permits = new Semaphore(1);
        ReadAhead ahead = new ReadAhead(counted, permits);
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        byte[] part = ahead.readNBytes(5);
        while (part.length > 0) {
            received.writeBytes(part);
            part = ahead.readNBytes(received.size() % 2 == 0 ? 5 : RECORD - 5);
        }
        assertArrayEquals(sent, received.toByteArray());
        assertEquals(0, ahead.available());
        assertEquals(-1, ahead.read());
        assertEquals(true, reads[0] < 60, reads[0] + " reads");
        ahead.close();
        assertEquals(1, permits.availablePermits());
    }

    @Test
    void heldBackRecordsLeaveTogetherAndOthersAtOnce() throws IOException {
        List<Integer> writes = new ArrayList<>();
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        BatchingOutputStream out = new BatchingOutputStream(new OutputStream() {
            @Override
            public void write(int one) {
                throw new AssertionError("a byte alone");
            }

            @Override
            public void write(byte[] data, int offset, int length) {
                writes.add(length);
                received.write(data, offset, length);
            }
        });
        byte[] sent = bytes(6 * RECORD + 1);
        out.write(sent, 0, RECORD);
        out.hold();
        for (int i = 1; i < 6; i++) {
            out.write(sent, i * RECORD, RECORD);
        }
        assertEquals(List.of(RECORD), writes, "a held write never reaches the socket");
        out.send();
        out.write(sent[6 * RECORD]);
        out.send();
        assertEquals(List.of(RECORD, 5 * RECORD, 1), writes);
        assertArrayEquals(sent, received.toByteArray());
    }
}
