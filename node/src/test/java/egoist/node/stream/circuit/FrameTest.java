package egoist.node.stream.circuit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class FrameTest {
    private static byte[] written(Frame frame) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        frame.write(out);
        return out.toByteArray();
    }

    @Test
    void whatIsWrittenIsRead() throws IOException {
        for (FrameKind kind : FrameKind.values()) {
            for (int length : new int[] {0, 1, 255, 256, Frame.MAX_DATA}) {
                byte[] data = new byte[length];
                Arrays.fill(data, (byte) length);
                byte[] bytes = written(Frame.of(kind, data));
                assertEquals(3 + length, bytes.length);
                ByteArrayInputStream in = new ByteArrayInputStream(bytes);
                Frame read = new Frame();
                assertNotNull(read.read(in));
                assertEquals(kind, read.kind());
                assertArrayEquals(data, read.data());
                assertNull(new Frame().read(in));
            }
        }
    }

    @Test
    void aTruncatedFrameIsAnError() throws IOException {
        byte[] bytes = written(Frame.of(FrameKind.DATA, new byte[10]));
        for (int length = 1; length < bytes.length; length++) {
            ByteArrayInputStream in = new ByteArrayInputStream(bytes, 0, length);
            assertThrows(EOFException.class, () -> new Frame().read(in));
        }
    }

    @Test
    void malformedFramesAreRejected() {
        for (byte[] bytes : new byte[][] {{99, 0, 0}, {-1, 0, 0}, {3, -1, -1}, {3, 0x3F, -2}}) {
            assertThrows(IOException.class, () -> new Frame().read(new ByteArrayInputStream(bytes)));
        }
    }

    @Test
    void refusalsOfLaterVersionsAreUnderstoodAsSuch() {
        Refusal down = new Refusal(Refusal.Reason.SERVICE_DOWN, "connection refused");
        assertEquals(down, Refusal.decode(down.encode()));
        assertEquals(new Refusal(Refusal.Reason.OTHER, "x y"), Refusal.decode(new byte[] {77, 'x', 7, 'y'}));
        assertEquals(new Refusal(Refusal.Reason.OTHER, ""), Refusal.decode(new byte[0]));
    }
}
