package egoist.node.hosts;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;

/** The clocks of one process, which a test can set; see {@code native/clocks.c}. */
final class Clocks {
    private static final Path SOURCE = Path.of("src/test/resources/native/clocks.c");
    private static final int BYTES = 4096;

    private final Path file;

    private Clocks(Path file) {
        this.file = file;
    }

    /** Returns the missing prerequisite for controlling clocks, if any. */
    static Optional<String> missing() {
        return Files.exists(SOURCE) ? Optional.empty() : Optional.of("there is no " + SOURCE);
    }

    /** Gives a node controllable clocks. Must be called before the node is started. */
    static Clocks of(HostNode node, Path directory) throws IOException, InterruptedException {
        Path library = directory.resolve("clocks.so");
        if (!Files.exists(library)) {
            Hosts.run("cc", "-O2", "-shared", "-fPIC", "-o", library.toString(), SOURCE.toString(), "-ldl");
        }
        Path file = Files.write(directory.resolve(node.name + ".clocks"), new byte[BYTES]);
        node.withVariable("SLEPT", file.toString()).withVariable("LD_PRELOAD", library.toString());
        return new Clocks(file);
    }

    /**
     * Sets the clocks through the file that the process has memory-mapped.
     *
     * @param slept the total time for which the machine has been suspended
     * @param ahead the offset of its wall clock from the real time
     */
    void set(Duration slept, Duration ahead) throws IOException {
        ByteBuffer both = ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN);
        both.putLong(slept.toNanos()).putLong(ahead.toNanos());
        Files.write(file, both.array(), StandardOpenOption.WRITE);
    }
}
