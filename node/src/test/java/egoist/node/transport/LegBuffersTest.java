package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What a leg reads ahead and holds back changes no byte. */
class LegBuffersTest {
    private static final int RECORD = 16_406;

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(4).nextBytes(bytes);
        return bytes;
    }

    @Test
    void readingAheadGivesTheSameBytesInFewerReads() throws IOException {
        byte[] said = bytes(100 * RECORD + 7);
        int[] reads = {0};
        InputStream counted = new ByteArrayInputStream(said) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                reads[0]++;
                return super.read(into, offset, length);
            }
        };
        ReadAhead ahead = new ReadAhead(counted);
        ByteArrayOutputStream heard = new ByteArrayOutputStream();
        byte[] part = ahead.readNBytes(5);
        while (part.length > 0) {
            heard.writeBytes(part);
            part = ahead.readNBytes(heard.size() % 2 == 0 ? 5 : RECORD - 5);
        }
        assertArrayEquals(said, heard.toByteArray());
        assertEquals(0, ahead.available());
        assertEquals(-1, ahead.read());
        assertEquals(true, reads[0] < 60, reads[0] + " reads");
    }

    @Test
    void heldBackRecordsLeaveTogetherAndOthersAtOnce() throws IOException {
        List<Integer> writes = new ArrayList<>();
        ByteArrayOutputStream heard = new ByteArrayOutputStream();
        BatchingOutputStream out = new BatchingOutputStream(new OutputStream() {
            @Override
            public void write(int one) {
                throw new AssertionError("a byte alone");
            }

            @Override
            public void write(byte[] data, int offset, int length) {
                writes.add(length);
                heard.write(data, offset, length);
            }
        });
        byte[] said = bytes(6 * RECORD + 1);
        out.write(said, 0, RECORD);
        out.gather();
        for (int i = 1; i < 6; i++) {
            out.write(said, i * RECORD, RECORD);
        }
        assertEquals(List.of(RECORD, 4 * RECORD), writes, "there is room for four");
        out.send();
        out.write(said[6 * RECORD]);
        assertEquals(List.of(RECORD, 4 * RECORD, RECORD, 1), writes);
        assertArrayEquals(said, heard.toByteArray());
    }
}
