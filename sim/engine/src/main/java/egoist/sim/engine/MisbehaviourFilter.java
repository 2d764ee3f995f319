package egoist.sim.engine;

import egoist.protocol.StateMachine;
import egoist.protocol.fullview.Peer;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.DatabaseSync;
import egoist.protocol.message.Limits;
import egoist.protocol.message.Message;
import egoist.protocol.metric.Coordinate;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.partialview.FalseDistances;
import egoist.sim.group.Claims;
import egoist.sim.harness.LocalIds;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns a simulated peer into a cheating peer by changing the messages that it sends. The peer itself runs the normal
 * protocol with true link costs. This filter then falsifies the peer's own link-state announcements, for example by
 * raising the announced costs. If the peer is meant to refuse relaying, the filter also drops the announcements that
 * the peer forwards for others. A peer with a partial view announces no links, and reports {@link FalseDistances}
 * instead. {@link Claims} defines how each peer cheats.
 */
final class MisbehaviourFilter {
    private final Claims claims;
    private final int id;
    /** Converts the ids in the peer's messages to those of the scenario. */
    private final LocalIds ids;

    private final boolean reportsInLinks;
    /**
     * The peer's last true announcement and its falsified version. Cached because the simulator recognizes the copies
     * of an announcement by object identity.
     */
    private @Nullable Announcement honest;

    private @Nullable Announcement falsified;

    /**
     * Creates the filter for one peer.
     *
     * @param reportsInLinks whether peers report the costs that they measure on links that others opened to them; if
     *     so, this peer falsifies those reports too
     */
    MisbehaviourFilter(Claims claims, int id, boolean reportsInLinks) {
        this(claims, id, reportsInLinks, new LocalIds(0));
    }

    /** Creates the filter for a peer whose ids differ from those of the scenario. */
    MisbehaviourFilter(Claims claims, int id, boolean reportsInLinks, LocalIds ids) {
        this.ids = ids;
        this.claims = claims;
        this.id = id;
        this.reportsInLinks = reportsInLinks;
    }

    /** Returns the message to send in place of {@code message}, or null to send nothing. */
    @Nullable
    Message apply(Message message, @Nullable StateMachine sender) {
        if (!(sender instanceof Peer peer)) {
            return claims.distorts(id) ? new FalseDistances(cost -> claims.farEnd(id, cost)).in(message) : message;
        }
        if (message instanceof Announcement announcement) {
            return apply(announcement, peer);
        }
        if (message instanceof DatabaseSync sync) {
            Announcement[] outgoing = new Announcement[sync.announcements().length];
            int count = 0;
            for (Announcement announcement : sync.announcements()) {
                Announcement other = apply(announcement, peer);
                if (other != null) {
                    outgoing[count++] = other;
                }
            }
            return count > 0 || sync.last() ? new DatabaseSync(Arrays.copyOf(outgoing, count), sync.last()) : null;
        }
        return message;
    }

    private @Nullable Announcement apply(Announcement announcement, Peer peer) {
        if (ids.toScenario(announcement.origin()) != id) {
            return claims.relays(id) ? announcement : null;
        }
        if (announcement.departed()) {
            return announcement;
        }
        if (announcement != honest || falsified == null) {
            honest = announcement;
            falsified = falsify(announcement, peer);
        }
        return falsified;
    }

    private Announcement falsify(Announcement truth, Peer peer) {
        int[] neighbours = new int[truth.degree()];
        int[] costs = new int[neighbours.length];
        boolean[] donated = new boolean[neighbours.length];
        int count = 0;
        for (int i = 0; i < neighbours.length; i++) {
            int cost = claims.announced(id, ids.toScenario(truth.neighbour(i)), truth.cost(i));
            if (cost != PathAlgebra.NO_LINK) {
                neighbours[count] = truth.neighbour(i);
                costs[count] = cost;
                donated[count++] = truth.donated(i);
            }
        }
        Map<Integer, Integer> objections = objections(truth, peer);
        return new Announcement(
                        truth.origin(),
                        truth.epoch(),
                        truth.sequence(),
                        false,
                        Arrays.copyOf(neighbours, count),
                        Arrays.copyOf(costs, count),
                        Arrays.copyOf(donated, count),
                        objections.keySet().stream().mapToInt(Integer::intValue).toArray(),
                        objections.values().stream().mapToInt(Integer::intValue).toArray())
                .at(announcedCoordinate(truth.coordinate()));
    }

    private @Nullable Coordinate announcedCoordinate(@Nullable Coordinate truth) {
        return truth == null || !claims.displaces(id) ? truth : claims.displaced(id, truth);
    }

    /**
     * Returns the objections that the peer announces, keyed by the peer that opened the link. An objection disputes
     * the announced cost or the existence of an incoming link. The result has the peer's true objections, plus false
     * ones that deny such a link or distort its cost.
     */
    private Map<Integer, Integer> objections(Announcement truth, Peer peer) {
        Map<Integer, Integer> objections = new TreeMap<>();
        for (int i = 0; i < truth.objections(); i++) {
            objections.put(truth.objectedOwner(i), truth.objectedCost(i));
        }
        if (!reportsInLinks) {
            return objections;
        }
        for (int owner : peer.status().inLinks()) {
            int measured = peer.linkCost(owner);
            boolean denies = claims.denies(ids.toScenario(owner), id);
            boolean lies = denies || (claims.distorts(id) && measured != PathAlgebra.NO_LINK);
            if (lies && objections.size() < Limits.OBJECTIONS) {
                objections.put(owner, denies ? 0 : Math.max(1, claims.farEnd(id, measured)));
            }
        }
        return objections;
    }
}
