package egoist.node.http;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.slf4j.LoggerFactory;

/**
 * Slows down the accept loop of the JDK's HTTP server when the process has no file descriptors left. The server
 * retries immediately and would spin. Its only hook is the log record that it writes on the accepting thread, so this
 * log handler sleeps there.
 */
final class AcceptPause extends Handler {
    /** A strong reference, because the JDK garbage-collects unreferenced loggers with their handlers. */
    private static final Logger SERVER = Logger.getLogger("com.sun.net.httpserver");

    private static final long PAUSE_MILLIS = 100;
    private static final long LOG_PERIOD_NANOS = 60_000_000_000L;

    private final AtomicLong loggedNanos = new AtomicLong(System.nanoTime() - LOG_PERIOD_NANOS);

    private AcceptPause() {}

    /** Installs the handler once for all HTTP servers of this process. */
    static synchronized void set() {
        if (Arrays.stream(SERVER.getHandlers()).noneMatch(AcceptPause.class::isInstance)) {
            SERVER.setLevel(Level.FINER);
            SERVER.addHandler(new AcceptPause());
        }
    }

    @Override
    public void publish(LogRecord line) {
        if (!(line.getThrown() instanceof IOException error)
                || Arrays.stream(error.getStackTrace())
                        .noneMatch(frame -> frame.getMethodName().equals("accept")
                                && frame.getClassName().contains("ServerSocketChannel"))) {
            return;
        }
        long now = System.nanoTime();
        long logged = loggedNanos.get();
        if (now - logged >= LOG_PERIOD_NANOS && loggedNanos.compareAndSet(logged, now)) {
            LoggerFactory.getLogger(AcceptPause.class)
                    .warn("the HTTP API cannot accept connections: {}", error.getMessage());
        }
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
