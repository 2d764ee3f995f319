package egoist.benchmarks;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;

/**
 * Measures the CPU time of the application's threads, without the JIT compiler and the garbage collector. It keeps a
 * start time for each thread, because a single sum would shrink when a worker of an earlier run ends.
 */
final class CpuStopwatch {
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final Map<Long, Long> startNanos = new HashMap<>();

    CpuStopwatch() {
        for (long id : threads.getAllThreadIds()) {
            startNanos.put(id, threads.getThreadCpuTime(id));
        }
    }

    long nanos() {
        long sum = 0;
        for (long id : threads.getAllThreadIds()) {
            sum += Math.max(0, threads.getThreadCpuTime(id) - startNanos.getOrDefault(id, 0L));
        }
        return sum;
    }
}
