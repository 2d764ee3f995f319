package egoist.node.http;

import egoist.node.http.internal.Lines;
import egoist.node.topic.Connectivity;
import egoist.node.topic.Topics;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.node.ObjectNode;

/** Publishes the messages of one request, and waits for their confirmation if the request asks for it. */
final class Publication {
    private final Topics topics;
    private final Publications.Request request;
    private long position;
    private int published;
    private int status = 200;
    private String error = "";

    Publication(Topics topics, Publications.Request request) {
        this.topics = topics;
        this.request = request;
    }

    /** Publishes the messages in a body, until one fails. */
    void publish(byte[] body, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        position = topics.position();
        Lines lines = new Lines(body);
        try {
            while (error.isEmpty() && (request.lines() ? lines.hasNext() : published == 0)) {
                add(request.lines() ? lines.next() : body, Duration.ofNanos(deadline - System.nanoTime()));
            }
        } catch (IllegalArgumentException e) {
            fail(400, String.valueOf(e.getMessage()));
        } catch (IllegalStateException e) {
            fail(503, String.valueOf(e.getMessage()));
        }
    }

    private void add(byte[] message, Duration left) throws InterruptedException {
        if (message.length > Topics.MAX_MESSAGE_BYTES) {
            fail(413, Publications.TOO_LARGE);
        } else if (left.isNegative() || !offer(message, left)) {
            fail(429, "the node cannot publish this fast; send the remaining messages again");
        } else {
            published++;
        }
    }

    private boolean offer(byte[] message, Duration timeout) throws InterruptedException {
        return request.retain()
                ? topics.retain(request.topic(), message, timeout)
                : topics.publish(request.topic(), message, timeout);
    }

    private void fail(int code, String text) {
        status = code;
        error = text;
    }

    Reply awaitReply() throws InterruptedException {
        ObjectNode document = Documents.document().put("published", published);
        if (request.confirmSeconds() > 0) {
            boolean confirmed = published == 0 || awaitConfirmation();
            document.put("confirmed", confirmed);
            if (!confirmed) {
                fail(504, "no partner has confirmed what the node accepted, so it may or may not reach other members");
            }
        }
        Connectivity state = topics.connectivity();
        if (state != Connectivity.CONNECTED) {
            document.put("state", state.label());
        }
        return Reply.json(status, error.isEmpty() ? document : document.put("error", error));
    }

    private boolean awaitConfirmation() throws InterruptedException {
        CompletableFuture<Boolean> confirmation = topics.confirmation(position);
        try {
            return confirmation.get(request.confirmSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } finally {
            confirmation.cancel(false);
        }
    }
}
