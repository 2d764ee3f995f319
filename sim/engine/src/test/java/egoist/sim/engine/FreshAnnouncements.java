package egoist.sim.engine;

import egoist.protocol.fullview.Peer;
import egoist.protocol.message.Announcement;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a peer, between two restarts, never accepts the same announcement twice and never accepts one older than
 * an announcement it has held from the same origin. This must hold even after the peer has forgotten the origin.
 */
final class FreshAnnouncements implements Invariant {
    private final @Nullable Peer[] incarnations;
    /** The newest announcement that each peer has seen from each originating peer. */
    private final @Nullable Announcement[][] newest;
    /** Whether each peer still holds the newest announcement that it has seen, by origin. */
    private final boolean[][] held;

    private long trace;

    FreshAnnouncements(int peers) {
        incarnations = new Peer[peers];
        newest = new Announcement[peers][];
        held = new boolean[peers][];
    }

    @Override
    public void check(Simulator simulator, int id) {
        // If the hash of the run's events is unchanged, the event was a ping, a reply to a ping or a rejected copy of
        // an announcement. None of these changes a peer's database of announcements.
        if (id >= incarnations.length || !simulator.present(id) || simulator.traceHash() == trace) {
            return;
        }
        trace = simulator.traceHash();
        Peer peer = simulator.population.peer(id);
        if (incarnations[id] != peer) {
            incarnations[id] = peer;
            newest[id] = new Announcement[incarnations.length];
            held[id] = new boolean[incarnations.length];
        }
        for (int origin = 0; origin < incarnations.length; origin++) {
            Announcement now = peer.announcement(origin);
            Announcement before = newest[id][origin];
            if (now == before && held[id][origin]) {
                continue;
            }
            boolean tombstone = now != null
                    && before != null
                    && now.departed()
                    && now.epoch() == before.epoch()
                    && now.sequence() == before.sequence();
            if (now != null && !tombstone && before != null && !now.isNewerThan(before)) {
                throw new AssertionError(
                        "at " + simulator.nowMicros() + " us peer " + id + " took " + now + " after " + before);
            }
            held[id][origin] = now != null;
            if (now != null) {
                newest[id][origin] = now;
            }
        }
    }
}
