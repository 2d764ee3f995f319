package egoist.sim.engine;

import egoist.protocol.PeerConfig;
import egoist.protocol.message.Announcement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The quick engine's short cuts for announcements. Copies that cannot be the first to arrive are counted and not queued. And
 * peers that would only store an announcement and send it on are not called: it is sent on for them, and they note it later.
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

    /** Those whose origin gave up links. */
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

    /** Copies not queued that are dropped on arrival as repeated ones. */
    long repeats(long nowMicros) {
        return repeats.arrived(nowMicros);
    }

    /** Copies not queued that arrive for an absent peer. */
    long strays(long nowMicros) {
        return strays.arrived(nowMicros);
    }

    /** An announcement has a new slot. */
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

    /** Who is linked by a peer that lost a link may have to link to it, and so sees at once that the link is gone. */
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

    /** If it is the newest of its origin, floods that tell of lost links to that origin concern its neighbours too. */
    private void alertOthers(Announcement announcement) {
        int origin = announcement.origin();
        forgetThoseOver();
        for (Flood flood : cutting) {
            if (Arrays.binarySearch(flood.cut, origin) >= 0) {
                alertNeighbours(flood, announcement);
                // Who has the one before the last by now will have an older one.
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

    /** Whether a copy need not be queued, because it cannot be the first to arrive, or nobody is there. */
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

    /** Whether a message need not be queued, because nobody will be there. */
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

    /** Whether a peer only has to note the announcement that arrives now; it will, and the announcement is to be sent on for it. */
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

    /** The peer is gone, or begins a new life. */
    void forget(int id) {
        withheld.drop(id);
        // Others may give the next life older announcements than the last one had.
        forgetThoseOver();
        cutting.forEach(flood -> flood.alert(id));
    }
}
