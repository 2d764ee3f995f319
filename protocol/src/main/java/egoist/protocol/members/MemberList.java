package egoist.protocol.members;

import egoist.protocol.message.Announcement;
import egoist.protocol.message.ListMessage.Comparison;
import egoist.protocol.message.ListMessage.Version;
import egoist.protocol.overlay.RandomSample;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The list of an overlay's members. A member's <em>entry</em> is its newest announcement, which has no links. A member is
 * <em>alive</em> until it announces its departure, or this peer counts it as <em>failed</em>. The entries of such former
 * members are kept for a while, so that old news cannot bring them back.
 *
 * <p>The list is divided into parts by the members' keys. Each part has a digest of its living members' entries, so that
 * two peers can find their differences without exchanging their lists.
 */
final class MemberList {
    /** So many former members may be kept even if there never were so many members. */
    static final int FORMER_ALLOWANCE = 256;

    private static final int INITIAL_IDS = 16;

    private final MemberContext self;
    private @Nullable Announcement[] entries = new Announcement[INITIAL_IDS];
    private long[] keys = new long[INITIAL_IDS];
    private long[] changedMicros = new long[INITIAL_IDS];
    private final BitSet listed = new BitSet();
    private final BitSet alive = new BitSet();
    private int living;

    /** The living members of which this peer has had no news since it was out of touch with the overlay. */
    private final BitSet unconfirmed = new BitSet();

    private final long[] digests = new long[Comparison.MAX_PARTS];

    /** An open-addressing table from keys to ids plus one. A map of objects would triple the memory of the list. */
    private int[] index = new int[2 * INITIAL_IDS];

    /** The most members that were ever alive. The smaller side of a partition must remember the larger one. */
    private int mostLiving;

    MemberList(MemberContext self) {
        this.self = self;
    }

    /** Returns one more than the greatest listed id. */
    int ids() {
        return listed.length();
    }

    /** Returns the number of entries, including those of former members. */
    int size() {
        return listed.cardinality();
    }

    int living() {
        return living;
    }

    @Nullable
    Announcement entry(int member) {
        return member >= 0 && member < entries.length ? entries[member] : null;
    }

    boolean isAlive(int member) {
        return member >= 0 && alive.get(member);
    }

    boolean hasFailed(int member) {
        Announcement entry = entry(member);
        return entry != null && !entry.departed() && !alive.get(member);
    }

    long key(int member) {
        return keys[member];
    }

    /** Notes that any other member may have failed without this peer learning of it. */
    void doubtAll() {
        unconfirmed.or(alive);
        unconfirmed.clear(self.id);
    }

    void confirm(int member) {
        unconfirmed.clear(member);
    }

    boolean isConfirmed(int member) {
        return !unconfirmed.get(member);
    }

    IntStream unconfirmed() {
        return unconfirmed.stream();
    }

    /** Returns the time when a listed member's entry last changed, or it failed or returned. */
    long changedMicros(int member) {
        return changedMicros[member];
    }

    /** Returns the living members in ascending order, including this one. */
    IntStream alive() {
        return alive.stream();
    }

    /** Draws up to {@code wanted} of the other listed members that pass a test. */
    int[] draw(int wanted, IntPredicate allowed) {
        int[] others = listed.stream()
                .filter(member -> member != self.id && allowed.test(member))
                .toArray();
        int count = Math.min(wanted, others.length);
        RandomSample.draw(others, 0, count, others.length, self.random);
        return Arrays.copyOf(others, count);
    }

    /** Returns the id of the listed member with a key, or -1. */
    int find(long key) {
        return index[position(key)] - 1;
    }

    private int position(long key) {
        int mask = index.length - 1;
        int at = (int) (SplitMix64.mix(key) >>> Integer.SIZE) & mask;
        while (index[at] != 0 && keys[index[at] - 1] != key) {
            at = (at + 1) & mask;
        }
        return at;
    }

    Version version(Announcement entry) {
        return new Version(keys[entry.origin()], entry.epoch(), entry.sequence());
    }

