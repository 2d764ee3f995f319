package egoist.node.http;

import com.sun.net.httpserver.HttpServer;
import egoist.node.Endpoint;
import egoist.node.monitor.EventFeed;
import egoist.node.monitor.OverlaySnapshot;
import egoist.node.monitor.OverlayWatch;
import egoist.node.monitor.PathHistory;
import egoist.node.monitor.SnapshotCache;
import egoist.node.view.NodeView;
import egoist.node.view.Rollout;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The HTTP server through which operators and programs use a running node. It serves a web page with a live map of the
 * overlay at {@code /}, health checks at {@code /healthz} and {@code /readyz}, Prometheus metrics at {@code /metrics},
 * and the JSON API under {@code /v1/}. It disconnects slow clients, and clients beyond its connection limit.
 */
public final class StatusServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StatusServer.class);
    private static final int FINISH_SECONDS = 5;
    private static final int FEED_CAPACITY = 2000;
    private static final long POLL_MILLIS = 1000;

    private final HttpServer server;
    private final Workers workers;
    private final ScheduledExecutorService watcher;
    private final ScheduledFuture<?> polling;
    private final ScheduledFuture<?> gainRecording;
    private final EventStreams streams;
    private final TopicEndpoints topics;
    private final TopicDocuments messages;
    private final NodeMetrics metrics;
    private final SnapshotCache overlay;
    private final CostHistory costs;
    private final PathHistory paths = new PathHistory();
    private volatile boolean outdated;

    private StatusServer(
            HttpServer server, NodeView view, About about, Token token, HostNames hosts, TopicEndpoints.Limits limits) {
        EventFeed feed = new EventFeed(FEED_CAPACITY);
        this.overlay = new SnapshotCache(view);
        this.costs = new CostHistory(view, Rollout.improving(about.peer()));
        OverlayWatch watch = new OverlayWatch(view, feed);
        this.server = server;
        this.metrics = new NodeMetrics(view, overlay, about, paths);
        this.workers = new Workers(threads("pages-"), System::nanoTime);
        this.streams = new EventStreams(feed, workers);
        this.topics = new TopicEndpoints(view, limits, workers);
        this.messages = new TopicDocuments(view);
        this.watcher = Executors.newSingleThreadScheduledExecutor(threads("pages-watch-"));
        // Start all workers now, because the JDK's server does not recover if creating a thread fails later.
        workers.prestartAllCoreThreads();
        Router router = new Router(
                new Documents(view, overlay, about.version(), paths),
                view,
                feed,
                streams,
                topics,
                messages,
                metrics,
                costs,
                about,
                token,
                hosts);
        server.setExecutor(workers);
        server.createContext("/", router::handle);
        this.polling = watcher.scheduleWithFixedDelay(() -> look(view, watch), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
        this.gainRecording = watcher.scheduleWithFixedDelay(this::noteGains, 1, 1, TimeUnit.MINUTES);
    }

    /**
     * Starts the server.
     *
     * @param about the version, configuration and reload operations that the API exposes
     * @param token the token required for state-changing requests and subscriptions
     * @throws IOException if the address cannot be used; the message names it
     */
    public static StatusServer start(Endpoint listen, NodeView view, About about, Token token) throws IOException {
        return start(listen, view, about, token, List.of());
    }

    /** Starts a server that also accepts {@code names} in the Host header. */
    public static StatusServer start(Endpoint listen, NodeView view, About about, Token token, Collection<String> names)
            throws IOException {
        return start(listen, view, about, token, names, TopicEndpoints.Limits.ofProcess());
    }

    /** Starts a server with other limits on publishers and subscribers. */
    static StatusServer start(
            Endpoint listen,
            NodeView view,
            About about,
            Token token,
            Collection<String> names,
            TopicEndpoints.Limits limits)
            throws IOException {
        AcceptPause.set();
        InetSocketAddress address = listen.resolve();
        if (address.isUnresolved()) {
            throw new IOException("api.listen " + listen + ": unknown host");
        }
        HttpServer server;
        try {
            server = SlowClientLimits.createServer(address, SlowClientLimits.connections());
        } catch (IOException e) {
            throw new IOException("api.listen " + listen + ": " + e.getMessage(), e);
        }
        StatusServer status;
        try {
            status = new StatusServer(server, view, about, token, new HostNames(names), limits);
        } catch (RuntimeException e) {
            server.start(); // only a started server releases its port when stopped
            server.stop(0);
            throw e;
        }
        server.start();
        return status;
    }

    /** Returns the port that the server is bound to. */
    public int port() {
        return server.getAddress().getPort();
    }

    /** Returns whether the latest update of the metrics has failed. */
    public boolean isOutdated() {
        return outdated;
    }

    /** Shows on the live map how one message spread. */
    public void showSpread(List<MessageHop> hops) {
        messages.showSpread(hops);
    }

    /** Drops the samples of the map's chart, unless it shows a deployment or a crash. */
    public void restartChart() {
        costs.clearUnlessMarked();
    }

    private void look(NodeView view, OverlayWatch watch) {
        try {
            workers.expire();
            topics.expire();
            OverlaySnapshot now = overlay.now();
            long nowMillis = System.currentTimeMillis();
            watch.look(now);
            if (view.knowsAllLinks()) {
                paths.look(now, nowMillis);
            }
            metrics.look(nowMillis);
            costs.look(now, nowMillis);
            outdated = false;
        } catch (RuntimeException | Error e) { // an uncaught exception would cancel the periodic updates
            outdated = true;
            LOG.warn("the metrics of the overlay could not be updated", e);
        }
    }

    private void noteGains() {
        try {
            metrics.noteGains();
        } catch (RuntimeException | Error e) {
            LOG.warn("the gain of the overlay could not be recorded", e);
        }
    }

    private static ThreadFactory threads(String prefix) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, prefix + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    @Override
    public void close() {
        polling.cancel(false);
        gainRecording.cancel(false);
        watcher.shutdownNow();
        streams.close();
        topics.close();
        finishRequests();
        boolean interrupted = Thread.interrupted(); // otherwise the server would not wait until its port is released
        server.stop(0);
        workers.shutdownNow();
        metrics.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Lets the requests in progress send their replies. One of them may be the request to leave that is closing this
     * server.
     */
    private void finishRequests() {
        workers.shutdown();
        try {
            if (!workers.awaitTermination(FINISH_SECONDS, TimeUnit.SECONDS)) {
                LOG.debug("closing the connections of slow clients");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns the document {@code /v1/deployment} of a node that has no server.
     */
    public static JsonNode deployment(NodeView view) {
        view.fetchLinks();
        return DeploymentPage.of(view);
    }
}
