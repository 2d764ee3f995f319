package egoist.benchmarks;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CpuStopwatchTest {
    private static final long WORK_NANOS = 50_000_000;

    @Test
    void aThreadThatEndsTakesNoTimeAway() throws InterruptedException {
        Phaser both = new Phaser(2);
        Thread earlier = new Thread(() -> {
            work();
            both.arriveAndAwaitAdvance();
            both.arriveAndAwaitAdvance();
        });
        earlier.start();
        both.arriveAndAwaitAdvance();
        CpuStopwatch stopwatch = new CpuStopwatch();
        both.arriveAndAwaitAdvance();
        earlier.join();
        work();
        long nanos = stopwatch.nanos();
        assertTrue(nanos >= WORK_NANOS, nanos + " ns");
    }

    private static void work() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long until = threads.getCurrentThreadCpuTime() + WORK_NANOS;
        while (threads.getCurrentThreadCpuTime() < until) {
            Thread.onSpinWait();
        }
    }
}