    /** Returns a positive number if a version is newer than the listed entry or there is none, and 0 if they are equal. */
    static int compare(Version version, @Nullable Announcement entry) {
        if (entry == null) {
            return 1;
        }
        return version.epoch() != entry.epoch()
                ? Long.compare(version.epoch(), entry.epoch())
                : Long.compare(version.sequence(), entry.sequence());
    }

    /** Stores an entry unless it is known or outdated, and returns whether it was stored. */
    boolean put(Announcement entry) {
        int member = entry.origin();
        long key = self.config.ring().place(member);
        Announcement known = entry(member);
        if (known != null && keys[member] == key && !entry.isNewerThan(known)) {
            boolean outdated = known.isNewerThan(entry);
            self.counters.stale += outdated ? 1 : 0;
            self.counters.duplicates += outdated ? 0 : 1;
            return false;
        }
        if (known == null || keys[member] != key) {
            add(member, key);
        }
        setAlive(member, false);
        entries[member] = entry;
        setAlive(member, !entry.departed());
        mostLiving = Math.max(mostLiving, living);
        return true;
    }

    private void add(int member, long key) {
        // The driver may have given this id to another member before, or another id to this member.
        int[] obsolete =
                IntStream.of(member, find(key)).filter(id -> entry(id) != null).toArray();
        Arrays.stream(obsolete).forEach(this::remove);
        boolean grows = member >= entries.length;
        if (grows) {
            int ids = 2 * Integer.highestOneBit(member);
            entries = Arrays.copyOf(entries, ids);
            keys = Arrays.copyOf(keys, ids);
            changedMicros = Arrays.copyOf(changedMicros, ids);
        }
        if (grows || obsolete.length > 0) {
            reindex();
        }
        keys[member] = key;
        listed.set(member);
        index[position(key)] = member + 1;
    }

    private void reindex() {
        index = new int[2 * entries.length];
        listed.stream().forEach(member -> index[position(keys[member])] = member + 1);
    }

    /** Counts a listed member as alive or as failed. */
    void setAlive(int member, boolean lives) {
        Announcement entry = entries[member];
        if (entry != null && alive.get(member) != lives) {
            long digest = SplitMix64.mix(keys[member] + entry.digest());
            digests[part(member, digests.length)] += lives ? digest : -digest;
            alive.set(member, lives);
            living += lives ? 1 : -1;
        }
        changedMicros[member] = self.now();
        confirm(member);
    }

    /** Returns the part that a listed member belongs to, if the list is divided into that many. */
    int part(int member, int parts) {
        return (int) SplitMix64.mix(keys[member]) & (parts - 1);
    }

    /** @param parts a power of two up to {@link Comparison#MAX_PARTS} */
    int[] digests(int parts) {
        int[] sums = new int[parts];
        for (int part = 0; part < digests.length; part++) {
            sums[part & (parts - 1)] += (int) digests[part];
        }
        return sums;
    }

    long digest() {
        return Arrays.stream(digests).sum();
    }

    /** Forgets the former members whose time is over, and the oldest ones beyond the greatest size of the overlay. */
    void expire() {
        long oldest = self.now() - self.config.announcing().expiryMicros();
        int[] former = listed.stream()
                .filter(member -> !alive.get(member) && member != self.id)
                .boxed()
                .sorted(Comparator.comparingLong(member -> changedMicros[member]))
                .mapToInt(Integer::intValue)
                .toArray();
        int surplus = former.length - Math.max(FORMER_ALLOWANCE, mostLiving);
        int removed = 0;
        while (removed < former.length && (removed < surplus || changedMicros[former[removed]] < oldest)) {
            remove(former[removed++]);
        }
        self.counters.expired += removed;
        if (removed > 0) {
            reindex();
        }
    }

    /** The caller must rebuild the index. */
    private void remove(int member) {
        setAlive(member, false);
        entries[member] = null;
        listed.clear(member);
    }
}
