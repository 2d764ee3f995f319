package egoist.protocol.fullview;

import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.overlay.IdSet;
import egoist.protocol.overlay.LinkStateDatabase;
import egoist.protocol.overlay.Overlay;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Uses link-state announcements to tell whether another peer is alive when pings cannot tell. {@link Membership} calls
 * a peer <em>distant</em> if it is alive but does not answer this peer's pings, for example because both are behind
 * NAT.
 *
 * <p>When a peer fails, its neighbours stop announcing their links to it within seconds. A distant peer therefore
 * counts as alive while {@linkplain LinkPaths a path of announced links} leads to it. If that path disappears, or the
 * distant peer has no links of its own left, this class triggers the usual test for a failure. That test pings the
 * distant peer, and then asks this peer's neighbours to ping it.
 *
 * <p>This class also looks for paths to peers that have been declared dead, because such a peer may in fact be alive
 * and distant.
 *
 * <p>This peer only rarely pings the peers that it considers distant or dead. To detect changes quickly all the same,
 * this class and {@link Membership} follow four rules:
 *
 * <ul>
 *   <li>Every 10 s, this peer checks the links to and from each distant peer, as described above. With the setting
 *       {@code two-way}, a distant peer's link does not count if the peer at its other end denies it.
 *   <li>A peer that was declared dead may be running again, but out of reach of this peer's pings. This peer therefore
 *       asks its neighbours to ping a dead peer that was distant before, or that announces links again.
 *   <li>While a distant peer is suspected of having failed, this peer keeps asking its neighbours to ping it. One
 *       attempt is not enough, because the only neighbour that can reach the distant peer may be restarting.
 *   <li>When a message arrives directly from a distant peer, the network may have changed. This peer then pings the
 *       sender and up to eight other distant peers.
 * </ul>
 *
 * <p>A peer's own announcement never counts as a path to that peer, because the announcement remains stored after the
 * peer has failed. If a peer announces that it is restarting, paths through it still count for up to a minute.
 */
final class DistantWatch {
    /** Each inspection reads the whole overlay, so it is not repeated at every timer tick. */
    private static final long INTERVAL_MICROS = 10_000_000;

    private final int self;
    private final Environment environment;
    private final LinkStateDatabase database;
    private final Links links;
    private final Restarts restarts;
    private final Membership membership;
    private final LinkProber prober;
    private final View view;
    private final boolean followsLinks;
    private final boolean repairsAtOnce;
    private final long noticeMicros;

    /** The distant members that had no links at the last inspection, and so have been checked already. */
    private IdSet isolated = new IdSet();

    /** The distant members to which no links led at the last inspection. */
    private IdSet unreached = new IdSet();

    /**
     * The dead members to which links have led at every inspection since their death. This peer chooses its links
     * without them, but status reports still list them as alive.
     */
    private final IdSet disputed = new IdSet();

    /** For each dead member to which links lead, the time of the first inspection that found them. */
    private TreeMap<Integer, Long> reachedSince = new TreeMap<>();

    private long dueMicros;
    private long deadDueMicros;

    DistantWatch(
            PeerContext context,
            LinkStateDatabase database,
            Links links,
            Restarts restarts,
            Membership membership,
            LinkProber prober,
            View view) {
        PeerConfig config = context.config();
        this.self = context.id();
        this.environment = context.environment();
        this.database = database;
        this.links = links;
        this.restarts = restarts;
        this.membership = membership;
        this.prober = prober;
        this.view = view;
        this.followsLinks = config.probing().distantMembers();
        this.repairsAtOnce = config.rewiring().repair() == PeerConfig.Repair.IMMEDIATE;
        this.noticeMicros = noticeMicros(config);
    }

    /** Returns the time in which the neighbours of a member notice its failure, and announce that. */
    private static long noticeMicros(PeerConfig config) {
        PeerConfig.Partnership partnership = config.partnership();
        PeerConfig.Announcing announcing = config.announcing();
        long silence = partnership.keepAliveMicros() > 0
                ? (partnership.misses() + 1) * partnership.keepAliveMicros()
                : config.probing().periodMicros();
        boolean periodic = announcing.when() == PeerConfig.Announce.PERIODIC;
        return silence
                + 3 * config.probing().timeoutMicros()
                + (periodic ? announcing.periodMicros() : announcing.intervalMicros());
    }

    /** The links of a member that has announced its restart still count, so that those behind it do not seem to fail. */
    private LinkPaths paths() {
        return pathsFrom(IntStream.concat(neighbours(), restarts.awaited().filter(membership::alive)));
    }

