package egoist.node.driver;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.node.runtime.NodeCounters;
import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.WallClock;
import egoist.protocol.partialview.Roster;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.random.SplitMix64;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs a driver on a clock that only the test advances. A jump of that clock is a stall of the whole process. */
@Timeout(120)
class PeerDriverTest {
    private static final long SECOND = 1_000_000;

    private final AtomicLong micros = new AtomicLong();
    private final BlockingQueue<Long> readings = new LinkedBlockingQueue<>();
    private final BlockingQueue<RuntimeException> failures = new LinkedBlockingQueue<>();
    private final NodeCounters counters = new NodeCounters();
    private final PeerDriver driver = new PeerDriver(
            new NodeThreads("test", counters, event -> {}),
            new WallClock(() -> 0, 0, this::readNanos, false),
            counters,
            new PeerSetup(
                    environment -> new Roster(environment, new SplitMix64(1)),
                    new BestResponse(),
                    problem -> problem,
                    id -> "peer " + id,
                    60_000_000),
            new PeerOutputs((to, message) -> {}, change -> {}, () -> {}, duration -> {}, failures::add));

    private long readNanos() {
        long now = micros.get();
        readings.add(now);
        return TimeUnit.MICROSECONDS.toNanos(now);
    }

    @AfterEach
    void close() {
        driver.close();
    }

    @Test
    void thePeerSeesNoStallDuringOrBetweenInputs() throws Exception {
        driver.start();
        SplitMix64 random = new SplitMix64(7);
        long running = 0;
        for (int step = 0; step < 200; step++) {
            boolean stalls = random.nextBoolean();
            long jump = stalls ? random.nextLong(2 * SECOND, 600 * SECOND) : random.nextLong(SECOND);
            running += stalls ? 0 : jump;
            if (random.nextBoolean()) {
                driver.run(() -> micros.addAndGet(jump));
            } else {
                micros.addAndGet(jump);
            }
            assertEquals(running, driver.ask(driver::nowMicros).get(), "step " + step);
            assertEquals(micros.get() - running, driver.stalledMicros());
        }
    }

    @Test
    void aLateStartAndASlowInputAreNoStalls() throws Exception {
        micros.set(10 * SECOND);
        driver.start();
        driver.ask(() -> assertDoesNotThrow(this::workForThreeSeconds)).get();
        assertEquals(13 * SECOND, driver.ask(driver::nowMicros).get());
        assertEquals(0, driver.stalledMicros());
    }

    /** Waits after each second until another thread has read the clock, as it would in a running process. */
    private long workForThreeSeconds() throws InterruptedException {
        long read = 0;
        for (int second = 0; second < 3; second++) {
            long now = micros.addAndGet(SECOND);
            while (read < now) {
                read = readings.take();
            }
        }
        return read;
    }

    @Test
    void aQuestionThatThrowsFailsItsAnswerAndIsReported() throws Exception {
        driver.start();
        RuntimeException bug = new IllegalStateException("a bug");
        CompletableFuture<Object> answer = driver.ask(() -> {
            throw bug;
        });
        assertSame(bug, failures.take());
        assertSame(
                bug,
                assertThrows(CompletionException.class, () -> answer.getNow("pending"))
                        .getCause());
        assertEquals("next", driver.ask(() -> "next").get());
    }
}
