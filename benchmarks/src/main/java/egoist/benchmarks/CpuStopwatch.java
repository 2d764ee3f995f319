package egoist.benchmarks;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;

/**
 * The CPU time of living threads since a start, without the compiler and the collector. Each thread has its own start, since a
 * worker of an earlier run may end meanwhile and take its time out of a sum.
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
