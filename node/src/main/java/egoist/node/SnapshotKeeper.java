package egoist.node;

import egoist.node.driver.PeerDriver;
import egoist.node.identity.Credentials;
import egoist.node.identity.LinkSettings;
import egoist.node.monitor.MixedMetrics;
import egoist.node.runtime.WallClock;
import egoist.node.topic.Connectivity;
import egoist.node.transport.NodeTransport;
import egoist.node.view.LocalHealth;
import egoist.node.view.NodeStatus;
import egoist.protocol.NodePeer;
import egoist.protocol.PeerRecipe;
import egoist.protocol.overlay.OverlayEvent;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Takes periodic snapshots of a node's state, such as its members and links, and holds the latest snapshot for other
 * threads to read. The snapshots are taken on the thread that runs the protocol code, because no other thread may
 * access that code's state.
 *
 * <p>A snapshot is normally taken once a second. It is taken up to four times a second while the node's links are
 * changing, or while the node reports itself as not ready, for example during its join. After each snapshot,
 * {@link EventDispatcher} reports the differences from the previous snapshot as events.
 */
final class SnapshotKeeper {
    /** The minimum interval between snapshots while the node is not ready or its links have changed. */
    private static final long SNAPSHOT_MICROS = 250_000;

    /**
     * The interval between snapshots at other times. It is longer because snapshots dominate an idle node's CPU use.
     */
    private static final long IDLE_SNAPSHOT_MICROS = 1_000_000;

    /** The timeout for the first snapshot, long enough for the peer's thread to start on a busy machine. */
    private static final long FIRST_SNAPSHOT_SECONDS = 10;

    /** Shorter than the time for which commands wait for the API. */
    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(3);

    private final long expiryMicros;
    private final OwnMachine machine;
    private final NodeTransport transport;
    private final EventDispatcher dispatcher;
    private final WallClock clock;
    private final int slowdown;
    private final Readiness readiness = new Readiness();
    private volatile @Nullable NodeSnapshot latest;
    private long takenMicros;
    private boolean ready;
    private Connectivity connectivity = Connectivity.CUT_OFF;

    /**
     * Creates a keeper without a snapshot.
     *
     * @param slowdown the factor by which the intervals are longer
     */
    SnapshotKeeper(
            NodeSettings settings,
            OwnMachine machine,
            NodeTransport transport,
            EventDispatcher dispatcher,
            WallClock clock,
            int slowdown) {
        this.expiryMicros = settings.peer().config().announcing().expiryMicros();
        this.machine = machine;
        this.transport = transport;
        this.dispatcher = dispatcher;
        this.clock = clock;
        this.slowdown = slowdown;
    }

    /** Returns the name of the member with a local id, or else its global id. */
    String nameOf(int local) {
        NodeTransport.Card card = transport.card(local);
        return card == null || card.name().isEmpty() ? transport.text(local) : card.name();
    }

    /** Must be called on the peer's thread after each input. */
    void afterInput() {
        long now = clock.micros();
        long age = (now - takenMicros) / slowdown;
        if (age >= IDLE_SNAPSHOT_MICROS || (age >= SNAPSHOT_MICROS && (!ready || machine.hasOtherLinks()))) {
            takenMicros = now;
            take();
            machine.flush();
        }
    }

    /** Keeps a change that the peer reports for the next snapshot. Must be called on the peer's thread. */
    void linkChanged(OverlayEvent change) {
        dispatcher.links().report(change.kind(), transport.text(change.other()), change.cause());
    }

    private NodeSnapshot take() {
        NodeSnapshot now = machine.snapshot(readiness, clock.micros())
                .blockedBy(dispatcher.problems().notReady());
        ready = now.notReady().isEmpty();
        connectivity = connectivityOf(now);
        NodeSnapshot before = latest;
        latest = now;
        transport.forgetSighted(now.members());
        if (!transport.view().pingsAll()) { // a policy that ignores delays would leave each link at its first cost
            machine.withPeer(peer -> Arrays.stream(peer.floodTargets()).forEach(transport::refreshRoundTrip));
        }
        transport.losses().leaving(now.leaving());
        machine.withPeer(peer -> transport.losses().update(now.alive(), withPath(now), now.left()));
        machine.withPeer(peer -> {
            Map<String, LinkSettings> stated = linkSettings();
            dispatcher.problems(
                    "metrics", MixedMetrics.problems(machine.policy().recipe().metric(), now.members(), stated));
            dispatcher.problems("refresh", MixedMetrics.slowRefresh(expiryMicros, now.members(), stated));
        });
        if (before != null) {
            dispatcher.changed(before, now);
        }
        return now;
    }

