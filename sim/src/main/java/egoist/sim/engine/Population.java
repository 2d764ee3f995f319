package egoist.sim.engine;

import egoist.protocol.Peer;
import egoist.protocol.PeerConfig;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.sim.misbehaviour.Claims;
import egoist.sim.network.LinkCosts;
import egoist.sim.random.SeedStreams;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Who is there: one environment for each id, and in it the peer that lives there now. */
final class Population {
    private final PeerConfig config;
    private final SeedStreams seeds;
    private final SimEnvironment[] environments;
    /** What peers are still to note, or null if they are handed all at once. */
    private final @Nullable Withheld withheld;
    /** Where peers keep announcements, or null if each has a store of its own. */
    private final @Nullable LinkStateTable table;

    /** Who is there, side by side as every message asks. */
    private final boolean[] there;

    private final boolean[] honest;

    private int present;

    Population(Simulator simulator, Setting setting, Network network, @Nullable Withheld withheld) {
        this.withheld = withheld;
        this.table = withheld == null ? null : withheld.table();
        this.config = setting.config();
        this.seeds = setting.seeds();
        this.environments = new SimEnvironment[setting.peers()];
        this.there = new boolean[setting.peers()];
        this.honest = new boolean[setting.peers()];
        Claims claims = setting.options().claims();
        for (int id = 0; id < environments.length; id++) {
            Liar liar = claims.misbehaves(id) ? new Liar(claims, id, config.hearsFarEnds()) : null;
            honest[id] = liar == null;
            environments[id] = new SimEnvironment(simulator, id, network.drifts(id) ? network : null, liar);
        }
    }

    /** Number of ids. */
    int size() {
        return environments.length;
    }

    /** Number of peers there now. */
    int present() {
        return present;
    }

    /** The present life under that id, about to have an input or to be looked at; or null. */
    @Nullable
    Peer peer(int id) {
        return upToDate(id, environments[id].peer());
    }

    private @Nullable Peer upToDate(int id, @Nullable Peer peer) {
        if (withheld != null && peer != null) {
            withheld.handOver(id, peer);
        }
        return peer;
    }

    /** The present life of a peer that is there, with all that is withheld from it. */
    Peer asItIs(int id) {
        return Objects.requireNonNull(environments[id].peer());
    }

    boolean present(int id) {
        return there[id];
    }

    /** Whether what that peer sends is what its messages say. */
    boolean honest(int id) {
        return honest[id];
    }

    /** The present life under that id if it has that number, of which 16 bits count; or null. */
    @Nullable
    Peer peer(int id, int life) {
        return upToDate(id, environments[id].peerOf(life));
    }

    /** Begins a new life, not yet started; null if there is one. */
    @Nullable
    Peer begin(int id) {
        SimEnvironment environment = environments[id];
        if (environment.peer() != null) {
            return null;
        }
        long life = (long) environment.lives() * Simulator.MAX_PEERS + id;
        RandomGenerator random = seeds.random("peer", life);
        Peer peer = table == null
                ? new Peer(id, config, environment, random)
                : new Peer(id, config, environment, random, table.row(id));
        environment.begin(peer);
        there[id] = true;
        present++;
        return peer;
    }

    /** Whether a peer under that id is leaving. */
    boolean leaves(int id) {
        Peer peer = peer(id);
        return peer != null && peer.leaving();
    }

    /** Tells the present life to leave, or ends it without a word; false if it goes on for a while until others have other ways. */
    boolean depart(int id, boolean gracefully) {
        Peer peer = peer(id);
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
        there[id] = false;
        if (table != null) {
            table.forget(id);
        }
        present--;
        return true;
    }

    Wiring wiring(int id) {
        Peer peer = peer(id);
        return peer == null ? Wiring.EMPTY : peer.wiring();
    }

    /** The links from peers that are there to peers that are there, where {@code truth} knows a cost. */
    Overlay overlay(LinkCosts truth, long atMicros) {
        Overlay overlay = new Overlay(environments.length, config.degree());
        for (int from = 0; from < environments.length; from++) {
            Peer sender = peer(from);
            Wiring wiring = sender == null ? Wiring.EMPTY : sender.carrying();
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