    private LinkPaths pathsFrom(IntStream starts) {
        return new LinkPaths(self, starts, database, membership.ids());
    }

    private IntStream neighbours() {
        return links.all().stream()
                .filter(link -> link.incoming || link.own == Links.Own.OPEN)
                .mapToInt(link -> link.neighbour);
    }

    /** Called when the PROBE timer fires. */
    void tick() {
        long now = environment.nowMicros();
        if (membership.distantCount() == 0) {
            isolated.clear();
            unreached.clear();
        } else if (now >= dueMicros) {
            dueMicros = now + INTERVAL_MICROS;
            checkIsolated(view.countedLinks());
            // With delayed repair, a living member often lacks a path for a while, so that matters only where some
            // member depends on its path.
            if (followsLinks && (repairsAtOnce || membership.vouchesForAny())) {
                checkUnreached(paths());
            } else {
                unreached.clear();
            }
        }
        if (membership.deadCount() == 0) {
            disputed.clear();
            reachedSince.clear();
        } else if (followsLinks && now >= deadDueMicros) {
            deadDueMicros = now + INTERVAL_MICROS;
            endDisputes();
            // The last links of a restarting member are out of date, and so revive no member.
            reviewDead(pathsFrom(neighbours()), now);
        }
    }

    private void checkIsolated(Overlay overlay) {
        IdSet before = isolated;
        isolated = new IdSet();
        for (int id = membership.nextDistant(0); id >= 0; id = membership.nextDistant(id + 1)) {
            if (overlay.degree(id) == 0) {
                isolated.set(id);
                if (!before.get(id)) {
                    prober.verify(id);
                }
            }
        }
    }

    private void checkUnreached(LinkPaths paths) {
        IdSet before = unreached;
        unreached = new IdSet();
        for (int id = membership.nextDistant(0); id >= 0; id = membership.nextDistant(id + 1)) {
            if (!paths.leadTo(id)) {
                unreached.set(id);
                if (membership.endVouching(id) || !before.get(id)) {
                    prober.verify(id);
                }
            }
        }
    }

    private void endDisputes() {
        int[] lasting = disputed();
        disputed.clear();
        Arrays.stream(lasting).forEach(disputed::set);
    }

    /**
     * Reviews the dead members to which a path still leads. If the previous member on the path is distant and the path
     * persists, the dead member becomes alive and distant. If the previous member is not distant, it is asked to ping
     * the dead member, and a reply has the same effect.
     */
    private void reviewDead(LinkPaths paths, long now) {
        // Where all other members answer pings, the likely cause is a crash that the neighbours have yet to announce.
        long waitMicros = membership.distantCount() == 0 ? noticeMicros : 0;
        Map<Integer, Long> before = reachedSince;
        reachedSince = new TreeMap<>();
        for (int id : paths.members()) {
            if (membership.dead(id) && database.live(id) != null) {
                long since = before.getOrDefault(id, now);
                reachedSince.put(id, since);
                int predecessor = paths.predecessor(id);
                if (membership.distant(predecessor)) {
                    // A path that has just returned may consist of old announcements, which are about to be replaced.
                    if (since < now || disputed.get(id)) {
                        membership.vouchFor(id);
                    }
                } else if (now - since >= waitMicros) {
                    membership.askAbout(id, predecessor);
                }
            }
        }
    }

    /**
     * Returns whether the links show that a member is alive, although neither this peer nor its neighbours have reached
     * it.
     *
     * <p>A path to the member is enough only if the member, or the previous member on the path, is distant. Any other
     * member is declared dead in spite of a path, because pings may reveal a crash before the announcements do, and the
     * choice of links should not wait.
     */
    boolean vouchesFor(int member) {
        if (!followsLinks || membership.distantCount() == 0) {
            return false;
        }
        LinkPaths paths = paths();
        return paths.leadTo(member) && (membership.distant(member) || membership.distant(paths.predecessor(member)));
    }

    void died(int member) {
        if (followsLinks) {
            disputed.set(member);
        }
    }

    /** Returns the {@link View#members} and the disputed ones, without those that are {@linkplain Membership#unproven unproven}, in ascending order. */
    int[] membersWithDisputed() {
        return IntStream.concat(Arrays.stream(view.members()), Arrays.stream(disputed()))
                .filter(id -> !membership.unproven(id))
                .sorted()
                .toArray();
    }

    private int[] disputed() {
        if (disputed.isEmpty()) {
            return new int[0];
        }
        return Arrays.stream(paths().members())
                .filter(id -> disputed.get(id) && membership.dead(id) && database.live(id) != null)
                .toArray();
    }
}
