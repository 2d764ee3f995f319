package egoist.protocol.members;

import static egoist.protocol.members.MemberWorld.recipe;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.fullview.Effort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random histories of faults among nodes with partial views. While the faults last, no healthy member counts as failed,
 * and no member returns unless its fault has ended. Afterwards, all lists and paths are right within the manual's bounds.
 */
@Tag("slow")
class MemberHistoryTest {
    private static final int LIST_SECONDS = 180;
    private static final int PATH_SECONDS = 500;
    private static final int MEMBERS = 24;

    /** The members below this id suffer no fault, except that a partition separates others from them. */
    private static final int HEALTHY = 9;

    private static final List<String> POLICIES = List.of("bounded-best-response", "close-random", "bitcoin");

    private enum Fault {
        CRASH,
        CRASH_WITH_NEIGHBOURS,
        RESTART_WITHOUT_RETURN,
        RESTART,
        PAUSE,
        DEAFNESS,
        MUTENESS,
        PARTITION,
        CUT_OF_ONE_PAIR_ONE_WAY
    }

    private MemberWorld world;
    private final List<String> history = new ArrayList<>();
    private final BitSet faulty = new BitSet();

    /** The members whose fault lasts until the end of all faults. */
    private final BitSet lasting = new BitSet();

    private final BitSet deaf = new BitSet();
    private final BitSet mute = new BitSet();
    private final BitSet beyond = new BitSet();
    private final BitSet pairs = new BitSet();

    /** For each healthy member, the members that it has listed at the last look, and those that it has ever dropped. */
    private final BitSet[] listed = new BitSet[HEALTHY];

    private final BitSet[] dropped = new BitSet[HEALTHY];
    private long sleepersWakeMicros;

    /** The last seeds have members behind a NAT that lose all neighbours while suspected, and very long partitions. */
    static IntStream seeds() {
        return IntStream.concat(IntStream.range(0, Effort.cases(12, 600)), IntStream.of(153, 227, 326, 349, 408))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void listsTellTheTruthUnderAnyFaults(int seed) {
        world = new MemberWorld(MEMBERS, seed, recipe(POLICIES.get(seed % POLICIES.size())));
        int everyNth = 2 + seed / 3 % 3;
        world.hidden = id -> id % everyNth == everyNth - 1;
        world.loss = seed % 2 == 0 ? 0 : 0.05;
        world.oneWay = (from, to) -> deaf.get(to) || mute.get(from) || pairs.get(from * MEMBERS + to);
        world.cut = (one, other) -> beyond.get(one) != beyond.get(other);
        world.joinWithin(MEMBERS, 10).run(90);
        redial();
        Arrays.setAll(listed, this::members);
        Arrays.setAll(dropped, id -> new BitSet());
        for (int step = 0; step < 7; step++) {
            inflict(Fault.values()[world.random.nextInt(Fault.values().length)]);
            watch(world.random.nextInt(90));
        }
        watch(world.random.nextInt(300));
        while (world.now() < sleepersWakeMicros) {
            watch(1);
        }

        List.of(deaf, mute, beyond, pairs).forEach(BitSet::clear);
        // The verdict on a fault can come after its end, so the last wrong look counts, not the first right one.
        int lists = 0;
        int paths = 0;
        for (int second = 0; second <= Math.max(2 * LIST_SECONDS, Math.min(paths, PATH_SECONDS)); second += 3) {
            lists = world.withWrongLists().length > 0 ? second + 3 : lists;
            paths = world.hasAllPaths() ? paths : second + 3;
            world.run(3);
        }
        System.out.println("seed " + seed + ": lists after " + lists + " s, paths after " + paths + " s");
        assertTrue(lists <= LIST_SECONDS && paths <= PATH_SECONDS, lists + " s and " + paths + " s after " + history);
    }

    /** A node keeps dialling the address in {@code overlay.bootstrap}, which alone ends a partition that outlasts the entries. */
    private void redial() {
        for (int id : world.present()) {
            boolean connects = !world.drops(0, id) && !world.drops(id, 0);
            if (connects && world.peer(id).announcement(0) == null) {
                world.peer(id).reached(0);
            }
        }
        world.after(60 * MemberWorld.SECOND, this::redial);
    }

    private void inflict(Fault fault) {
        int[] candidates =
                IntStream.range(HEALTHY, MEMBERS).filter(id -> !faulty.get(id)).toArray();
        if (candidates.length == 0) {
            return;
        }
        int member = candidates[world.random.nextInt(candidates.length)];
        history.add(fault + " " + member);
        faulty.set(member);
        lasting.set(member);
        switch (fault) {
            case CRASH -> world.crash(member);
            case CRASH_WITH_NEIGHBOURS -> {
                neighbours(member, candidates).forEach(this::crash);
                crash(member);
            }
            case RESTART_WITHOUT_RETURN -> world.peer(member).leave(true);
            case RESTART -> {
                lasting.clear(member);
                world.peer(member).leave(true);
                world.after((5 + world.random.nextInt(100)) * MemberWorld.SECOND, () -> world.join(member));
                sleepersWakeMicros = Math.max(sleepersWakeMicros, world.now() + 105 * MemberWorld.SECOND);
            }
            case PAUSE -> {
                // The longest pause outlasts the entries of the members that fail meanwhile.
                int seconds = List.of(8, 25, 120, 1_300).get(world.random.nextInt(4));
                history.add(seconds + " s");
                lasting.clear(member);
                world.pause(member, seconds);
                sleepersWakeMicros = Math.max(sleepersWakeMicros, world.now() + (seconds + 30) * MemberWorld.SECOND);
            }
            case DEAFNESS -> deaf.set(member);
            case MUTENESS -> mute.set(member);
            case PARTITION ->
                IntStream.concat(IntStream.of(member), neighbours(member, candidates))
                        .forEach(id -> {
                            faulty.set(id);
                            lasting.set(id);
                            beyond.set(id);
                        });
            case CUT_OF_ONE_PAIR_ONE_WAY -> {
                faulty.clear(member);
                lasting.clear(member);
                pairs.set(world.random.nextInt(HEALTHY) * MEMBERS + member);
            }
        }
    }

    private IntStream neighbours(int member, int[] among) {
        return Arrays.stream(world.peer(member).floodTargets()).filter(id -> Arrays.binarySearch(among, id) >= 0);
    }

    private void crash(int member) {
        faulty.set(member);
        lasting.set(member);
        world.crash(member);
    }

    private BitSet members(int observer) {
        BitSet members = new BitSet();
        Arrays.stream(world.peer(observer).status().members()).forEach(members::set);
        return members;
    }

    private void watch(int seconds) {
        for (int second = 0; second < seconds; second++) {
            world.run(1);
            for (int observer = 0; observer < HEALTHY; observer++) {
                BitSet now = members(observer);
                for (int member = 0; member < MEMBERS; member++) {
                    if (now.get(member) != listed[observer].get(member)) {
                        changed(observer, member, now.get(member));
                    }
                }
                listed[observer] = now;
            }
        }
    }

    private void changed(int observer, int member, boolean alive) {
        String what = member + " for " + observer + " after " + history;
        if (alive) {
            assertFalse(lasting.get(member) && dropped[observer].get(member), "return of " + what);
        } else {
            assertTrue(faulty.get(member), "failure of the healthy " + what);
            dropped[observer].set(member);
        }
    }
}
