package egoist.protocol.members;

import egoist.protocol.message.Announcement;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/**
 * Gives each member a <em>watcher</em>, so that its failure is found in a bounded time even if its neighbours fail with it.
 * The members form a ring in the order of their keys. One that can be dialled watches those after it, up to the next
 * that can be dialled.
 *
 * <p>A member behind a NAT pings its watcher, which lets the watcher's pings through. It could otherwise show that it is
 * alive only by a refutation, which all members receive.
 */
final class RingWatch {
    private static final int TICKS_PER_ROUND = 10;

    /** A member behind a NAT gets three rounds, because it may learn of a new watcher later than the watcher does. */
    private static final int TICKS_SPARED = 3 * TICKS_PER_ROUND;

    private static final int[] NOBODY = {};

    private final MemberContext self;
    private final MemberList list;
    private final IntPredicate doubted;

    /** The ticks since each watched member behind a NAT has answered, or has become this peer's to watch. */
    private Map<Integer, Integer> silentTicks = new HashMap<>();

    private int ticks;

    /** @param doubted the members that may have failed, and so cannot be relied on to watch others */
    RingWatch(MemberContext self, MemberList list, IntPredicate doubted) {
        this.self = self;
        this.list = list;
        this.doubted = doubted;
        this.ticks = self.random.nextInt(TICKS_PER_ROUND);
    }

    void answered(int member) {
        silentTicks.replace(member, 0);
    }

    /** Sends the pings that are due, and returns the members to check. */
    int[] tick() {
        if (++ticks % TICKS_PER_ROUND != 0 || !list.isAlive(self.id)) {
            return NOBODY;
        }
        long own = list.key(self.id);
        if (!self.dialable.test(self.id)) {
            Arrays.stream(upToNextWatcher(member -> own - list.key(member)))
                    .filter(this::watches)
                    .forEach(self::ping);
            return NOBODY;
        }
        int[] watched = upToNextWatcher(member -> list.key(member) - own);
        Map<Integer, Integer> before = silentTicks;
        silentTicks = new HashMap<>();
        for (int member : watched) {
            if (!self.dialable.test(member)) {
                silentTicks.put(member, before.getOrDefault(member, -TICKS_PER_ROUND) + TICKS_PER_ROUND);
                self.ping(member);
            }
        }
        return Arrays.stream(watched).filter(member -> !isSpared(member)).toArray();
    }

    private boolean isSpared(int member) {
        return silentTicks.getOrDefault(member, Integer.MAX_VALUE) <= TICKS_SPARED;
    }

    private boolean watches(int member) {
        Announcement entry = list.entry(member);
        return entry != null && !entry.draining() && self.dialable.test(member) && !doubted.test(member);
    }

    /** Returns the living members in one direction of the ring, up to and including the first that watches others. */
    private int[] upToNextWatcher(IntToLongFunction distance) {
        int[] others = list.alive().filter(member -> member != self.id).toArray();
        long reach = Arrays.stream(others)
                .filter(this::watches)
                .mapToLong(distance)
                .reduce(-1L, (one, other) -> Long.compareUnsigned(one, other) <= 0 ? one : other);
        return Arrays.stream(others)
                .filter(member -> Long.compareUnsigned(distance.applyAsLong(member), reach) <= 0)
                .toArray();
    }
}
