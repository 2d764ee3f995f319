package egoist.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import egoist.node.view.NodeEvent;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class NodeThreadsTest {
    private final NodeCounters counters = new NodeCounters();
    private final List<NodeEvent> events = new CopyOnWriteArrayList<>();
    private final NodeThreads threads = new NodeThreads("n1", counters, events::add);

    private long counted(String reason) {
        return counters.traffic(0).rejected().getOrDefault(reason, 0L);
    }

    @Test
    void aStandingThreadSurvivesErrorsAndBacksOff() throws Exception {
        AtomicInteger rounds = new AtomicInteger();
        CountDownLatch well = new CountDownLatch(1);
        NodeThreads.Standing standing = threads.standing("accept", "accept-failed", () -> {
            switch (rounds.incrementAndGet()) {
                case 1 -> throw new OutOfMemoryError("unable to create native thread");
                case 2 -> throw new IllegalStateException("a bug");
                case 3, 4, 5, 6 -> throw new IOException("Too many open files");
                default -> {
                    well.countDown();
                    Thread.sleep(Await.DEADLINE_MILLIS);
                }
            }
        });
        long began = System.nanoTime();
        standing.start();
        assertTrue(well.await(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS));
        assertTrue(System.nanoTime() - began >= 300_000_000L, "5 + 10 + 20 + 40 + 80 + 160 ms of pauses");
        assertEquals(6, counted("accept-failed"));
        assertEquals("accept: Too many open files", events.get(5).detail());
        assertEquals(List.of(), threads.missing());
        standing.end();
        standing.join();
        assertEquals(List.of(), threads.missing(), "ended on purpose");
    }

    @Test
    void aTaskThatFailsIsReported() throws Exception {
        assertTrue(threads.begin("dial 1", () -> {
            throw new IllegalStateException("a bug");
        }));
        while (events.isEmpty()) {
            Thread.sleep(5);
        }
        assertTrue(events.get(0).detail().startsWith("dial 1: java.lang.IllegalStateException: a bug at"), "" + events);
        assertEquals(1, counted("thread-failed"));
    }

    /** Recognizes a virtual thread by its class name, because Java 17 has no {@code Thread.isVirtual}. */
    @Test
    void tasksUseVirtualThreadsFromJava24() throws Exception {
        CompletableFuture<String> ranOn = new CompletableFuture<>();
        assertTrue(threads.begin("dial 1", () -> {
            Thread current = Thread.currentThread();
            ranOn.complete(current.getName() + " " + current.isDaemon() + " "
                    + current.getClass().getSimpleName());
        }));
        String type = Runtime.version().feature() >= 24 ? "VirtualThread" : "Thread";
        assertEquals("egoist n1 dial 1 true " + type, ranOn.get(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS));
    }
}
