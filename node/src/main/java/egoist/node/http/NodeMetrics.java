package egoist.node.http;

import egoist.node.monitor.ControlTraffic;
import egoist.node.monitor.OverlaySnapshot;
import egoist.node.monitor.PathCosts;
import egoist.node.monitor.PathHistory;
import egoist.node.monitor.SnapshotCache;
import egoist.node.view.Member;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeListener;
import egoist.node.view.NodeProblem;
import egoist.node.view.NodeStatus;
import egoist.node.view.NodeView;
import egoist.node.view.Traffic;
import egoist.protocol.PeerStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * Collects all Prometheus metrics of a node, and produces the text that {@code /metrics} serves. It defines the general
 * metrics itself, and includes those of classes such as {@link StreamMetrics} and {@link MessageMetrics}. Most labels
 * take their values from small fixed sets, so that few metrics gain time series as the overlay grows.
 */
final class NodeMetrics implements NodeListener, AutoCloseable {
    private static final double UNKNOWN = Double.NaN;
    private static final double BITS = 8;
    private static final List<String> INTERNAL_FAILURES =
            List.of("accept-failed", "file", "no-thread", "peer-failed", "thread-failed");
    private static final String REWIRES = "decisions, by whether they changed this node's links";
    private static final String BYTES = "bytes of control messages, counted above TCP and UDP";

    private final NodeView view;
    private final SnapshotCache snapshot;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics gcMetrics = new JvmGcMetrics();
    private final Timer roundTrips;
    private final Timer gain;
    private final Timer decisions;
    private final Timer streamsOpened;
    private final OverlayMetrics overlay;
    private final StreamMetrics streams;
    private final RouteMetrics routes;
    private final MessageMetrics messages;
    private final MqttReport mqtt;
    private final MultiGauge records;
    /**
     * The counters that are already registered with Prometheus. A counter is registered when its label value first
     * appears.
     */
    private final Set<Meter.Id> registered = ConcurrentHashMap.newKeySet();

    NodeMetrics(NodeView view, SnapshotCache snapshot, About about, PathHistory paths) {
        this.snapshot = snapshot;
        this.view = view;
        this.overlay = new OverlayMetrics(view, paths, registry);
        this.streams = new StreamMetrics(view, registry);
        this.routes = new RouteMetrics(view, registry);
        this.messages = new MessageMetrics(view, registry);
        this.mqtt = new MqttReport(view, registry);
        this.records = MultiGauge.builder("egoist.policy.record")
                .description("latest value of each number that the policy reports, by name")
                .register(registry);
        this.roundTrips = histogram("egoist.ping.rtt", "measured round trips to all members");
        this.gain = histogram(
                "egoist.route.gain",
                "how much shorter the best path is than the direct connection, once a minute for each member");
        this.decisions = histogram(
                "egoist.rewire", "duration of the policy's decisions, whether or not they changed this node's links");
        this.streamsOpened =
                histogram("egoist.stream.open", "time for streams from local applications to reach their services");
        facts(about);
        state();
        counts();
        costs();
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        ProcessMetrics.bindTo(registry);
        gcMetrics.bindTo(registry);
        view.listen(this);
    }

    private Timer histogram(String name, String description) {
        return Timer.builder(name)
                .description(description)
                .serviceLevelObjectives(
                        Duration.ofMillis(1),
                        Duration.ofMillis(5),
                        Duration.ofMillis(10),
                        Duration.ofMillis(20),
                        Duration.ofMillis(50),
                        Duration.ofMillis(100),
                        Duration.ofMillis(200),
                        Duration.ofMillis(500),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(3))
                .register(registry);
    }

    private void facts(About about) {
        Tags build = Tags.of("version", about.version(), "java", System.getProperty("java.version", "unknown"));
        Gauge.builder("egoist.build.info", () -> 1)
                .tags(build)
                .description("always 1")
                .register(registry);
        gauge("egoist.insecure", "whether all nodes are admitted", status -> status.insecure() ? 1 : 0);
        gauge(
                "egoist.bootstrap",
                "whether this is a bootstrap node, which has no links of its own",
                status -> status.role().equals("bootstrap") ? 1 : 0);
        gauge("egoist.degree", "k, the maximum number of outgoing links", NodeStatus::degree);
        gauge("egoist.certificate.expiry.seconds", "remaining validity of this node's certificate", status -> {
            long ends = status.certificateExpiryMillis();
            return ends == 0 ? UNKNOWN : (ends - System.currentTimeMillis()) / 1000.0;
        });
        gauge(
                "egoist.control.bytes.formula",
                "expected control traffic of an idle node in bytes per second, in one direction",
                status -> view.hasPartialView()
                        ? UNKNOWN
                        : ControlTraffic.expectedBits(
                                        about.peerNow(), status.peer().members().length)
                                / BITS);
    }

