package egoist.node.http;

import com.sun.net.httpserver.HttpExchange;
import egoist.node.pubsub.NodeTopics;
import egoist.node.pubsub.StoredSession;
import egoist.node.pubsub.store.NotStored;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.TopicItem;
import egoist.node.topic.Topics;
import egoist.node.view.NodeView;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Handles {@code GET /v1/subscribe}, which streams published messages to an HTTP client as server-sent events. A
 * response has no time limit, however slowly the client reads. A client that reconnects with the id of its last event
 * either continues exactly there, or is told that it may have missed messages.
 *
 * <p>An event id has three parts, separated by hyphens: a random value that changes when the node restarts, the number
 * of the subscription, and the position in that subscription. For a subscription that is stored on disk, the middle
 * part is instead the letter {@code s} and the id of the last stored message that was read.
 */
final class TopicStreams implements AutoCloseable {
    private static final Pattern ID = Pattern.compile("([0-9a-f]{8})-([0-9]{1,18})-([0-9]{1,18})");
    private static final Pattern SESSION_ID = Pattern.compile("([0-9a-f]{8})-s([0-9]{1,18})-([0-9]{1,18})");

    /** The period of keep-alives. Only a failed write reveals that a client is gone. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(3);

    /** How long a subscription is kept after the node has closed its connection. The client may still be reading. */
    private static final long KEEP_SECONDS = 86_400;
    /** How long a subscription is kept after the client has closed its connection, which is usually final. */
    private static final long KEEP_CLOSED_SECONDS = 60;

    private static final long CLOSING_MILLIS = 1000;

    private final String run = UUID.randomUUID().toString().substring(0, 8);
    private final SendingMemory memory = new SendingMemory(Runtime.getRuntime().maxMemory(), System::nanoTime);
    private final NodeView view;
    private final Workers workers;
    private final Runnable unwatch;
    private final HeldSubscriptions subscriptions;
    private final HttpSessions sessions = new HttpSessions();
    /** Has spare room, because a client may reconnect before its previous request has ended. */
    private final LongRequests requests;

    /**
     * The subscription from which a response starts. {@code gap} says why the client may have missed messages, or is
     * empty.
     */
    private record Start(HeldSubscription held, String gap, Supplier<String> id) {}

    /** The persistent session that a request names. */
    record Session(NodeTopics topics, String name) {}

    TopicStreams(NodeView view, int limit, Workers workers) {
        this.requests = new LongRequests(workers, limit + 4);
        this.view = view;
        this.workers = workers;
        this.subscriptions = new HeldSubscriptions(view.topics(), limit, memory, System::nanoTime);
        this.unwatch = view.topics().watchConnectivity(state -> {
            subscriptions.wake();
            sessions.wake();
        });
    }

    /** Returns the last stored item in the id of a session's event, or -1 for another text. */
    static long storedId(String eventId) {
        Matcher id = SESSION_ID.matcher(eventId);
        return id.matches() ? Long.parseLong(id.group(2)) : -1;
    }

    void accept(HttpExchange exchange, List<String> filters, CatchUp catchUp, @Nullable Session session)
            throws IOException {
        if (exchange.getRequestMethod().equals("HEAD")) {
            checkListed(filters);
            Reply.text(200, "text/event-stream", "").sendTo(exchange);
        } else if (!requests.run(() -> serve(exchange, filters, catchUp, session))) {
            postpone(exchange, filters, "the HTTP API has too many subscribers");
        }
    }

    private void checkListed(List<String> filters) {
        TopicRules rules = view.topicRules();
        for (String filter : filters) {
            if (!rules.overlaps(filter)) {
                throw new RequestException(403, rules.unlisted(filter));
            }
        }
    }

    private void serve(HttpExchange exchange, List<String> filters, CatchUp catchUp, @Nullable Session session)
            throws IOException, InterruptedException {
        Start start;
        try {
            String lastId = exchange.getRequestHeaders().getFirst("Last-Event-ID");
            start = session == null ? start(filters, catchUp, lastId) : start(session, filters, catchUp, lastId);
        } catch (IllegalArgumentException e) { // a reload has just withdrawn a topic
            throw new RequestException(403, String.valueOf(e.getMessage()));
        } catch (IllegalStateException e) {
            postpone(exchange, filters, String.valueOf(e.getMessage()));
            return;
        }
        workers.removeDeadline();
        long keepSeconds = KEEP_SECONDS;
        try {
            stream(begin(exchange, filters), start);
        } catch (IOException e) {
            keepSeconds = e instanceof ClosedChannelException ? KEEP_SECONDS : KEEP_CLOSED_SECONDS;
            throw e;
        } finally {
            subscriptions.release(start.held(), keepSeconds);
            if (session != null) {
                sessions.release(session.name());
            }
        }
    }

