package egoist.node.http;

import com.sun.net.httpserver.HttpExchange;
import egoist.node.http.internal.Lines;
import egoist.node.http.internal.SlowClientLimits;
import egoist.node.topic.Topics;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.node.ObjectNode;

/**
 * Publishes the bodies of requests. A publisher that is too fast waits for its response. Every
 * response says how many of the request's messages were published, so that a client can send the others again.
 */
final class Publications implements AutoCloseable {
    private static final int MAX_PUBLISHERS = 16;
    private static final int MAX_BODY = Topics.MAX_MESSAGE_BYTES + Lines.MAX_ENDING;
    /** The memory for the bodies of all requests together. */
    private static final int MEMORY = 3 * MAX_BODY;
    /** The wait for memory, which must leave time to receive the body. */
    private static final long MEMORY_WAIT_MILLIS = SlowClientLimits.REQUEST_SECONDS * 1000L / 2;

    private static final long CLOSING_MILLIS = 1000;
    private static final String BUSY = "too many publishers are waiting; try again";
    private static final String TOO_LARGE =
            "a message or request has at most " + Topics.MAX_MESSAGE_BYTES + " bytes (4 MiB)";

    private final Topics topics;
    private final Duration timeout;
    private final LongRequests requests;
    private final Semaphore memory = new Semaphore(MEMORY, true);

    /**
     * Creates the handler.
     *
     * @param timeout how long one request may be slowed
     */
    Publications(Topics topics, Duration timeout, ThreadPoolExecutor workers) {
        this.requests = new LongRequests(workers, MAX_PUBLISHERS);
        this.topics = topics;
        this.timeout = timeout;
    }

    void accept(HttpExchange exchange, String topic, boolean lines) throws IOException {
        if (!requests.run(() -> serve(exchange, topic, lines))) {
            refuse(exchange, 429, BUSY);
        }
    }

    private void serve(HttpExchange exchange, String topic, boolean lines) throws IOException, InterruptedException {
        long length = declaredLength(exchange);
        int reserved = length < 0 || length > MAX_BODY ? MAX_BODY : (int) length;
        if (length > MAX_BODY) {
            refuse(exchange, 413, TOO_LARGE);
        } else if (!memory.tryAcquire(reserved, MEMORY_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
            refuse(exchange, 429, BUSY);
        } else {
            try {
                receive(exchange, reserved, topic, lines);
            } finally {
                memory.release(reserved);
            }
        }
    }

    /** Returns the length of the body, or -1 if it is chunked. The server has checked both headers. */
    private static long declaredLength(HttpExchange exchange) {
        if (exchange.getRequestHeaders().containsKey("Transfer-Encoding")) {
            return -1;
        }
        String length = exchange.getRequestHeaders().getFirst("Content-Length");
        return length == null ? 0 : Long.parseLong(length);
    }

    /** Publishes only after the whole body has arrived, so that a broken request publishes nothing. */
    private void receive(HttpExchange exchange, int limit, String topic, boolean lines)
            throws IOException, InterruptedException {
        InputStream in = exchange.getRequestBody();
        byte[] body = in.readNBytes(limit);
        if (in.read() >= 0) {
            refuse(exchange, 413, TOO_LARGE);
        } else {
            publish(topic, body, lines).sendTo(exchange);
        }
    }

    private Reply publish(String topic, byte[] body, boolean split) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Lines lines = new Lines(body);
        int published = 0;
        try {
            for (; split ? lines.hasNext() : published == 0; published++) {
                byte[] message = split ? lines.next() : body;
                long left = deadline - System.nanoTime();
                if (message.length > Topics.MAX_MESSAGE_BYTES) {
                    return reply(413, published, TOO_LARGE);
                }
                if (left <= 0 || !topics.publish(topic, message, Duration.ofNanos(left))) {
                    return reply(
                            429, published, "the node cannot publish this fast; send the remaining messages again");
                }
            }
            return reply(200, published, "");
        } catch (IllegalArgumentException e) {
            return reply(400, published, String.valueOf(e.getMessage()));
        } catch (IllegalStateException e) {
            return reply(503, published, String.valueOf(e.getMessage()));
        }
    }

    /** Reads the body first. Closing a connection with unread input resets it, and the client would lose the response. */
    private static void refuse(HttpExchange exchange, int status, String error) throws IOException {
        InputStream in = exchange.getRequestBody();
        byte[] discarded = new byte[8192];
        long left = 4L * MAX_BODY;
        for (int read = 0; read >= 0 && left > 0; left -= read) {
            read = in.read(discarded);
        }
        reply(status, 0, error).sendTo(exchange);
    }

    private static Reply reply(int status, int published, String error) {
        ObjectNode document = Documents.document().put("published", published);
        return Reply.json(status, error.isEmpty() ? document : document.put("error", error));
    }

    @Override
    public void close() {
        requests.finish(CLOSING_MILLIS);
    }
}