    static void problems(Supplier<List<NodeProblem>> problems, MeterRegistry registry) {
        for (NodeProblem.Cause cause : NodeProblem.Cause.values()) {
            Gauge.builder(
                            "egoist.problems",
                            () -> problems.get().stream()
                                    .filter(problem -> problem.cause() == cause)
                                    .count())
                    .tags("cause", cause.label())
                    .description("current problems, by cause; the status describes them")
                    .register(registry);
        }
    }

    private void state() {
        problems(view::problems, registry);
        gauge("egoist.ready", "whether the node is ready", status -> status.ready() ? 1 : 0);
        gauge(
                "egoist.turn.age.seconds",
                "time since the last loop iteration of the peer's thread",
                status -> status.tickedMillis() / 1000.0);
        for (Member.State state : Member.State.values()) {
            Gauge.builder("egoist.members", () -> count(state))
                    .tags("state", state.label())
                    .description("known members, including this node")
                    .register(registry);
        }
        gauge(
                "egoist.members.measured",
                "members with a link cost",
                status -> status.peer().measured());
        neighbors("out", true);
        neighbors("in", false);
        Gauge.builder("egoist.connections", () -> view.traffic().connections())
                .description("open connections")
                .register(registry);
        gauge(
                "egoist.lsdb.entries",
                "origins in the link-state database",
                status -> status.peer().announced());
        gauge("egoist.flood.duplicates.ratio", "share of received announcements that were duplicates", status -> {
            double first = status.peer().counts().announcementsForwarded();
            double repeated = status.peer().counts().duplicates();
            return first + repeated == 0 ? 0 : repeated / (first + repeated);
        });
    }

    private long count(Member.State state) {
        return view.members().stream().filter(member -> member.state() == state).count();
    }

    private void neighbors(String dir, boolean out) {
        Gauge.builder(
                        "egoist.neighbors",
                        () -> view.links().stream()
                                .filter(link -> link.out() == out)
                                .count())
                .tags("dir", dir)
                .description("outgoing and incoming links")
                .register(registry);
    }

    private void counts() {
        counter("egoist.pings", "pings sent", Tags.empty(), PeerStatus.Counts::pingsSent);
        counter("egoist.ping.timeouts", "pings not answered in time", Tags.empty(), PeerStatus.Counts::pingsLost);
        announcements("out", "originated", PeerStatus.Counts::announcementsOriginated);
        announcements("out", "forwarded", PeerStatus.Counts::announcementsForwarded);
        announcements("in", "duplicate", PeerStatus.Counts::duplicates);
        announcements("in", "stale", PeerStatus.Counts::stale);
        counter("egoist.lsdb.expired", "expired origins", Tags.empty(), PeerStatus.Counts::expired);
        counter("egoist.rewires", REWIRES, Tags.of("result", "changed"), PeerStatus.Counts::rewirings);
        FunctionCounter.builder("egoist.rewires", view, this::kept)
                .tags("result", "kept")
                .description(REWIRES)
                .register(registry);
        counter("egoist.links.opened", "links opened", Tags.empty(), PeerStatus.Counts::linksOpened);
        counter("egoist.links.lost", "lost links", Tags.empty(), PeerStatus.Counts::linksLost);
        counter("egoist.links.refused", "links refused by others", Tags.empty(), PeerStatus.Counts::refusals);
        counter("egoist.members.failed", "members that stopped answering", Tags.empty(), PeerStatus.Counts::deaths);
        FunctionCounter.builder(
                        "egoist.self.conflicts",
                        view,
                        node -> node.traffic().rejected().getOrDefault("self-conflict", 0L))
                .description("announcements with this node's signature that this process did not create")
                .register(registry);
        counter("egoist.joins", "requests to join", Tags.empty(), PeerStatus.Counts::joins);
    }

    private double kept(NodeView node) {
        return Math.max(0, decisions.count() - node.status().peer().counts().rewirings());
    }

    private void announcements(String dir, String result, ToLongFunction<PeerStatus.Counts> count) {
        counter("egoist.announcements", "announcements by result", Tags.of("dir", dir, "result", result), count);
    }

    private void costs() {
        cost(
                "current",
                "mean cost of the best paths to all members",
                costs -> costs.mean().orElse(-1));
        cost(
                "direct",
                "mean cost of the best paths to all members",
                costs -> costs.meanDirect().orElse(-1));
        Gauge.builder(
                        "egoist.members.unreachable",
                        () -> view.knowsAllLinks() ? pathCosts().unreachable() : UNKNOWN)
                .description("live members without a path in the overlay")
                .register(registry);
        Gauge.builder(
                        "egoist.members.shorter",
                        () -> view.knowsAllLinks() && view.status().metric().equals("delay")
                                ? pathCosts().shorter()
                                : UNKNOWN)
                .description(
                        "members whose overlay path is faster than the direct connection by at least a tenth and 5 ms")
                .register(registry);
    }