    /** With a partial view, news of the living members comes over the links, so any link stands for a path to them. */
    private Set<String> withPath(NodeSnapshot now) {
        if (now.isLeaving()) {
            return now.alive();
        }
        if (!transport.view().floodsLinks()) {
            return now.links().isEmpty() ? Set.of() : now.alive();
        }
        return now.withPath();
    }

    /** Returns how each member chooses its links, by id. */
    Map<String, LinkSettings> linkSettings() {
        Map<String, LinkSettings> all = transport.reach().linkSettings();
        all.put(transport.text(0), machine.policy().stated());
        return all;
    }

    private Connectivity connectivityOf(NodeSnapshot now) {
        if (dispatcher.problems().rejection().isPresent()) {
            return Connectivity.REMOVED;
        }
        if (now.isLeaving()) {
            return connectivity; // the subscriptions are about to end
        }
        return ready || !now.links().isEmpty() ? Connectivity.CONNECTED : Connectivity.CUT_OFF;
    }

    /** Returns whether the latest snapshot shows a link. */
    boolean hasLinks() {
        NodeSnapshot now = latest;
        return now != null && !now.links().isEmpty();
    }

    /** Returns the connectivity at the latest snapshot. Must be called on the peer's thread. */
    Connectivity connectivity() {
        return connectivity;
    }

    /** Lets the transport find unused local ids and paths of links in the snapshots, without ever waiting for one. */
    void serveTransport(PeerRecipe recipe) {
        transport.reuse(this::isUnknown);
        LatestLinks links = new LatestLinks(() -> latest, recipe);
        transport.searchPathsWith(links::relaysTo, () -> links.get().firstRelays());
    }

    LocalHealth localHealth(PeerDriver driver) {
        return new LocalHealth(
                driver.lateMicros(), driver.stalledMicros(), now(driver).peer().patience());
    }

    /** Returns the latest snapshot. If there is none yet, waits for the driver's thread to take one. */
    NodeSnapshot now(PeerDriver driver) {
        NodeSnapshot last = latest;
        try {
            return last != null ? last : driver.ask(this::take).get(FIRST_SNAPSHOT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the peer's thread does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Makes a peer with a partial view ask all members for their links, and waits for a snapshot that has them. */
    void fetchLinks(PeerDriver driver) {
        driver.run(() -> machine.withPeer(NodePeer::watchLinks));
        try {
            var unused = Readiness.await(() -> now(driver).hasAllLinks(), FETCH_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the name of the node with that global id, or an empty string if it is unknown. */
    String name(String id) {
        NodeSnapshot now = latest;
        return now == null ? "" : now.name(id);
    }

    /**
     * Returns whether a local id, the small integer by which this node numbers another, belongs to no member in the
     * latest snapshot and can therefore be reused.
     */
    boolean isUnknown(int local) {
        NodeSnapshot now = latest;
        if (now == null) {
            return false;
        }
        String id = transport.global(local).toString();
        return now.members().stream().noneMatch(member -> member.id().equals(id));
    }

    /** Summarizes the latest snapshot. */
    NodeStatus status(NodeSettings settings, PeerDriver driver, boolean leaving) {
        NodeSnapshot now = now(driver);
        PeerRecipe recipe = machine.policy().recipe();
        return new NodeStatus(
                settings.credentials().identity().id().toString(),
                settings.credentials().identity().name(),
                settings.role().label(),
                settings.overlay(),
                settings.listen().toString(),
                transport.endpoint().toString(),
                recipe.policy(),
                recipe.metric(),
                recipe.degree(),
                machine.policy().config().rewiring().epochMicros(),
                clock.bornMillis(),
                TimeUnit.MICROSECONDS.toMillis(clock.micros() - driver.turnMicros()),
                leaving ? "it is leaving" : now.notReady(),
                settings.credentials().admission() == Credentials.Admission.ANYONE,
                transport.certificateEnd().toEpochMilli(),
                now.peer(),
                transport.endpoints().stream().map(Endpoint::toString).toList(),
                transport.refusals());
    }
}
