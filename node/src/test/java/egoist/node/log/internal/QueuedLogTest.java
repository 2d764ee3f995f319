package egoist.node.log.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.LoggerContext;
import egoist.node.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QueuedLogTest {
    private static final int UNLIMITED = 1 << 30;

    /** The reader takes one line for each permit. */
    private final Semaphore permits = new Semaphore(0);

    private final ByteArrayOutputStream read = new ByteArrayOutputStream();
    private final PrintStream pipe = new PrintStream(read, true, StandardCharsets.UTF_8) {
        @Override
        public void flush() {
            permits.acquireUninterruptibly();
        }
    };
    private final LoggerContext context = new LoggerContext();
    private final QueuedLog log =
            new QueuedLog(pipe, pipe, LogSetup.encoder(context, false), LogSetup.encoder(context, true));
    private final PrintStream err = new PrintStream(log.err, true, StandardCharsets.UTF_8);

    private String readUntil(String end) throws Exception {
        permits.release(UNLIMITED);
        log.drain();
        Await.until(end, () -> read.toString(StandardCharsets.UTF_8).contains(end), read::size);
        return read.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true", "3, false"})
    void eachLineArrivesInOrderOrIsCountedInItsPlaceAndTheLastArrives(int seed, boolean json) throws Exception {
        Random random = new Random(seed);
        log.useJson(json);
        for (int number = 0; number < 1000; number++) {
            err.println(number + " \"\\\t" + "x".repeat(random.nextInt(4000)));
            permits.release(random.nextInt(100) == 0 ? random.nextInt(10) : 0);
        }
        err.print("1000 fatal");
        List<String> lines = readUntil("fatal").lines().toList();
        int next = 0;
        for (String line : lines) {
            String text =
                    json ? JsonMapper.shared().readTree(line).path("message").asString() : line;
            String[] gap = text.split("lines dropped: ", 2);
            assertTrue(gap.length == 2 || text.startsWith(next + " "), text);
            next += gap.length == 2 ? Integer.parseInt(gap[1].strip()) : 1;
        }
        assertEquals(1001, next);
        assertTrue(lines.size() < 900, "the queue is bounded");
    }

    @Test
    void aHugeLineArrivesUnchanged() throws Exception {
        String line = "x".repeat(200_000) + "end\n";
        err.print(line);
        assertEquals(line, readUntil("end"));
    }
}
