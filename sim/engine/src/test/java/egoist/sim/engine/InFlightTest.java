package egoist.sim.engine;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.message.Announcement;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

class InFlightTest {
    private final InFlight inFlight = new InFlight(200, false);
    private long now;

    @Test
    void oneAnnouncementHasOneSlotHoweverItsSendsAreMixedWithOthers() {
        Announcement announcement = announcement(7, 1);
        int slot = send(announcement);
        int other = send(announcement(8, 1));
        send(new Ping(3));
        assertEquals(slot, send(announcement));
        assertNotEquals(slot, other);
        assertSame(announcement, inFlight.message(slot));
        assertEquals(3, inFlight.size());
        assertNotEquals(slot, send(announcement(7, 1)), "equal is not the same");
    }

    @Test
    void aSlotIsKeptUntilItsLastCopyArrives() {
        Announcement announcement = announcement(7, 1);
        int slot = send(announcement);
        send(announcement);
        inFlight.removeCopy(slot);
        assertSame(announcement, inFlight.message(slot));
        inFlight.removeCopy(slot);
        assertEquals(slot, send(announcement), "the slot is kept until the end of the microsecond");
        inFlight.removeCopy(slot);
        now++;
        int next = send(announcement);
        inFlight.removeCopy(next);
        assertFalse(inFlight.seen(next, 64));
        assertEquals(1, inFlight.size());
    }

    /**
     * A newer announcement from an origin does not end the flood of the older one, however their copies interleave.
     */
    @Test
    void anOvertakenAnnouncementKeepsItsSlot() {
        Announcement before = announcement(7, 1);
        Announcement after = announcement(7, 2);
        int slot = send(before);
        int other = send(after);
        now++;
        assertEquals(slot, send(before));
        assertEquals(other, send(after));
        assertEquals(2, inFlight.size());
    }

    /**
     * The simulator tracks each announcement's flood in a reusable record, called a slot. If a copy of the
     * announcement is skipped instead of queued, the slot must stay in use until that copy would have arrived, just as
     * for a queued copy.
     */
    @Test
    void aSlotOutlastsItsQueuedCopies() {
        Announcement announcement = announcement(7, 1);
        int slot = send(announcement);
        inFlight.markSeen(slot, 64);
        inFlight.keepUntil(slot, 10);
        inFlight.removeCopy(slot);
        now = 10;
        assertEquals(slot, send(announcement));
        inFlight.removeCopy(slot);
        now = 11;
        int next = send(announcement);
        assertFalse(inFlight.seen(next, 64));
    }

    @Test
    void eachIncarnationSeesAnAnnouncementOnce() {
        int slot = send(announcement(7, 1));
        int other = send(announcement(8, 1));
        assertFalse(inFlight.seen(slot, 64));
        inFlight.markSeen(slot, 64);
        assertTrue(inFlight.seen(slot, 64));
        assertFalse(inFlight.seen(slot, 65) || inFlight.seen(slot, 0) || inFlight.seen(other, 64));
        inFlight.forgetSeen(64);
        assertFalse(inFlight.seen(slot, 64));
    }

    @Test
    void otherMessagesAreNeverRepeats() {
        int slot = send(new Ping(3));
        inFlight.markSeen(slot, 64);
        assertFalse(inFlight.seen(slot, 64));
    }

    @Test
    void aSlotUsedAgainHasSeenNothing() {
        int slot = send(announcement(7, 1));
        for (int peer = 0; peer < 200; peer++) {
            inFlight.markSeen(slot, peer);
        }
        inFlight.removeCopy(slot);
        now++;
        int again = send(announcement(7, 2));
        assertEquals(slot, again);
        for (int peer = 0; peer < 200; peer++) {
            assertFalse(inFlight.seen(again, peer));
        }
    }

    /**
     * Each flood of an announcement is tracked in a slot. Slots of ended floods are reused, while active floods keep
     * their record of which peers have received the announcement.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void receiversAreTrackedWhileSlotsAreReused(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Map<Integer, BitSet> expected = new TreeMap<>();
        long most = 0;
        for (int step = 0; step < 6_000; step++) {
            now++;
            boolean crowd = step % 3_000 < 1_000;
            if (random.nextInt(100) < (crowd ? 90 : 20) || expected.isEmpty()) {
                expected.put(send(announcement(random.nextInt(200), step)), new BitSet());
            } else {
                List<Integer> slots = List.copyOf(expected.keySet());
                int slot = slots.get(random.nextInt(slots.size()));
                expected.remove(slot);
                inFlight.removeCopy(slot);
            }
            for (Map.Entry<Integer, BitSet> entry : expected.entrySet()) {
                if (random.nextInt(20) == 0) {
                    int peer = random.nextInt(200);
                    inFlight.markSeen(entry.getKey(), peer);
                    entry.getValue().set(peer);
                }
            }
            if (step % 100 == 0) {
                most = Math.max(most, elements(inFlight));
                expected.forEach((slot, seen) -> {
                    BitSet actual = new BitSet();
                    for (int peer = 0; peer < 200; peer++) {
                        actual.set(peer, inFlight.seen(slot, peer));
                    }
                    assertEquals(seen, actual, "seed " + seed);
                });
            }
        }
        assertTrue(elements(inFlight) < most, "seed " + seed + ": " + elements(inFlight) + " of " + most);
    }

    @Test
    void onlyAnnouncementsOfOthersAreForwarded() {
        int slot = send(announcement(7, 1));
        assertFalse(inFlight.forwards(slot, 7));
        assertTrue(inFlight.forwards(slot, 8));
        assertFalse(inFlight.forwards(send(new Ping(3)), 8));
    }

    @Test
    void growsAndShrinksBackToItsFreeSlots() {
        int[] slots = new int[5_000];
        for (int round = 0; round < 3; round++) {
            now++;
            for (int i = 0; i < slots.length; i++) {
                slots[i] = send(i % 2 == 0 ? new Ping(i) : announcement(i % 200, i));
                inFlight.markSeen(slots[i], i % 200);
            }
            assertEquals(slots.length, inFlight.size());
            for (int slot : slots) {
                inFlight.removeCopy(slot);
            }
            now++;
            inFlight.removeCopy(send(announcement(0, round)));
            assertEquals(1, inFlight.size());
        }
        long before = elements(inFlight);
        send(new Ping(1));
        assertEquals(before, elements(inFlight));
    }

    private int send(Message message) {
        int slot = inFlight.slot(message, now);
        inFlight.addCopy(slot, now);
        return slot;
    }

    private static Announcement announcement(int origin, long sequence) {
        return new Announcement(origin, 1, sequence, false, new int[] {300, 301}, new int[] {10, 20}, new boolean[2]);
    }

    /** Measures memory as the number of elements in the arrays and lists of an {@link InFlight} and of its floods. */
    private static long elements(Object value) {
        if (value instanceof InFlight || value instanceof Flood) {
            return Stream.of(value.getClass().getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive())
                    .mapToLong(field -> elements(assertDoesNotThrow(() ->
                            ReflectionSupport.tryToReadFieldValue(field, value).get())))
                    .sum();
        }
        if (value instanceof List<?> list) {
            return elements(list.toArray());
        }
        long inner = value instanceof Object[] array
                ? Stream.of(array).mapToLong(InFlightTest::elements).sum()
                : 0;
        return value != null && value.getClass().isArray() ? inner + Array.getLength(value) : 0;
    }
}
