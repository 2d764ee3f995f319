package egoist.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.message.Announcement;
import egoist.protocol.overlay.AnnouncementArray;
import egoist.protocol.overlay.AnnouncementStore;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that the table of announcements shared by all peers behaves like a separate store for each peer. */
class LinkStateTableTest {
    private static final int PEERS = 37;

    @Test
    void matchesASeparateStorePerPeer() {
        SplittableRandom random = new SplittableRandom(1);
        LinkStateTable table = new LinkStateTable(PEERS);
        AnnouncementStore[] own = new AnnouncementStore[PEERS];
        for (int peer = 0; peer < PEERS; peer++) {
            own[peer] = new AnnouncementArray(PEERS);
        }
        int given = 0;
        // The peers hold far more different announcements from each originating peer at once than the shared table has
        // room for.
        for (int step = 0; step < 60_000; step++) {
            int peer = random.nextInt(PEERS);
            int origin = random.nextInt(PEERS);
            int sequence = step / 300 + random.nextInt(30);
            @Nullable Announcement put = random.nextInt(9) == 0 ? null : links(origin, sequence, own);
            own[peer].put(origin, put);
            if (put != null && random.nextBoolean()) {
                table.appear(put);
            }
            table.row(peer).put(origin, put);
            given += advance(table, own, random.nextInt(PEERS), origin) ? 1 : 0;
            if (random.nextInt(2000) == 0) {
                own[peer] = new AnnouncementArray(PEERS);
                table.forget(peer);
            }
            int seen = random.nextInt(PEERS);
            assertSame(own[seen].get(origin), table.row(seen).get(origin));
        }
        assertTrue(given > 1000, given + " given");
        for (int peer = 0; peer < PEERS; peer++) {
            for (int origin = 0; origin < PEERS; origin++) {
                assertSame(own[peer].get(origin), table.row(peer).get(origin));
            }
        }
    }

    /**
     * Tries to advance a peer from an origin's previous announcement to the latest one, in both the shared table and
     * the peer's own store. Returns whether the table did so.
     */
    private static boolean advance(LinkStateTable table, AnnouncementStore[] own, int peer, int origin) {
        Announcement before = table.previous(origin);
        boolean given = table.advance(peer, origin);
        if (given) {
            assertSame(before, own[peer].get(origin));
            own[peer].put(origin, table.latest(origin));
        }
        return given;
    }

    /**
     * Returns the announcement with this origin and sequence number: the instance that some peer already holds, or
     * else a new instance.
     */
    private static Announcement links(int origin, int sequence, AnnouncementStore[] stores) {
        for (AnnouncementStore store : stores) {
            Announcement known = store.get(origin);
            if (known != null && known.sequence() == sequence) {
                return known;
            }
        }
        return new Announcement(origin, 1, sequence, false, new int[0], new int[0], new boolean[0]);
    }

    @Test
    void keepsEqualTombstonesOnce() {
        LinkStateTable table = new LinkStateTable(3);
        table.row(0).put(2, Announcement.departure(2, 1, 5));
        table.row(1).put(2, Announcement.departure(2, 1, 5));
        assertSame(table.row(0).get(2), table.row(1).get(2));
        table.row(1).put(2, Announcement.departure(2, 1, 6));
        Announcement later = table.row(1).get(2);
        assertTrue(later != null && later.sequence() == 6);
        Announcement earlier = table.row(0).get(2);
        assertEquals(5, earlier == null ? 0 : earlier.sequence());
    }
}
