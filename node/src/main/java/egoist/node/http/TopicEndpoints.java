package egoist.node.http;

import com.sun.net.httpserver.HttpExchange;
import egoist.node.NodeSettings;
import egoist.node.pubsub.NodeTopics;
import egoist.node.pubsub.store.NotStored;
import egoist.node.pubsub.store.Store;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.view.NodeView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Handles the paths of a node's HTTP API through which clients publish messages, subscribe to topics, and acknowledge
 * received messages. It validates the query parameters, and then passes publishing to {@link Publications} and
 * subscribing to {@link TopicStreams}.
 */
final class TopicEndpoints implements AutoCloseable {
    static final String PUBLISH = "/v1/publish";
    static final String SUBSCRIBE = "/v1/subscribe";
    static final String ACKNOWLEDGE = "/v1/acknowledge";

    /** Short enough for a response to end cleanly before the server cuts it off. */
    private static final int MAX_WAIT_SECONDS = SlowClientLimits.RESPONSE_SECONDS - 20;

    private static final int CONFIRM_SECONDS = 30;
    private static final int MAX_KEY_LENGTH = 100;
    /** A {@code +} that is a whole level of an encoded filter. It is the wildcard, and not the encoding of a space. */
    private static final Pattern WILDCARD = Pattern.compile("(?<=^|/|%2[Ff])\\+(?=$|/|%2[Ff])");

    final ConsumerPages consumers = new ConsumerPages(this::storing);

    private final NodeView view;
    private final Publications publications;
    private final TopicStreams streams;
    /**
     * Whether the node is known not to be a bootstrap node. It is cached, because the status is too costly to compute
     * for each message.
     */
    private volatile boolean member;

    /**
     * The numbers of clients that are served at a time.
     *
     * @param publishTime how long one request to publish may be slowed
     */
    record Limits(int publishers, int subscribers, Duration publishTime) {
        private static final int MIN_CLIENTS = 16;

        /**
         * Divides the server's connections: a tenth for publishers, as many for other paths, and the rest for
         * subscribers.
         */
        static Limits ofProcess() {
            int connections = SlowClientLimits.connections();
            int publishers = Math.max(MIN_CLIENTS, connections / 10);
            int others = Math.max(2 * MIN_CLIENTS, publishers);
            return new Limits(publishers, connections - publishers - others, Duration.ofSeconds(MAX_WAIT_SECONDS));
        }
    }

    TopicEndpoints(NodeView view, Limits limits, Workers workers) {
        this.view = view;
        this.publications = new Publications(view.topics(), limits.publishers(), limits.publishTime(), workers);
        this.streams = new TopicStreams(view, limits.subscribers(), workers);
    }

    void publish(HttpExchange exchange, Query query) throws IOException {
        String topic = Query.only("topic", topics(query, TopicRules::checkTopic));
        if (exchange.getRequestHeaders().containsKey("Content-Encoding")) {
            throw new RequestException(415, "a body is published as it is: omit Content-Encoding");
        }
        Publications.Durability durability = durability(query);
        publications.accept(
                exchange,
                new Publications.Request(
                        topic, query.flag("lines"), query.flag("retain"), confirmSeconds(query), durability));
    }

    private Publications.@Nullable Durability durability(Query query) {
        String key = query.get("key");
        String offset = query.getOrDefault("offset", "0");
        if (key != null && (!query.flag("durable") || key.isEmpty() || key.length() > MAX_KEY_LENGTH)) {
            throw new RequestException(400, "'key=' needs 'durable=true', and 1 to " + MAX_KEY_LENGTH + " characters");
        }
        if (!offset.matches("[0-9]{1,18}") || (key == null && query.get("offset") != null)) {
            throw new RequestException(400, "'offset=' needs 'key=', and is the number of that key's earlier lines");
        }
        return query.flag("durable") ? new Publications.Durability(storing(), key, Long.parseLong(offset)) : null;
    }

    private NodeTopics storing() {
        if (!(view.topics() instanceof NodeTopics topics)) {
            throw new RequestException(503, "this node carries no messages yet");
        }
        if (!topics.stores()) {
            throw new RequestException(
                    409, "messages.store is false; for durable messages and sessions, set it to true and restart");
        }
        return topics;
    }

    /**
     * Acknowledges a persistent session's messages up to an event id, so that they can be deleted, or ends the session.
     */
    Reply acknowledge(Query query) {
        String name = session(query.getOrDefault("session", ""));
        long storedId = TopicStreams.storedId(query.getOrDefault("id", ""));
        if (query.flag("end") == (storedId >= 0)) {
            throw new RequestException(400, "either 'id=' with the id of a session's event, or 'end=true' is needed");
        }
        boolean existed;
        try {
            existed = storing().acknowledge(name, Math.max(0, storedId));
            if (storedId < 0) {
                storing().endSession(name);
            } else if (!existed) {
                throw new RequestException(404, "there is no such session");
            }
        } catch (NotStored e) {
            throw e;
        } catch (IllegalStateException e) {
            throw new RequestException(409, String.valueOf(e.getMessage()));
        }
        storing().store().awaitSync(Store.REQUEST_WAIT);
        return Reply.json(Documents.document().put("session", name).put("existed", existed));
    }

    private static String session(String name) {
        try {
            NodeTopics.apiSession(name);
            return name;
        } catch (IllegalArgumentException e) {
            throw new RequestException(400, String.valueOf(e.getMessage()));
        }
    }

    private static int confirmSeconds(Query query) {
        boolean confirm = query.flag("confirm");
        if (!confirm && query.get("timeout") != null) {
            throw new RequestException(
                    400,
                    "'timeout=' limits the wait until another member has the messages, so it needs 'confirm=true'");
        }
        int seconds = query.number("timeout", CONFIRM_SECONDS);
        if (seconds < 1 || seconds > MAX_WAIT_SECONDS) {
            throw new RequestException(
                    400, "the timeout of 'confirm=true' must be 1 to " + MAX_WAIT_SECONDS + " seconds, not " + seconds);
        }
        return confirm ? seconds : 0;
    }

    void subscribe(HttpExchange exchange, Query query) throws IOException {
        CatchUp catchUp = switch (query.getOrDefault("catch-up", "retained")) {
            case "none" -> CatchUp.NONE;
            case "retained" -> CatchUp.RETAINED;
            case "recent" -> CatchUp.RECENT;
            default -> throw new RequestException(400, "'catch-up=' must be none, retained or recent");
        };
        List<String> filters = topics(query, TopicRules::checkFilter);
        String name = query.get("session");
        streams.accept(
                exchange, filters, catchUp, name == null ? null : new TopicStreams.Session(storing(), session(name)));
    }

    private List<String> topics(Query query, Consumer<String> check) {
        if (!member && view.status().role().equals(NodeSettings.Role.BOOTSTRAP.label())) {
            throw new RequestException(409, "a bootstrap node carries no messages");
        }
        member = true;
        List<String> topics =
                query.all("topic", encoded -> WILDCARD.matcher(encoded).replaceAll("%2B"));
        if (topics.isEmpty() || topics.contains("")) {
            throw new RequestException(400, "'topic=' is needed; in a URL, write the wildcard # as %23");
        }
        try {
            topics.forEach(check);
            return topics;
        } catch (IllegalArgumentException e) {
            throw new RequestException(400, String.valueOf(e.getMessage()));
        }
    }

    /** Closes the subscriptions whose clients have not returned. */
    void expire() {
        streams.expire();
    }

    @Override
    public void close() {
        publications.close();
        streams.close();
    }
}
