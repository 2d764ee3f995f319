package egoist.sim.engine;

import egoist.protocol.PeerConfig;
import egoist.protocol.message.Announcement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The quick engine's short cuts for announcements. Copies that cannot be the first to arrive are counted and not queued. And
 * peers that would only store an announcement and send it on are not called: it is sent on for them, and they note it later.
 */
final class Floods {
    /** Arrivals are kept in 16 bits, in steps of 64 us, so that more floods fit the processor's cache. Copies of one step are all queued. */
    private static final int STEP_BITS = 6;

    private static final int EARLIEST = 0xFFFF;
    /** Arrivals so long after the start of their flood are not kept. */
    private static final int MOST_MICROS = EARLIEST << STEP_BITS;

    /** In a row of an announcement: the bits of peers that have to see it at once, and after them, four in a long, how early a copy arrives. */
    private final int words;

    private final boolean sentOnAtOnce;
    private final InFlight inFlight;
    private final Network network;
    private final Population population;
    private final Withheld withheld;
    private final Stays stays;
    private final Regularity regularity;
    private final LinkStateTable table;
    private final SparedCopies repeats = new SparedCopies();
    private final SparedCopies strays = new SparedCopies();

    /** The places in a fanout of the copies that may be the first. */
    private final int[] firsts;

    private @Nullable Flood[] floods = new @Nullable Flood[1024];
    /** Those whose origin gave up links. */
    private final List<Flood> cutting = new ArrayList<>();

    /** An announcement under way. */
    private static final class Flood {
        private final int slot;
        private final Announcement announcement;
        private final long bornMicros;
        /** Whether there are peers that need not see it at once. */
        private boolean notedLater;
        /** Whether that also holds for peers that have the announcement before it, beside those that have none. */
        private boolean renews;
        /** Whom its origin gave up its link to, ascending. */
        private int[] cut = {};

        private Flood(int slot, Announcement announcement, long bornMicros) {
            this.slot = slot;
            this.announcement = announcement;
            this.bornMicros = bornMicros;
        }
    }

    Floods(
            Setting setting,
            InFlight inFlight,
            Network network,
            Population population,
            Withheld withheld,
            Stays stays,
            Regularity regularity) {
        PeerConfig.Announcing announcing = setting.config().announcing();
        this.words = words(setting.peers());
        this.sentOnAtOnce = announcing.pacingMicros() == 0;
        this.inFlight = inFlight;
        this.network = network;
        this.population = population;
        this.withheld = withheld;
        this.stays = stays;
        this.regularity = regularity;
        this.firsts = new int[setting.peers()];
        this.table = withheld.table();
    }

    private static int words(int peers) {
        return (peers + Long.SIZE - 1) / Long.SIZE;
    }

    /** Longs a row of {@link InFlight} has for this class. */
    static int rowLongs(int peers) {
        return words(peers) + (peers + 3) / 4;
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
    void begin(int slot, Announcement announcement, long nowMicros) {
        if (slot >= floods.length) {
            floods = Arrays.copyOf(floods, Math.max(slot + 1, floods.length * 2));
        }
        Flood flood = new Flood(slot, announcement, nowMicros);
        floods[slot] = flood;
        int origin = announcement.origin();
        alertOthers(announcement);
        Announcement before = table.before(origin);
        if (table.latest(origin) == announcement && stays(announcement) && sentOnAtOnce) {
            flood.notedLater = true;
            alert(slot, origin);
            alertNeighbours(slot, announcement);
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
                alertNeighbours(flood.slot, table.latest(id));
                alertNeighbours(flood.slot, table.before(id));
                table.addStrangers(id, inFlight.rows(), inFlight.row(flood.slot));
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
                alertNeighbours(flood.slot, announcement);
                // Who has the one before the last by now will have an older one.
                table.addHoldersBefore(origin, inFlight.rows(), inFlight.row(flood.slot));
            }
        }
        table.appear(announcement);
    }

    private void forgetThoseOver() {
        cutting.removeIf(flood -> floods[flood.slot] != flood || !inFlight.holds(flood.slot, flood.announcement));
    }

    private void alertNeighbours(int slot, @Nullable Announcement announcement) {
        for (int i = 0; announcement != null && i < announcement.degree(); i++) {
            if (announcement.neighbour(i) < population.size()) {
                alert(slot, announcement.neighbour(i));
            }
        }
    }

    private void alert(int slot, int id) {
        inFlight.rows()[inFlight.row(slot) + (id >> 6)] |= 1L << id;
    }

