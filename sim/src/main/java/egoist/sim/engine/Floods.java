package egoist.sim.engine;

import egoist.protocol.PeerConfig;
import egoist.protocol.message.Announcement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for announcements. It makes two savings:
 *
 * <ul>
 *   <li>A copy that cannot be the first to reach its target is counted but not queued.
 *   <li>A peer that would only store and forward an announcement is not called. The engine forwards the announcement
 *       on its behalf, and {@link Withheld} notifies the peer later.
 * </ul>
 *
 * <p>A peer that might react to the announcement is <em>alerted</em> and receives it normally. See
 * {@code sim/docs/fast-path.md}.
 */
final class Floods {
    private final boolean sentOnAtOnce;
    private final Network network;
    private final Population population;
    private final Withheld withheld;
    private final Stays stays;
    private final Regularity regularity;
    private final LinkStateTable table;
    private final SparedCopies repeats = new SparedCopies();
    private final SparedCopies strays = new SparedCopies();

    /** Floods that withdraw a link. */
    private final List<Flood> cutting = new ArrayList<>();

    Floods(
            Setting setting,
            Network network,
            Population population,
            Withheld withheld,
            Stays stays,
            Regularity regularity) {
        PeerConfig.Announcing announcing = setting.config().announcing();
        this.sentOnAtOnce = announcing.pacingMicros() == 0;
        this.network = network;
        this.population = population;
        this.withheld = withheld;
        this.stays = stays;
        this.regularity = regularity;
        this.table = withheld.table();
    }

    /** Returns the number of skipped copies that would have arrived as duplicates by now. */
    long repeats(long nowMicros) {
        return repeats.arrived(nowMicros);
    }

    /** Returns the number of skipped messages that would have arrived at an offline peer by now. */
    long strays(long nowMicros) {
        return strays.arrived(nowMicros);
    }

    /** Registers a new flood, and determines whether its delivery may be deferred and which peers must be alerted. */
    void begin(Flood flood) {
        Announcement announcement = flood.announcement;
        int origin = announcement.origin();
        alertOthers(announcement);
        Announcement before = table.before(origin);
        if (table.latest(origin) == announcement && stays(announcement) && sentOnAtOnce) {
            flood.notedLater = true;
            flood.alert(origin);
            alertNeighbours(flood, announcement);
            if (before != null && stays(before)) {
                flood.renews = true;
                alertThoseWhoCare(flood, before);
            }
        }
    }

    private static boolean stays(Announcement announcement) {
        return !announcement.departed() && !announcement.draining();
    }

    /**
     * Alerts the peers that may react to a withdrawn link. The link's target may have lost its last in-link, and then
     * one of the target's own neighbours must link to it. Peers with neither of the target's last two announcements
     * are alerted too, because they may consider themselves such a neighbour.
     */
    private void alertThoseWhoCare(Flood flood, Announcement before) {
        int count = 0;
        int[] cut = new int[before.degree()];
        for (int i = 0; i < cut.length; i++) {
            int id = before.neighbour(i);
            if (id < population.size() && !flood.announcement.linksTo(id)) {
                cut[count++] = id;
                alertNeighbours(flood, table.latest(id));
                alertNeighbours(flood, table.before(id));
                table.addStrangers(id, flood.alerted);
            }
        }
        if (count > 0) {
            flood.cut = Arrays.copyOf(cut, count);
            cutting.add(flood);
        }
    }

    /**
     * Adds an announcement to the table. If an active flood withdraws a link to the announcement's origin, that flood
     * must now also alert the neighbours listed in this announcement.
     */
    private void alertOthers(Announcement announcement) {
        int origin = announcement.origin();
        forgetThoseOver();
        for (Flood flood : cutting) {
            if (Arrays.binarySearch(flood.cut, origin) >= 0) {
                alertNeighbours(flood, announcement);
                // Holders of the previous announcement fall two versions behind.
                table.addHoldersBefore(origin, flood.alerted);
            }
        }
        table.appear(announcement);
    }

    private void forgetThoseOver() {
        cutting.removeIf(flood -> flood.ended);
    }

    private void alertNeighbours(Flood flood, @Nullable Announcement announcement) {
        for (int i = 0; announcement != null && i < announcement.degree(); i++) {
            if (announcement.neighbour(i) < population.size()) {
                flood.alert(announcement.neighbour(i));
            }
        }
    }

    /**
     * Counts a copy and returns true if it need not be queued: another copy arrives first, or the target is offline.
     */
    boolean spares(Flood flood, int to, long nowMicros, long atMicros) {
        if (!foreseeable(to, nowMicros, atMicros)) {
            return false;
        }
        if (!population.present(to)) {
            strays.add(nowMicros, atMicros);
            return true;
        }
        if (flood.seen(to) || !flood.offer(to, (int) Math.min(Flood.MOST_MICROS, atMicros - flood.bornMicros))) {
            repeats.add(nowMicros, atMicros);
            return true;
        }
        return false;
    }

    /** Counts a message and returns true if it need not be queued because its target will be offline. */
    boolean strays(int to, long nowMicros, long atMicros) {
        boolean nobody = !population.present(to) && foreseeable(to, nowMicros, atMicros);
        if (nobody) {
            strays.add(nowMicros, atMicros);
        }
        return nobody;
    }

    private boolean foreseeable(int to, long nowMicros, long atMicros) {
        return stays.certain(to, atMicros)
                && atMicros - nowMicros <= SparedCopies.MOST_MICROS
                && network.calm(nowMicros, atMicros);
    }

    /**
     * Tries to defer the delivery of an announcement that arrives now. If this returns true, the announcement is in
     * the peer's store and the caller must forward it on the peer's behalf. Otherwise the caller must deliver it.
     */
    boolean notedLater(Flood flood, int to) {
        if (!flood.notedLater || withheld.full(to) || !population.honest(to)) {
            return false;
        }
        int origin = flood.origin;
        if (flood.alerted(to) || table.latest(origin) != flood.announcement) {
            return false;
        }
        if (flood.renews && table.advance(to, origin)) {
            if (regularity.mayMiss(origin, to)) {
                withheld.add(to, origin);
            }
            return true;
        }
        boolean first = table.introduce(to, flood.announcement);
        if (first) {
            withheld.addFirst(to, origin);
        }
        return first;
    }

    /** Discards the deferred announcements of a peer that left or rejoined. */
    void forget(int id) {
        withheld.drop(id);
        // The next incarnation may receive older announcements than the last one held, so alert it.
        forgetThoseOver();
        cutting.forEach(flood -> flood.alert(id));
    }
}