    private void cost(String kind, String description, ToDoubleFunction<PathCosts> value) {
        Gauge.builder("egoist.wiring.cost", () -> {
                    double cost = value.applyAsDouble(pathCosts());
                    return cost < 0 || !view.knowsAllLinks() ? UNKNOWN : cost;
                })
                .tags("kind", kind, "unit", Units.of(view.status().metric()))
                .description(description)
                .register(registry);
    }

    private PathCosts pathCosts() {
        return PathCosts.of(snapshot.now(), view.status().metric());
    }

    private void gauge(String name, String description, ToDoubleFunction<NodeStatus> value) {
        Gauge.builder(name, () -> value.applyAsDouble(view.status()))
                .description(description)
                .register(registry);
    }

    private void counter(String name, String description, Tags tags, ToLongFunction<PeerStatus.Counts> count) {
        FunctionCounter.builder(
                        name,
                        view,
                        node -> count.applyAsLong(node.status().peer().counts()))
                .tags(tags)
                .description(description)
                .register(registry);
    }

    @Override
    public void happened(NodeEvent event) {
        // The node counts events itself. A count kept here would be wrong after a restart of the HTTP server.
    }

    @Override
    public void roundTrip(String peer, long micros) {
        roundTrips.record(Duration.ofNanos(micros * 1000));
    }

    @Override
    public void decided(long micros) {
        decisions.record(Duration.ofNanos(micros * 1000));
    }

    @Override
    public void streamOpened(long micros) {
        streamsOpened.record(Duration.ofNanos(micros * 1000));
    }

    /** Records for each member how much shorter its overlay path is than the direct connection. Called periodically. */
    void noteGains() {
        if (!view.knowsAllLinks() || !view.status().metric().equals("delay")) {
            return;
        }
        OverlaySnapshot now = snapshot.now();
        OverlaySnapshot.Path[] paths = now.vertices().isEmpty() ? new OverlaySnapshot.Path[0] : now.paths(0);
        for (int to = 1; to < paths.length; to++) {
            OptionalLong direct = PathCosts.direct(now, 0, to);
            if (direct.isPresent() && !now.unreachable(paths[to].cost())) {
                long micros = Math.max(0, direct.getAsLong() - paths[to].cost());
                gain.record(Duration.ofNanos(micros * 1000));
            }
        }
    }

    /** Updates the overlay metrics. Called periodically by one thread. */
    void look(long nowMillis) {
        overlay.look(nowMillis);
    }

    /** Returns all metrics in the Prometheus text format. */
    String scrape() {
        overlay.registerNeighbors();
        overlay.registerLost();
        overlay.registerMembers();
        streams.registerReasons();
        routes.update();
        messages.update();
        mqtt.update();
        records.register(view.policyRecords().keySet().stream()
                .map(name -> MultiGauge.Row.of(
                        Tags.of("name", name), () -> view.policyRecords().getOrDefault(name, UNKNOWN)))
                .toList());
        counters(
                "egoist.rejected",
                "rejected input and internal failures, by reason",
                "reason",
                NodeMetrics::refusals,
                Tags.empty());
        counters("egoist.control.bytes", BYTES, "class", Traffic::bytesOut, Tags.of("dir", "out"));
        counters("egoist.control.bytes", BYTES, "class", Traffic::bytesIn, Tags.of("dir", "in"));
        counters("egoist.tls.handshakes", "TLS handshakes", "result", Traffic::handshakes, Tags.empty());
        return registry.scrape();
    }

    /**
     * Returns the rejection counts, with a zero for each kind of internal failure that has not occurred. Without the
     * zero, an alert on an increase would miss the first failure.
     */
    private static Map<String, Long> refusals(Traffic traffic) {
        Map<String, Long> refusals = new TreeMap<>(traffic.rejected());
        INTERNAL_FAILURES.forEach(reason -> refusals.putIfAbsent(reason, 0L));
        return refusals;
    }

    /** Registers a counter for each label value that has none yet. */
    private void counters(
            String name, String description, String label, Function<Traffic, Map<String, Long>> counts, Tags tags) {
        for (String key : counts.apply(view.traffic()).keySet()) {
            Tags all = tags.and(Tag.of(label, key));
            if (registered.add(new Meter.Id(name, all, null, description, Meter.Type.COUNTER))) {
                FunctionCounter.builder(
                                name, view, node -> counts.apply(node.traffic()).getOrDefault(key, 0L))
                        .tags(all)
                        .description(description)
                        .register(registry);
            }
        }
    }

    @Override
    public void close() {
        gcMetrics.close();
        registry.close();
    }
}
