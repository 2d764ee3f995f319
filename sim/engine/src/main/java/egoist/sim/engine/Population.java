package egoist.sim.engine;

import egoist.protocol.OverlayPeer;
import egoist.protocol.PeerConfig;
import egoist.protocol.fullview.Peer;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.partialview.PartialViews;
import egoist.protocol.partialview.Workspace;
import egoist.sim.group.Claims;
import egoist.sim.history.HistoryLog;
import egoist.sim.network.LinkCosts;
import egoist.sim.random.SeedStreams;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Holds all peers of a simulation, indexed by id, and knows which of them are online. A peer gets a new object with
 * fresh state each time it joins. Only its {@link SimEnvironment}, the object through which it sends messages and sets
 * timers, lasts for the whole simulation.
 *
 * <p>To save time, the simulator may postpone notifying a peer of link-state announcements
 * ({@link DeferredAnnouncements}). The getters {@link #peer(int)} and {@link #machine(int)} deliver those notifications
 * before they return a peer, so their callers never see outdated state.
 */
final class Population {
    private final PeerConfig config;
    private final PeerConfig oddConfig;
    private final SeedStreams seeds;
    private final IdWidth width;
    private final SimEnvironment[] environments;
    final SimEnvironment rosterEnvironment;
    /**
     * The announcements that the simulator has stored for peers but not yet delivered to them; null if the fast path
     * (the simulator's shortcuts for predictable messages) is off.
     */
    private final @Nullable DeferredAnnouncements deferred;
    /** The shared table of announcements, or null if each peer has its own store. */
    private final @Nullable LinkStateTable table;

    /** Whether each peer is online. Kept in a dense array because it is read for every message. */
    private final boolean[] online;

    private final boolean[] honest;

    private int present;

    /** The working memory of peers with partial views; null with full views. */
    private final @Nullable Workspace workspace;

    /** Null unless the history is recorded. */
    @Nullable
    HistoryLog history;

    Population(Setting setting, SimulatedNetwork network, @Nullable DeferredAnnouncements deferred) {
        this.workspace = setting.partialViews() ? new Workspace() : null;
        this.deferred = deferred;
        this.table = deferred == null ? null : deferred.table();
        this.config = setting.config();
        this.oddConfig = setting.oddConfig();
        this.seeds = setting.seeds();
        this.width = setting.idWidth();
        this.environments = new SimEnvironment[setting.peers()];
        this.rosterEnvironment = new SimEnvironment(width.roster(), null, null);
        this.online = new boolean[setting.peers()];
        this.honest = new boolean[setting.peers()];
        Claims claims = setting.options().claims();
        for (int id = 0; id < environments.length; id++) {
            MisbehaviourFilter filter =
                    claims.misbehaves(id) ? new MisbehaviourFilter(claims, id, config.hearsFarEnds()) : null;
            honest[id] = filter == null;
            environments[id] = new SimEnvironment(id, network.drifts(id) ? network : null, filter);
        }
    }

    /** Directs the requests of the peers and the bootstrap server to a simulator. It must precede their first input. */
    void attachTo(Simulator simulator) {
        rosterEnvironment.attachTo(simulator);
        for (SimEnvironment environment : environments) {
            environment.attachTo(simulator);
        }
    }

    /** Returns the number of peer ids. */
    int size() {
        return environments.length;
    }

    /** Returns the number of peers that are online. */
    int present() {
        return present;
    }

    /** Returns a peer of either kind, or null if it is offline. */
    @Nullable
    OverlayPeer machine(int id) {
        OverlayPeer peer = environments[id].peer();
        if (deferred != null && peer instanceof Peer full) {
            deferred.flush(id, full);
        }
        return peer;
    }

    /** Returns a peer with a full view, or null if it is offline or has a partial view. */
    @Nullable
    Peer peer(int id) {
        return machine(id) instanceof Peer full ? full : null;
    }

    /**
     * Returns an online peer without first delivering the announcements that the fast path has deferred for it. Use
     * this method only to access state that announcements cannot affect.
     */
    Peer withoutFlush(int id) {
        return (Peer) Objects.requireNonNull(environments[id].peer());
    }

    /** Returns when a peer last joined. */
    long joinedMicros(int id) {
        return environments[id].joinedMicros();
    }

    /** See {@link SimEnvironment#takePolicyTimer}. */
    boolean takePolicyTimer(int id) {
        return environments[id].takePolicyTimer();
    }

    boolean present(int id) {
        return online[id];
    }

    /** Returns whether the peer's messages are sent unaltered, that is, it does not misbehave. */
    boolean honest(int id) {
        return honest[id];
    }

    /**
     * Like {@link #machine(int)}, but returns null if the peer has rejoined since it had the given incarnation number.
     * The number is truncated as in events.
     */
    @Nullable
    OverlayPeer machine(int id, int incarnation) {
        return width.truncated(environments[id].incarnations()) == incarnation ? machine(id) : null;
    }

    /**
     * Creates a fresh instance (incarnation) of a peer that is about to join, without starting it. Returns null if the
     * peer is already online.
     */
    @Nullable
    OverlayPeer begin(int id) {
        SimEnvironment environment = environments[id];
        if (environment.peer() != null) {
            return null;
        }
        long incarnation = (long) environment.incarnations() * width.roster() + id;
        RandomGenerator random = seeds.random("peer", incarnation);
        PeerConfig own = environment.config(id % 2 == 0 ? config : oddConfig);
        OverlayPeer peer = workspace != null
                ? PartialViews.newPeer(id, own, environment, random, workspace)
                : table == null
                        ? new Peer(id, own, environment, random)
                        : new Peer(id, own, environment, random, table.row(id));
        environment.begin(peer);
        online[id] = true;
        present++;
        return peer;
    }

    /**
     * Returns whether the peer is draining: it is about to leave, but stays online to finish forwarding its traffic.
     */
    boolean leaves(int id) {
        OverlayPeer peer = machine(id);
        return peer != null && peer.leaving();
    }

    /** Stops the peer, gracefully or by crashing. Returns false if it stays online to drain its traffic. */
    boolean depart(int id, boolean gracefully) {
        OverlayPeer peer = machine(id);
        if (peer == null) {
            return true;
        }
        if (gracefully) {
            peer.leave(false);
            if (!peer.gone()) {
                return false;
            }
        }

        environments[id].end();
        online[id] = false;
        if (table != null) {
            table.forget(id);
        }
        present--;
        return true;
    }

    Wiring wiring(int id) {
        OverlayPeer peer = machine(id);
        return peer == null ? Wiring.EMPTY : peer.wiring();
    }

    /** Returns the links over which a peer can send; none if it is offline. */
    Wiring carrying(int id) {
        OverlayPeer peer = machine(id);
        return peer == null ? Wiring.EMPTY : peer.carrying();
    }

    /**
     * Returns the links between online peers at their true costs, omitting links for which {@code truth} has no cost.
     */
    Overlay overlay(LinkCosts truth, long atMicros) {
        // Among many peers, one hub would make a common stride take gigabytes.
        Overlay overlay = workspace != null
                ? Overlay.compact(environments.length, 2 * config.degree())
                : new Overlay(environments.length, config.degree());
        for (int from = 0; from < environments.length; from++) {
            Wiring wiring = carrying(from);
            for (int i = 0; i < wiring.size(); i++) {
                int to = wiring.neighbour(i);
                int cost = !present(to) ? PathAlgebra.NO_LINK : truth.cost(from, to, atMicros);
                if (cost != PathAlgebra.NO_LINK) {
                    overlay.add(from, to, cost);
                }
            }
        }
        return overlay;
    }
}
