package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteChoice;
import egoist.node.stream.route.RouteRanking;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Manages the TCP connections (<em>streams</em>) that this node forwards from its local clients to the services of
 * other members. It creates the streams and runs their timers. It also owns what they share: the selection of routes,
 * and the pool of encrypted connections to other nodes.
 */
public final class EntryStreams {
    private final Overlay overlay;
    private final StreamMemory memory;
    private final RouteRanking ranking = new RouteRanking();
    private final RouteSelector selector;
    private final CircuitPool pool;
    private final StreamSteering steering;
    private final ResetNotices notices;
    private final Set<EntryStream> streams = new LinkedHashSet<>();

    public EntryStreams(Overlay overlay, StreamMemory memory) {
        this.overlay = overlay;
        this.memory = memory;
        this.selector = new RouteSelector(overlay, ranking, this::moveAll);
        this.pool = new CircuitPool(overlay, selector);
        this.notices = new ResetNotices(overlay, pool);
        this.steering = new StreamSteering(overlay, ranking, selector, pool);
    }

    /** Opens a stream. The client's {@link Application} is told the result later. */
    public EntryStream open(EntryStream.Request request, Application client) {
        EntryStream stream = new EntryStream(this, overlay, memory, request, client);
        streams.add(stream);
        selector.markInUse(request.exit(), overlay.nanos());
        steering.add(stream, overlay.nanos());
        stream.updateSearch(overlay.nanos());
        return stream;
    }

    /**
     * Moves the streams to an exit to its best relay. The streams were opened before the relays' round trips were
     * known.
     */
    private void moveAll(GlobalId exit, Route route) {
        steering.moveAll(exit, route);
    }

    /**
     * Returns whether a stream's service has its {@link ServiceShare} of the connections that a relay grants this node.
     * The relay cannot tell, because it does not see the services.
     */
    boolean hasShareAt(GlobalId relay, EntryStream stream) {
        int limit = ServiceShare.ofRelay(overlay.maxRelayed(relay));
        if (ServiceShare.admits(streams.size(), streams.size(), limit)) {
            return false; // saves looking at the streams
        }
        List<EntryStream> relayed = streams.stream()
                .filter(other -> other != stream && other.passes(relay))
                .toList();
        long own = relayed.stream()
                .filter(other -> other.peer.equals(stream.peer)
                        && other.request().service() == stream.request().service())
                .count();
        // A relay that seems full is asked, because it may have raised its limit.
        return relayed.size() < limit && !ServiceShare.admits(own, relayed.size(), limit);
    }

    void forget(EntryStream stream) {
        streams.remove(stream);
    }

    RouteSelector selector() {
        return selector;
    }

    ResetNotices notices() {
        return notices;
    }

    CircuitPool pool() {
        return pool;
    }

    /** Runs the timers of the streams and their connections. Must be called several times a second. */
    public void maintain() {
        long now = overlay.nanos();
        pool.maintain(now);
        for (EntryStream stream : List.copyOf(streams)) {
            selector.markInUse(stream.peer, now);
            stream.maintain(now);
        }
        notices.maintain(now);
        steering.maintain(now);
        selector.maintain(pool, now);
    }

    /** Returns the route selection for each node that streams have recently gone to. */
    public Map<GlobalId, RouteChoice> choices() {
        return selector.choices();
    }

    /** Returns the path that new streams take to each node that no other route reaches. */
    public Map<GlobalId, Route> detours() {
        return selector.detours();
    }

    /** Advances the checks of the routes to those members. */
    public void check(Set<RouteChecks.Subject> subjects) {
        checks().maintain(subjects, pool);
    }

    public RouteChecks checks() {
        return selector.checks();
    }

    /** Returns the node's ranking of routes, which flows share. Neither this method nor the ranking needs the lock. */
    public RouteRanking ranking() {
        return ranking;
    }

    public int circuits() {
        return pool.size();
    }

    public int circuitsInUse() {
        return pool.inUse();
    }

    /** Ends all streams and informs their other ends. */
    public void finishAll(Outcome reason) {
        List.copyOf(streams).forEach(stream -> stream.finish(reason));
    }

    public void closeCircuits() {
        pool.closeAll();
        check(Set.of());
    }
}
