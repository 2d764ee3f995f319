package egoist.sim.engine;

import egoist.protocol.PeerConfig;
import egoist.protocol.message.Announcement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Speeds up the simulated flooding of link-state announcements ({@link Announcement}), in which each peer lists its
 * links, without changing any result. It takes two shortcuts:
 *
 * <ul>
 *   <li>A copy of an announcement that would reach its receiver as a duplicate is counted as traffic, but is not put
 *       into the event queue.
 *   <li>A peer that would only store and forward the announcement is not called. The simulator does both on the peer's
 *       behalf, and {@link DeferredAnnouncements} notifies the peer later.
 * </ul>
 *
 * <p>A peer that might react in any other way is marked as <em>alerted</em>, and receives the announcement normally.
 * The announcing peer and the neighbours that it lists are always alerted. If the announcement withdraws a link, the
 * peers that might have to replace that link are alerted too. {@link #tryDefer} lists all conditions, and
 * the package's comment explains the design.
 */
final class FastPathFlooding {
    private final boolean forwardsImmediately;
    private final SimulatedNetwork network;
    private final Population population;
    private final DeferredAnnouncements deferred;
    private final ChurnSchedule schedule;
    private final RegularPairs regularPairs;
    private final LinkStateTable table;
    private final SkippedMessages repeats = new SkippedMessages();
    private final SkippedMessages strays = new SkippedMessages();

    /**
     * The floods in progress whose announcement withdraws a link, that is, omits a link that the same peer announced
     * before.
     */
    private final List<Flood> withdrawing = new ArrayList<>();

    FastPathFlooding(
            Setting setting,
            SimulatedNetwork network,
            Population population,
            DeferredAnnouncements deferred,
            ChurnSchedule schedule,
            RegularPairs regularPairs) {
        PeerConfig.Announcing announcing = setting.config().announcing();
        this.forwardsImmediately = announcing.pacingMicros() == 0;
        this.network = network;
        this.population = population;
        this.deferred = deferred;
        this.schedule = schedule;
        this.regularPairs = regularPairs;
        this.table = deferred.table();
    }

    /**
     * Returns the number of copies of announcements that were counted instead of queued, and that would have arrived
     * as duplicates by now.
     */
    long repeats(long nowMicros) {
        return repeats.arrived(nowMicros);
    }

    /**
     * Returns the number of messages that were counted instead of queued, and that would have arrived at an offline
     * peer by now.
     */
    long strays(long nowMicros) {
        return strays.arrived(nowMicros);
    }

    /**
     * Registers an announcement that starts to be flooded. Determines whether its delivery to peers may be postponed,
     * and which peers must receive it on arrival because they may react to it.
     */
    void begin(Flood flood) {
        Announcement announcement = flood.announcement;
        int origin = announcement.origin();
        register(announcement);
        Announcement previous = table.previous(origin);
        if (table.latest(origin) == announcement && isActive(announcement) && forwardsImmediately) {
            flood.deferrable = true;
            flood.alert(origin);
            alertNeighbours(flood, announcement);
            if (previous != null && isActive(previous)) {
                // Every peer notes the time of a restart, which a new epoch shows.
                flood.deferrableUpdate = previous.epoch() == announcement.epoch();
                alertForWithdrawnLinks(flood, previous);
            }
        }
    }

    private static boolean isActive(Announcement announcement) {
        return !announcement.departed() && !announcement.draining();
    }

    /**
     * Marks the peers that may react to a withdrawn link as alerted, so that they receive the announcement without
     * deferral. The link's target may have lost its last incoming link, and then one of the target's own neighbours
     * must link to it. Peers with neither of the target's last two announcements are alerted too, because they may
     * consider themselves such a neighbour.
     */
    private void alertForWithdrawnLinks(Flood flood, Announcement previous) {
        int count = 0;
        int[] withdrawnTargets = new int[previous.degree()];
        for (int i = 0; i < withdrawnTargets.length; i++) {
            int id = previous.neighbour(i);
            if (id < population.size() && !flood.announcement.linksTo(id)) {
                withdrawnTargets[count++] = id;
                alertNeighbours(flood, table.latest(id));
                alertNeighbours(flood, table.previous(id));
                table.addPeersWithoutRecent(id, flood.alerted);
            }
        }
        if (count > 0) {
            flood.withdrawnTargets = Arrays.copyOf(withdrawnTargets, count);
            withdrawing.add(flood);
        }
    }

    /**
     * Adds an announcement to the shared link-state table. If a flood in progress withdraws a link to the announcing
     * peer, the neighbours that this announcement lists may react to that flood, so they must now receive it without
     * deferral.
     */
    private void register(Announcement announcement) {
        int origin = announcement.origin();
        removeEndedFloods();
        for (Flood flood : withdrawing) {
            if (Arrays.binarySearch(flood.withdrawnTargets, origin) >= 0) {
                alertNeighbours(flood, announcement);
                // Peers that hold the origin's previous announcement will now hold neither of its last two, so they
                // must also receive the withdrawal without deferral.
                table.addHoldersOfPrevious(origin, flood.alerted);
            }
        }
        table.appear(announcement);
    }

    private void removeEndedFloods() {
        withdrawing.removeIf(flood -> flood.ended);
    }

    private void alertNeighbours(Flood flood, @Nullable Announcement announcement) {
        for (int i = 0; announcement != null && i < announcement.degree(); i++) {
            if (announcement.neighbour(i) < population.size()) {
                flood.alert(announcement.neighbour(i));
            }
        }
    }

    /**
     * Returns true, and counts the copy as skipped, if a copy of an announcement need not be queued: either another
     * copy reaches the target first, or the target will be offline.
     */
    boolean trySkip(Flood flood, int to, long nowMicros, long atMicros) {
        if (!predictable(to, nowMicros, atMicros)) {
            return false;
        }
        if (!population.present(to)) {
            strays.add(nowMicros, atMicros);
            return true;
        }
        if (flood.seen(to) || !flood.offer(to, (int) Math.min(Flood.MAX_MICROS, atMicros - flood.startMicros))) {
            repeats.add(nowMicros, atMicros);
            return true;
        }
        return false;
    }

    /**
     * Returns true, and counts the message as skipped, if a message need not be queued because its target will be
     * offline.
     */
    boolean strays(int to, long nowMicros, long atMicros) {
        boolean offline = !population.present(to) && predictable(to, nowMicros, atMicros);
        if (offline) {
            strays.add(nowMicros, atMicros);
        }
        return offline;
    }

    private boolean predictable(int to, long nowMicros, long atMicros) {
        return schedule.stable(to, atMicros)
                && atMicros - nowMicros <= SkippedMessages.MAX_MICROS
                && network.faultFree(nowMicros, atMicros);
    }

    /**
     * Tries to defer the delivery of an announcement that arrives now. If this returns true, the announcement is in
     * the peer's store and the caller must forward it on the peer's behalf. Otherwise the caller must deliver it.
     *
     * <p>The delivery is deferred only if all of these conditions hold:
     *
     * <ul>
     *   <li>{@code flood-pacing} is 0. With pacing, the peer would set a timer and forward later.
     *   <li>The announcement is the latest from its origin. Otherwise the peer may answer with a newer one.
     *   <li>The peer holds the origin's previous announcement, or none. The simulator has compared only these two
     *       versions.
     *   <li>Neither version announces draining or departure. Such announcements change the list of members and make the
     *       peer choose links.
     *   <li>Both versions have the same epoch. Otherwise the peer notes the time of a restart.
     *   <li>The peer is honest. A misbehaving peer may refuse to forward.
     *   <li>The peer's queue in {@link DeferredAnnouncements}, which has a fixed size, is not full.
     *   <li>The peer is not alerted.
     * </ul>
     *
     * <p>The announcement is later passed to {@code Peer.note}, which updates the peer's members, in only two cases: it
     * is the first that the peer has from its origin, or the peer might consider the origin dead or be waiting for it.
     */
    boolean tryDefer(Flood flood, int to) {
        if (!flood.deferrable || deferred.full(to) || !population.honest(to)) {
            return false;
        }
        int origin = flood.origin;
        if (flood.alerted(to) || table.latest(origin) != flood.announcement) {
            return false;
        }
        if (flood.deferrableUpdate && table.advance(to, origin)) {
            if (regularPairs.maySuspect(origin, to)) {
                deferred.add(to, origin);
            }
            return true;
        }
        boolean first = table.introduce(to, flood.announcement);
        if (first) {
            deferred.addFirst(to, origin);
        }
        return first;
    }

    /** Discards the deferred announcements of a peer that left or rejoined. */
    void forget(int id) {
        deferred.drop(id);
        // After rejoining, the peer may receive older announcements than it held before it left. It must therefore
        // receive all link withdrawals that are still being flooded without deferral.
        removeEndedFloods();
        withdrawing.forEach(flood -> flood.alert(id));
    }
}
