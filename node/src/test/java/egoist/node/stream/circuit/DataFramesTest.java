package egoist.node.stream.circuit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks that an application's data arrive unchanged, in frames that each fit in one TLS record. */
class DataFramesTest {
    @Test
    void everyLengthArrives() throws IOException {
        for (int length : new int[] {1, 100, Frame.MAX_DATA, Frame.MAX_DATA + 1, 9 * Frame.MAX_DATA + 5}) {
            byte[] said = new byte[length];
            new Random(length).nextBytes(said);
            InputStream application = new ByteArrayInputStream(said);
            ByteArrayOutputStream sent = new ByteArrayOutputStream();
            DataFrames data = new DataFrames();
            int writes = 0;
            while (data.read(application) >= 0) {
                data.write(sent);
                writes++;
                if (writes == 2) {
                    data.rest();
                }
            }
            assertArrayEquals(said, received(new ByteArrayInputStream(sent.toByteArray())));
        }
    }

    private static byte[] received(InputStream from) throws IOException {
        ByteArrayOutputStream heard = new ByteArrayOutputStream();
        Frame frame = new Frame();
        while (frame.read(from) != null) {
            assertEquals(FrameKind.DATA, frame.kind());
            heard.writeBytes(frame.data());
        }
        return heard.toByteArray();
    }
}