    /** Whether a copy need not be queued, because it cannot be the first to arrive, or nobody is there. */
    boolean spares(int slot, int to, long nowMicros, long atMicros) {
        if (!foreseeable(to, nowMicros, atMicros)) {
            return false;
        }
        Flood flood = floods[slot];
        if (flood == null) {
            return false;
        }
        if (!population.present(to)) {
            strays.add(nowMicros, atMicros);
            return true;
        }
        int early = early((int) Math.min(MOST_MICROS, atMicros - flood.bornMicros));
        if (early < earliest(slot, to) || inFlight.seen(slot, to)) {
            repeats.add(nowMicros, atMicros);
            return true;
        }
        setEarliest(slot, to, early);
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

    private static int early(int ageMicros) {
        return EARLIEST - (ageMicros >> STEP_BITS);
    }

    /** How early the first copy arrives there: the greater the earlier, 0 if none is known to. */
    private int earliest(int slot, int to) {
        return (int) (inFlight.rows()[inFlight.row(slot) + words + (to >> 2)] >>> (to << 4)) & EARLIEST;
    }

    private void setEarliest(int slot, int to, int early) {
        int at = inFlight.row(slot) + words + (to >> 2);
        int shift = to << 4;
        long[] rows = inFlight.rows();
        rows[at] = (rows[at] & ~((long) EARLIEST << shift)) | ((long) early << shift);
    }

    /** Whether a peer only has to note the announcement that arrives now; it will, and the announcement is to be sent on for it. */
    boolean notedLater(int slot, int to) {
        Flood flood = floods[slot];
        if (flood == null || !flood.notedLater || withheld.full(to) || !population.honest(to)) {
            return false;
        }
        int origin = flood.announcement.origin();
        boolean alerted = (inFlight.rows()[inFlight.row(slot) + (to >> 6)] >>> to & 1) != 0;
        if (alerted || table.latest(origin) != flood.announcement) {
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

    /** Whether the fate of all copies of a fanout is known now. */
    boolean calm(int slot, long nowMicros, int[] fanout) {
        Flood flood = floods[slot];
        long last = nowMicros + fanout[Fanouts.LONGEST];
        return flood != null
                && fanout[Fanouts.LONGEST] <= SparedCopies.MOST_MICROS
                && last - flood.bornMicros < MOST_MICROS
                && network.calm(nowMicros, last)
                && Fanouts.stay(fanout, last, stays);
    }

    /**
     * Sends the copies of a {@link #calm} fanout as {@link #spares} would have it, but counts those not queued at once. The first
     * loop has no branch, so the processor fetches what it needs of all targets together.
     *
     * @param except a target that gets no copy
     * @return the number of copies
     */
    int sendOn(int slot, int from, int[] fanout, int except, EventQueue queue) {
        long now = queue.nowMicros();
        long[] rows = inFlight.rows();
        int row = inFlight.row(slot) + words;
        int age = (int) (now - Objects.requireNonNull(floods[slot]).bornMicros);
        int longest = 0;
        int sent = 0;
        int count = 0;
        for (int at = Fanouts.FIRST; at < fanout.length; at += 2) {
            int to = fanout[at];
            int delay = fanout[at + 1];
            int earliest = (int) (rows[row + (to >> 2)] >>> (to << 4)) & EARLIEST;
            int gets = -(to ^ except) >> 31;
            longest = Math.max(longest, delay & gets);
            sent -= gets;
            firsts[count] = at;
            count += ((earliest - 1 - early(age + delay)) & gets) >>> 31;
        }
        inFlight.outlast(slot, now + longest);
        repeats.addAtOnce(sent - count);
        for (int i = 0; i < count; i++) {
            int to = fanout[firsts[i]];
            int delay = fanout[firsts[i] + 1];
            if (population.present(to)) {
                setEarliest(slot, to, early(age + delay));
                inFlight.addCopy(slot, now + delay);
                queue.push(now + delay, Events.arrival(slot, from, to));
            } else {
                strays.addAtOnce(1);
            }
        }
        return sent;
    }

    /** The peer is gone, or begins a new life. */
    void forget(int id) {
        withheld.drop(id);
        inFlight.forget(words + (id >> 2), (long) EARLIEST << (id << 4));
        // Others may give the next life older announcements than the last one had.
        forgetThoseOver();
        cutting.forEach(flood -> alert(flood.slot, id));
    }
}
