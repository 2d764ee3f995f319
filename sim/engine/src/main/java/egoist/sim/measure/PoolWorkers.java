package egoist.sim.measure;

import egoist.protocol.landmark.Workers;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Runs the parts of a computation in parallel, on the calling thread and the JVM's common fork-join pool.
 *
 * @param count the number of parts
 */
public record PoolWorkers(int count) implements Workers {
    @Override
    public void run(IntConsumer part) {
        if (count == 1) {
            part.accept(0);
        } else {
            IntStream.range(0, count).parallel().forEach(part);
        }
    }
}
