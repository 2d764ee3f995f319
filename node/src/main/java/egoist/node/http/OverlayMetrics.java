package egoist.node.http;

import egoist.node.identity.LinkSettings;
import egoist.node.monitor.DatabaseAges;
import egoist.node.monitor.PathHistory;
import egoist.node.view.Link;
import egoist.node.view.LinkHealth;
import egoist.node.view.LostMember;
import egoist.node.view.Member;
import egoist.node.view.NodeView;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Exports a node's Prometheus metrics about its place in the overlay: its neighbours, its paths, the age of its
 * link-state database, and delays caused by its own machine. Some metrics have one time series for each neighbour, each
 * live member, or each of the 32 most recently lost members. Each scrape drops the series that no longer apply, so old
 * series do not accumulate.
 */
final class OverlayMetrics {
    private static final int MAX_LOST = 32;

    private final NodeView view;
    private final DatabaseAges ages = new DatabaseAges();
    private final MultiGauge depth;
    private final MultiGauge score;
    private final MultiGauge lostSince;
    private final MultiGauge memberInfo;

    OverlayMetrics(NodeView view, PathHistory paths, MeterRegistry registry) {
        this.view = view;
        this.depth = MultiGauge.builder("egoist.outbox.depth")
                .description("frames waiting to be written to a neighbour")
                .register(registry);
        this.score = MultiGauge.builder("egoist.peer.score")
                .description("score of a neighbour: 0 without penalties, banned below -100; penalties decay over ten"
                        + " minutes")
                .register(registry);
        this.memberInfo = MultiGauge.builder("egoist.member.info")
                .description("always 1; the labels give the policy, links, k and metric of each live member")
                .register(registry);
        this.lostSince = MultiGauge.builder("egoist.member.lost.since.seconds")
                .description("when a member was lost, in seconds since 1970; for the latest " + MAX_LOST + " losses")
                .register(registry);
        gauge(
                registry,
                "egoist.members.lost",
                "members without a path that have neither left nor been removed",
                () -> view.lostMembers().size());
        FunctionCounter.builder("egoist.path.changes", paths, PathHistory::changes)
                .description("replaced, lost and recovered best paths to members, checked twice a second")
                .register(registry);
        gauge(
                registry,
                "egoist.lsdb.age.seconds",
                "age of the oldest valid announcement",
                () -> view.hasPartialView() ? Double.NaN : ages.oldestMillis(System.currentTimeMillis()) / 1e3);
        gauge(
                registry,
                "egoist.clock.skew.seconds",
                "median difference between the connected nodes' clocks and this node's",
                () -> medianSkewMillis() / 1e3);
        gauge(
                registry,
                "egoist.local.health",
                "maximum recent lateness of a timer, in seconds; 0 is healthy",
                () -> view.localHealth().lateMicros() / 1e6);
        gauge(
                registry,
                "egoist.patience",
                "factor applied to timeouts because this node is running late; 1 is healthy",
                () -> view.localHealth().patience());
        gauge(
                registry,
                "egoist.links.doubted",
                "other nodes' links that are costed higher than announced, because path probes were slower",
                () -> view.status().peer().doubted());
        FunctionCounter.builder(
                        "egoist.stalled.seconds",
                        view,
                        node -> node.localHealth().stalledMicros() / 1e6)
                .description("total time for which this process was stalled")
                .register(registry);
    }

    private static void gauge(MeterRegistry registry, String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value).description(description).register(registry);
    }

    /** Updates the ages of the announcements. Called periodically by one thread. */
    void look(long nowMillis) {
        ages.look(view.database(), nowMillis);
    }

    private double medianSkewMillis() {
        long[] ahead = view.linkHealth().stream()
                .mapToLong(LinkHealth::clockAheadMillis)
                .sorted()
                .toArray();
        return ahead.length == 0
                ? Double.NaN
                : Arrays.stream(ahead, (ahead.length - 1) / 2, ahead.length / 2 + 1)
                        .average()
                        .orElse(Double.NaN);
    }

    /** Replaces the per-neighbour series with those of the current neighbours. Called before each scrape. */
    void registerNeighbors() {
        Set<String> neighbors = view.links().stream().map(Link::peer).collect(Collectors.toSet());
        List<LinkHealth> links = view.linkHealth().stream()
                .filter(link -> neighbors.contains(link.peer()))
                .toList();
        depth.register(rows(links, LinkHealth::waiting), true);
        score.register(rows(links, link -> 0 - link.forfeited()), true);
    }

    /** Replaces the series of live members. Called before each scrape. */
    void registerMembers() {
        Map<String, LinkSettings> stated = view.linkSettings();
        memberInfo.register(
                view.members().stream()
                        .filter(member -> member.state() == Member.State.ALIVE)
                        .<MultiGauge.Row<?>>map(member -> info(member, stated.get(member.id())))
                        .toList(),
                true);
    }

    private static MultiGauge.Row<?> info(Member member, @Nullable LinkSettings settings) {
        Tags tags = Tags.of("peer", member.id(), "name", member.name())
                .and(
                        "policy",
                        settings == null
                                ? LinkSettings.UNKNOWN
                                : settings.policy().yaml())
                .and("links", settings == null ? LinkSettings.UNKNOWN : LinkSettings.direction(settings.bothWays()))
                .and("k", settings == null ? LinkSettings.UNKNOWN : Integer.toString(settings.degree()))
                .and("metric", settings == null ? LinkSettings.UNKNOWN : settings.metric());
        return MultiGauge.Row.of(tags, 1);
    }

    /** Replaces the series of lost members. Called before each scrape. */
    void registerLost() {
        lostSince.register(
                view.lostMembers().stream()
                        .limit(MAX_LOST)
                        .<MultiGauge.Row<?>>map(OverlayMetrics::row)
                        .toList(),
                true);
    }

    private static MultiGauge.Row<?> row(LostMember member) {
        Tags tags = Tags.of(
                "peer",
                member.id(),
                "name",
                member.name(),
                "cause",
                member.cause().label());
        return MultiGauge.Row.of(tags, member.since().getEpochSecond());
    }

    private static List<MultiGauge.Row<?>> rows(List<LinkHealth> links, ToDoubleFunction<LinkHealth> value) {
        return links.stream()
                .<MultiGauge.Row<?>>map(
                        link -> MultiGauge.Row.of(Tags.of("peer", link.peer()), value.applyAsDouble(link)))
                .toList();
    }
}
