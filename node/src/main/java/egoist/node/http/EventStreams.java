package egoist.node.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import egoist.node.view.Feed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Serves the node's events as server-sent events. Each client has a thread that waits on the {@link Feed}. A client
 * that reconnects sends the number of the last event it saw, and receives the later events that are still stored.
 */
final class EventStreams implements AutoCloseable {
    private static final int MAX_READERS = 16;
    /** The number of past events that a new client receives. */
    private static final int HISTORY = 500;

    /** How long a stopping node waits for clients to receive its last events. */
    private static final long CLOSING_MILLIS = 5000;

    /** The HTTP header that identifies this run of the node. Event numbers restart with each run. */
    private static final String RUN = "Egoist-Run";

    private static final long KEEP_ALIVE_MILLIS = 10_000;

    private final String run = UUID.randomUUID().toString();
    private final Feed feed;
    private final LongRequests readers;

    EventStreams(Feed feed, ThreadPoolExecutor workers) {
        this.readers = new LongRequests(workers, MAX_READERS);
        this.feed = feed;
    }

    /** Returns whether the request asks for server-sent events. */
    static boolean isWanted(HttpExchange exchange) {
        String accept = exchange.getRequestHeaders().getFirst("Accept");
        return exchange.getRequestURI().getPath().equals("/v1/events")
                && accept != null
                && accept.contains("text/event-stream");
    }

    /**
     * Serves events until the response ends. Returns false if there are too many clients or no thread can be created.
     */
    boolean open(HttpExchange exchange) throws IOException {
        return readers.run(() -> serve(exchange));
    }

    private void serve(HttpExchange exchange) throws IOException, InterruptedException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/event-stream; charset=utf-8");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.getResponseHeaders().set(RUN, run);
            // Fix the start position before sending the headers, so that the client misses no event that happens after
            // it connects.
            long seen = start(exchange.getRequestHeaders());
            exchange.sendResponseHeaders(200, 0);
            OutputStream out = exchange.getResponseBody();
            write(out, "retry: 1000\n\n");
            boolean lastRound = false;
            while (!lastRound) {
                lastRound = feed.isClosed();
                for (Feed.Entry entry : feed.after(seen, Integer.MAX_VALUE)) {
                    write(
                            out,
                            "id: " + entry.sequence() + "\nevent: happened\ndata: " + Documents.event(entry) + "\n\n");
                    seen = entry.sequence();
                }
                if (!feed.await(seen, KEEP_ALIVE_MILLIS) && !feed.isClosed()) {
                    write(out, ": still here\n\n");
                }
            }
        }
    }

    /** Returns the number of the event after which a client's stream starts. */
    private long start(Headers request) {
        String last = request.getFirst("Last-Event-ID");
        if (last == null || !last.matches("[0-9]{1,18}")) {
            return Math.max(0, feed.newest() - HISTORY);
        }
        // Browsers do not send the run header, but an event number that has not been reached yet also reveals a
        // restart.
        String theirs = request.getFirst(RUN);
        boolean restarted = (theirs != null && !theirs.equals(run)) || Long.parseLong(last) > feed.newest();
        return restarted ? 0 : Long.parseLong(last);
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    @Override
    public void close() {
        feed.close();
        readers.finish(CLOSING_MILLIS);
    }
}
