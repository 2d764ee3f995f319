package egoist.node.stream;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes whether an {@code IOException} was caused by the error EPIPE (broken pipe). Java gives this error no
 * exception type or code, only the operating system's message in the user's language. This class learns that message by
 * writing to a pipe that it has broken on purpose.
 */
final class BrokenPipe {
    private BrokenPipe() {}

    static boolean caused(IOException failure) {
        // Windows has no such error, and its pipes would teach the message of a reset.
        String known = System.getProperty("os.name").startsWith("Windows") ? null : provoke();
        return known != null && String.valueOf(failure.getMessage()).startsWith(known);
    }

    private static @Nullable String provoke() {
        try {
            Pipe pipe = Pipe.open();
            pipe.source().close();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                sink.write(ByteBuffer.allocate(1));
            } catch (IOException e) {
                return e.getMessage();
            }
        } catch (IOException e) {
            // Without a free descriptor the failure counts as a reset, which is the safe side.
        }
        return null;
    }
}
