package egoist.node.http;

import com.sun.net.httpserver.HttpExchange;
import egoist.config.Nearest;
import egoist.node.NodeSettings;
import egoist.node.http.internal.SlowClientLimits;
import egoist.node.stream.rule.TopicRules;
import egoist.node.view.NodeView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadPoolExecutor;

/** The routes that publish and subscribe. They check a request's parameters, and pass it on. */
final class TopicRoutes implements AutoCloseable {
    static final String PUBLISH = "/v1/publish";
    static final String SUBSCRIBE = "/v1/subscribe";

    /** Short enough for a response to end cleanly before the server cuts it off. */
    static final Duration RESPONSE_TIME = Duration.ofSeconds(SlowClientLimits.RESPONSE_SECONDS - 20);

    private final NodeView view;
    private final Publications publications;
    private final TopicStreams streams;

    TopicRoutes(NodeView view, Duration responseTime, ThreadPoolExecutor workers) {
        this.view = view;
        this.publications = new Publications(view.topics(), responseTime, workers);
        this.streams = new TopicStreams(view, responseTime, workers);
    }

    void publish(HttpExchange exchange, Map<String, String> query) throws IOException {
        String topic = topic(query, List.of("topic", "lines"));
        if (exchange.getRequestHeaders().containsKey("Content-Encoding")) {
            throw new RequestException(415, "a body is published as it is: omit Content-Encoding");
        }
        publications.accept(exchange, topic, Router.flag(query, "lines"));
    }

    void subscribe(HttpExchange exchange, Map<String, String> query) throws IOException {
        streams.accept(exchange, topic(query, List.of("topic")));
    }

    /** Refuses unknown parameters, because a misspelt {@code lines} would silently publish something else. */
    private String topic(Map<String, String> query, List<String> known) {
        for (String key : query.keySet()) {
            if (!known.contains(key)) {
                String near = Nearest.of(key, known)
                        .map(name -> "; did you mean '" + name + "='?")
                        .orElse("");
                throw new RequestException(400, "this path has no parameter '" + key + "='" + near);
            }
        }
        if (view.status().role().equals(NodeSettings.Role.BOOTSTRAP.label())) {
            throw new RequestException(409, "a bootstrap node carries no messages");
        }
        String topic = query.get("topic");
        if (topic == null) {
            throw new RequestException(400, "'topic=' is needed");
        }
        try {
            return TopicRules.checkTopic(topic);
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