    /**
     * Resumes a persistent session. The client's last event id acknowledges the stored items up to it. Items that were
     * only in memory cannot be sent again.
     */
    private Start start(Session named, List<String> filters, CatchUp catchUp, @Nullable String lastId)
            throws InterruptedException {
        StoredSession session = sessions.open(named.topics(), named.name(), filters, catchUp);
        try {
            session.awaitSync();
        } catch (NotStored e) {
            sessions.release(named.name());
            throw e;
        }
        Matcher id = SESSION_ID.matcher(lastId == null ? "" : lastId);
        boolean lost = false;
        if (id.matches()) {
            session.resumeAfter(Long.parseLong(id.group(2)));
            lost = id.group(1).equals(run) && session.hasReadUnstoredAfter(Long.parseLong(id.group(3)));
        }
        return new Start(
                new HeldSubscription(0, session.feed(), memory),
                lost ? "disconnected" : "",
                () -> run + "-s" + session.readId() + "-" + session.feed().position());
    }

    private Start start(List<String> filters, CatchUp catchUp, @Nullable String lastId) throws InterruptedException {
        if (lastId == null || lastId.isEmpty()) {
            return open(filters, catchUp, "");
        }
        Matcher id = ID.matcher(lastId);
        if (id.matches() && !id.group(1).equals(run)) {
            return open(filters, catchUp, "node-restarted");
        }
        HeldSubscription held = id.matches() ? subscriptions.resume(Long.parseLong(id.group(2)), filters) : null;
        if (held == null) {
            // The client may have seen some of the recent messages.
            return open(filters, catchUp == CatchUp.RECENT ? CatchUp.RETAINED : catchUp, "disconnected");
        }
        return new Start(held, held.feed().rewind(Long.parseLong(id.group(3))) ? "" : "disconnected", () -> id(held));
    }

    private Start open(List<String> filters, CatchUp catchUp, String gap) {
        checkListed(filters);
        HeldSubscription held = subscriptions.open(filters, catchUp);
        return new Start(held, gap, () -> id(held));
    }

    /**
     * An {@code EventSource} gives up after any status but 200, so it gets an empty stream if it reconnects, or if the
     * node is still waiting to run.
     */
    private void postpone(HttpExchange exchange, List<String> filters, String reason) throws IOException {
        String lastId = exchange.getRequestHeaders().getFirst("Last-Event-ID");
        String accepted = exchange.getRequestHeaders().getFirst("Accept");
        boolean waits = Topics.NONE.equals(view.topics()) && accepted != null && accepted.contains("text/event-stream");
        if (lastId == null && !waits) {
            exchange.getResponseHeaders().set("Retry-After", Publications.RETRY_SECONDS);
            Reply.error(503, reason).sendTo(exchange);
        } else {
            TopicEvents events = begin(exchange, filters);
            if (lastId != null) {
                events.id(lastId); // a first event without an id would clear it
            }
            events.end(waits ? reason + ": " + view.status().notReady() : reason);
            events.finish();
        }
    }

    private TopicEvents begin(HttpExchange exchange, List<String> filters) throws IOException {
        Reply.setStreamHeaders(exchange);
        exchange.sendResponseHeaders(200, 0);
        return new TopicEvents(exchange.getResponseBody(), filters, memory::progressed);
    }

    private void stream(TopicEvents events, Start start) throws IOException, InterruptedException {
        HeldSubscription held = start.held();
        // The id must arrive together with the gap, or a client could resume after a gap that it has not seen.
        events.id(start.id().get());
        if (!start.gap().isEmpty()) {
            events.gap(start.gap());
        }
        events.subscribed(view.topicRules(), view.topics().connectivity());
        while (held.feed().isOpen()) {
            TopicItem item = held.poll(Duration.ZERO);
            events.state(view.topics().connectivity());
            if (item == null) {
                events.flush();
                item = held.poll(KEEP_ALIVE);
            }
            if (item == null) {
                events.keepAlive();
            } else {
                events.id(start.id().get());
                events.item(item);
            }
        }
        events.end(held.feed().endReason());
        events.finish();
    }

    private String id(HeldSubscription held) {
        return run + "-" + held.key() + "-" + held.feed().position();
    }

    /** Closes the subscriptions whose clients have not returned. */
    void expire() {
        subscriptions.expire();
    }

    @Override
    public void close() {
        unwatch.run();
        requests.finish(CLOSING_MILLIS); // a node that has stopped ends its subscriptions after their last messages
        subscriptions.close();
    }
}
