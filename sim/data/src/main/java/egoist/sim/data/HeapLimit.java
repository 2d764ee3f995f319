package egoist.sim.data;

import egoist.sim.input.DataException;
import java.nio.file.Path;

/**
 * Rejects a data file with a clear error before its contents would exhaust the Java heap. The heap size only decides
 * whether a file is accepted; it never changes the values that are read.
 */
public final class HeapLimit {
    /**
     * The share of the maximum heap that a file's contents may occupy. It is below two thirds, which is all that the
     * serial and parallel garbage collectors provide for long-lived objects.
     */
    private static final double USABLE_SHARE = 0.6;

    private HeapLimit() {}

    /** @throws DataException if the heap cannot hold this many bytes of the file's contents */
    public static void require(Path file, long bytes) {
        long heap = Runtime.getRuntime().maxMemory();
        if (bytes > USABLE_SHARE * heap) {
            throw DataException.in(
                    file,
                    "is too large for the Java heap of " + (heap >> 20)
                            + " MB; raise the limit, for example with JDK_JAVA_OPTIONS=-Xmx4g");
        }
    }
}
