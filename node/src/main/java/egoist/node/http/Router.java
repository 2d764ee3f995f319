package egoist.node.http;

import com.sun.net.httpserver.HttpExchange;
import egoist.config.Nearest;
import egoist.io.FileTrouble;
import egoist.node.monitor.EventFeed;
import egoist.node.monitor.OverlaySnapshot;
import egoist.node.pubsub.store.NotStored;
import egoist.node.view.NodeStatus;
import egoist.node.view.NodeView;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Dispatches each request of a node's HTTP API to the handler for its path. It first checks the {@code Host} header,
 * the HTTP method, the query parameters and, for paths that require it, the access token.
 */
final class Router {
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);
    private static final long HUNG_MILLIS = 5_000;
    private static final int MAX_EVENTS = 1000;
    private static final String PROMETHEUS = "text/plain; version=0.0.4";

    /**
     * The API paths that change the node's state. A request for one of them must use POST and present the API token.
     */
    private static final Set<String> POST_PATHS = Set.of(
            "/v1/leave",
            "/v1/reload",
            "/v1/loglevel",
            "/v1/forget",
            "/v1/test",
            TopicEndpoints.PUBLISH,
            TopicEndpoints.ACKNOWLEDGE,
            ConsumerPages.END);

    /** The paths that show other members' links. With a partial view, only they make the node ask for those. */
    private static final Set<String> LINK_PATHS =
            Set.of("/v1/graph", "/v1/lsdb", "/v1/path", "/v1/routes", "/v1/why", "/v1/rtt", "/v1/deployment");

    /** The parameters of the paths that have any. */
    private static final Map<String, List<String>> PARAMETERS = Map.ofEntries(
            Map.entry("/v1/rtt", List.of("to", "from")),
            Map.entry("/v1/path", List.of("to", "from")),
            Map.entry("/v1/why", List.of("to")),
            Map.entry("/v1/test", List.of("to", "relays", "via", "overlay", "seconds")),
            Map.entry("/v1/test-result", List.of("number")),
            Map.entry("/v1/lsdb", List.of("origin")),
            Map.entry("/v1/events", List.of("since")),
            Map.entry("/v1/leave", List.of("restart")),
            Map.entry("/v1/forget", List.of("name")),
            Map.entry("/v1/loglevel", List.of("level")),
            Map.entry(
                    TopicEndpoints.PUBLISH,
                    List.of("topic", "lines", "retain", "confirm", "timeout", "durable", "key", "offset")),
            Map.entry(TopicEndpoints.ACKNOWLEDGE, List.of("session", "id", "end")),
            Map.entry(ConsumerPages.END, List.of("name", "away")),
            Map.entry(TopicEndpoints.SUBSCRIBE, List.of("topic", "catch-up", "session")));

    private final NodeView view;
    private final EventFeed feed;
    private final EventStreams streams;
    private final About about;
    private final Token token;
    private final HostNames hosts;
    private final Documents documents;
    private final StreamDocuments streamed;
    private final Map<String, Page> pages = new LinkedHashMap<>();
    private final Map<String, Takeover> takeovers = new LinkedHashMap<>();

    /** The handler of a path that reads the request's body or streams its response, and so ends the exchange itself. */
    private interface Takeover {
        void accept(HttpExchange exchange, Query query) throws IOException;
    }

    /** The handler of one path. */
    private interface Page {
        Reply answer(Query query);
    }

    Router(
            Documents documents,
            NodeView view,
            EventFeed feed,
            EventStreams streams,
            TopicEndpoints topics,
            TopicDocuments messages,
            NodeMetrics metrics,
            CostHistory costs,
            About about,
            Token token,
            HostNames hosts) {
        this.view = view;
        this.feed = feed;
        this.streams = streams;
        this.about = about;
        this.token = token;
        this.hosts = hosts;
        this.documents = documents;
        this.streamed = new StreamDocuments(view);
        pages.put("/", query -> MapPage.reply("map.html"));
        MapPage.FILES.forEach(file -> pages.put("/" + file, query -> MapPage.reply(file)));
        pages.put("/map-history.json", query -> Reply.json(costs.document(System.currentTimeMillis())));
        pages.put(
                "/proxy.pac", query -> ProxyAutoConfig.reply(view.streamRules().socks(), view.members()));
        pages.put("/healthz", query -> healthz());
        pages.put("/readyz", query -> readyz());
        pages.put("/metrics", query -> Reply.text(200, PROMETHEUS, metrics.scrape()));
        pages.put("/v1/status", query -> Reply.json(messages.addTo(documents.status())));
        pages.put("/v1/members", query -> Reply.json(documents.members()));
        pages.put("/v1/revocations", query -> Reply.json(RevocationsPage.of(view)));
        pages.put("/v1/deployment", query -> Reply.json(costs.withVerdict(DeploymentPage.of(view))));
        pages.put("/v1/neighbors", query -> Reply.json(documents.neighbors()));
        pages.put("/v1/rtt", this::rtt);
        pages.put("/v1/path", this::path);
        pages.put("/v1/routes", query -> routes());
        pages.put("/v1/why", this::why);
        pages.put("/v1/streams", query -> Reply.json(streamed.streams(documents.snapshot())));
        pages.put("/v1/topics", query -> Reply.json(messages.topics(documents.snapshot())));
        pages.put(TopicEndpoints.ACKNOWLEDGE, topics::acknowledge);
        pages.put(ConsumerPages.LIST, query -> topics.consumers.list());
        pages.put(ConsumerPages.END, topics.consumers::end);
        takeovers.put(TopicEndpoints.PUBLISH, topics::publish);
        takeovers.put(TopicEndpoints.SUBSCRIBE, topics::subscribe);
        RouteTestPages tests = new RouteTestPages(view);
        pages.put("/v1/test", query -> {
            OverlaySnapshot snapshot = documents.snapshot();
            return tests.start(
                    snapshot.vertices().get(end(snapshot, query, "to", null)).id(), query);
        });
        pages.put("/v1/test-result", query -> tests.result(documents.snapshot(), query));
        pages.put("/v1/lsdb", this::lsdb);
        pages.put("/v1/measurements", query -> Reply.json(MeasurementsPage.of(view)));
        pages.put("/v1/graph", query -> Reply.json(documents.graph()));
        pages.put("/v1/events", this::events);
        pages.put(
                "/v1/config",
                query -> Reply.json(Documents.config(
                        this.about.settings().get(), this.about.peerNow().policy())));
        pages.put("/v1/leave", this::leave);
        pages.put("/v1/forget", this::forget);
        pages.put("/v1/reload", query -> outcome(about.operations().reload()));
        pages.put("/v1/loglevel", query -> outcome(about.operations().logLevel(query.getOrDefault("level", ""))));
    }

    /** Answers a request. After an exception, the server closes the connection. */
    void handle(HttpExchange exchange) throws IOException {
        try {
            Reply reply = reply(exchange);
            if (reply != null) {
                reply.sendTo(exchange);
            }
        } catch (RuntimeException | Error e) {
            LOG.error("failed to respond to {}", exchange.getRequestURI().getPath(), e);
            throw new IOException(e);
        }
    }

    /** Returns the response, or null if the handler answers by itself. */
    private @Nullable Reply reply(HttpExchange exchange) throws IOException {
        try {
            String path = exchange.getRequestURI().getPath();
            Page page = pages.get(path);
            Takeover takeover = takeovers.get(path);
            if (page == null && takeover == null) {
                List<String> paths = Stream.concat(pages.keySet().stream(), takeovers.keySet().stream())
                        .toList();
                String near = Nearest.of(path, paths)
                        .map(name -> "; did you mean " + name + "?")
                        .orElse("");
                return Reply.error(404, "no such page" + near + "; there are: " + String.join(" ", paths));
            }
            List<Reply> refusal = refuse(exchange, path);
            if (!refusal.isEmpty()) {
                return refusal.get(0);
            }
            Query query = new Query(exchange.getRequestURI());
            List<String> ignored = checkParameters(exchange, query, takeover != null);
            if (EventStreams.isWanted(exchange)) {
                return streams.open(exchange)
                        ? null
                        : Reply.error(503, "too many clients of the event stream; request the events as JSON instead");
            }
            if (page != null) {
                if (LINK_PATHS.contains(path)) {
                    view.fetchLinks();
                }
                return page.answer(query).withIgnored(ignored);
            }
            Objects.requireNonNull(takeover).accept(exchange, query);
            return null;
        } catch (RequestException e) {
            return e.reply();
        } catch (NotStored e) {
            return Reply.error(503, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.error("failed to respond to {}", exchange.getRequestURI().getPath(), e);
            return Reply.error(500, "internal error; see the node's log for details");
        }
    }

    /**
     * Checks the Host header, the method and the token. Returns a list with the error response, or an empty list if
     * the request is allowed.
     */
    private List<Reply> refuse(HttpExchange exchange, String path) {
        String method = POST_PATHS.contains(path) ? "POST" : "GET";
        // By default, HAProxy checks with OPTIONS and without a host. A browser always names one.
        boolean healthCheck = path.equals("/healthz") || path.equals("/readyz");
        String host = exchange.getRequestHeaders().getFirst("Host");
        if (!hosts.allow(host) && !(healthCheck && host == null)) {
            return List.of(Reply.error(421, hosts.text()));
        }
        String asked = exchange.getRequestMethod();
        boolean reading = (method.equals("GET") && asked.equals("HEAD")) || (healthCheck && asked.equals("OPTIONS"));
        if (!asked.equals(method) && !reading) {
            exchange.getResponseHeaders().set("Allow", method.equals("GET") ? "GET, HEAD" : method);
            return List.of(Reply.error(405, "this path requires the method " + method));
        }
        // A web page cannot send this header to another origin, because no response here allows it.
        boolean needsToken = method.equals("POST")
                || path.equals(TopicEndpoints.SUBSCRIBE)
                || path.equals(ConsumerPages.LIST)
                || path.equals("/v1/config");
        if (needsToken && !token.allows(exchange.getRequestHeaders().getFirst("Authorization"))) {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer");
            return List.of(Reply.error(401, "this needs the token of the node, as 'Authorization: Bearer ...'"));
        }
        return List.of();
    }

    /** Refuses the parameters that the path does not take, or names them in a header and returns them. */
    private static List<String> checkParameters(HttpExchange exchange, Query query, boolean strict) {
        List<String> known = EventStreams.isWanted(exchange)
                ? List.of("ids")
                : PARAMETERS.getOrDefault(exchange.getRequestURI().getPath(), List.of());
        List<String> ignored = query.ignored(known, strict);
        if (!ignored.isEmpty()) {
            exchange.getResponseHeaders().set("Egoist-Ignored-Parameters", String.join(", ", ignored));
        }
        return ignored;
    }

    private Reply healthz() {
        long silentMillis = view.status().tickedMillis();
        List<String> missing = view.missingThreads();
        if (silentMillis >= HUNG_MILLIS) {
            return Reply.text(503, "text/plain", "the peer's thread has been stuck for " + silentMillis + " ms\n");
        }
        return missing.isEmpty()
                ? Reply.text(200, "text/plain", "ok\n")
                : Reply.text(503, "text/plain", "threads are missing: " + String.join(", ", missing) + "\n");
    }

    private Reply readyz() {
        NodeStatus status = view.status();
        String text = status.ready() ? "ready\n" : "not ready: " + status.notReady() + "\n";
        return Reply.text(status.ready() ? 200 : 503, "text/plain", text);
    }

    private Reply rtt(Query query) {
        OverlaySnapshot snapshot = documents.snapshot();
        int from = end(snapshot, query, "from", "self");
        return Reply.json(documents.rtt(snapshot, from, end(snapshot, query, "to", null)));
    }

    private Reply path(Query query) {
        OverlaySnapshot snapshot = documents.snapshot();
        int from = end(snapshot, query, "from", "self");
        return Reply.json(documents.path(snapshot, from, end(snapshot, query, "to", null)));
    }

    private Reply routes() {
        OverlaySnapshot snapshot = documents.snapshot();
        return Reply.json(streamed.addRoutes(documents.routes(snapshot), snapshot));
    }

    private Reply why(Query query) {
        OverlaySnapshot snapshot = documents.snapshot();
        int to = end(snapshot, query, "to", null);
        if (snapshot.vertices().get(to).self()) {
            throw new RequestException(
                    400, "'" + query.get("to") + "' is this node itself: there is no path to explain");
        }
        ObjectNode document = documents.why(snapshot, to);
        streamed.addRoute(document, snapshot, snapshot.vertices().get(to).id());
        return Reply.json(document);
    }

    private static int end(OverlaySnapshot snapshot, Query query, String key, @Nullable String otherwise) {
        String text = otherwise == null ? query.get(key) : query.getOrDefault(key, otherwise);
        if (text == null) {
            throw new RequestException(400, "'" + key + "=' is needed: a node's name, address or id");
        }
        return NodeNames.find(snapshot, text);
    }

    private Reply lsdb(Query query) {
        OverlaySnapshot snapshot = documents.snapshot();
        String origin = query.get("origin");
        return Reply.json(documents.lsdb(snapshot, origin == null ? -1 : NodeNames.find(snapshot, origin)));
    }

    private Reply events(Query query) {
        String since = query.getOrDefault("since", "0");
        if (!since.matches("[0-9]{1,18}")) {
            throw new RequestException(400, "'since=' must be an event number");
        }
        return Reply.json(Documents.events(feed.after(Long.parseLong(since), MAX_EVENTS)));
    }

    private Reply leave(Query query) {
        boolean restarts = query.flag("restart");
        view.leave(restarts);
        return Reply.json(202, Documents.document().put("leaving", true).put("restart", restarts));
    }

    private Reply forget(Query query) {
        String name = query.getOrDefault("name", "");
        try {
            return view.forgetName(name)
                    ? Reply.json(200, Documents.document().put("forgotten", name))
                    : Reply.error(404, "no member is remembered as '" + name.replaceAll("\\p{Cntrl}", " ") + "'");
        } catch (IOException e) {
            return Reply.error(500, FileTrouble.text(e));
        }
    }

    private static Reply outcome(AdminOperations.Outcome outcome) {
        if (!outcome.taken()) {
            return Reply.error(409, String.join("; ", outcome.lines()));
        }
        ObjectNode document = Documents.document();
        ArrayNode lines = document.putArray("lines");
        outcome.lines().forEach(lines::add);
        return Reply.json(200, document);
    }
}
