package egoist.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Within 10 s of the return of any one member, every member has links and gets the new messages of every other. */
class AbsenceTest {
    private static final int RECOVERY_SECONDS = 10;
    private static final int[] ABSENCES = {1, 60, 3600};

    enum Exit {
        ANNOUNCED,
        STOPPED,
        KILLED
    }

    private record Case(int members, int open, boolean bothWays, int absent, Exit exit, int seconds, long seed) {}

    @ParameterizedTest
    @EnumSource
    void hiddenMembersSurviveTheAbsenceOfTheOnlyOpenOne(Exit exit) {
        for (int seconds : ABSENCES) {
            assertEquals(List.of(), faults(new Case(6, 1, true, 0, exit, seconds, 1)));
        }
        assertEquals(List.of(), faults(new Case(8, 1, false, 0, exit, 60, 1)));
    }

    @ParameterizedTest
    @EnumSource
    void aQuickRestartOfTheOnlyOpenMemberCostsNoHiddenOneItsMembership(Exit exit) {
        for (int seed = 0; seed < Effort.cases(3, 50); seed++) {
            Case given = new Case(8, 1, true, 0, exit, 1, seed);
            NodeWorld world = afterAbsence(given);
            world.peers.run(RECOVERY_SECONDS);
            for (int id = 0; id < given.members; id++) {
                assertEquals(given.members, world.peers.peer(id).status().members().length, given + ", member " + id);
            }
        }
    }

    @Test
    void everyOverlaySurvivesTheAbsenceOfAnyMember() {
        List<String> faults = new ArrayList<>();
        for (int seed = 0; seed < Effort.cases(6, 360); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int members = 2 + random.nextInt(29);
            // Few open members are the hard case.
            int open = 1 + random.nextInt(random.nextBoolean() ? members : 2);
            int absent = random.nextInt(random.nextInt(3) == 0 ? members : open);
            Exit exit = Exit.values()[seed % 3];
            faults.addAll(
                    faults(new Case(members, open, random.nextBoolean(), absent, exit, ABSENCES[seed / 3 % 3], seed)));
        }
        assertEquals(List.of(), faults);
    }

    /** Returns an overlay at the moment at which its absent member returns. */
    private static NodeWorld afterAbsence(Case given) {
        NodeWorld world = new NodeWorld(given.members, given.open, NodeWorld.config(given.bothWays), given.seed);
        for (int id = 0; id < given.members; id++) {
            world.start(id);
            world.peers.run(0.7);
        }
        world.peers.run(90);
        publish(world, given, 2, 1);
        if (given.exit == Exit.KILLED) {
            world.kill(given.absent);
        } else {
            world.peers.leave(given.absent, given.exit == Exit.ANNOUNCED);
        }
        while (world.runs(given.absent)) {
            world.peers.run(0.1);
        }
        // Some of these messages are released during the absence, and others are still kept at its end.
        publish(world, given, 3, given.seconds / 3.0);
        world.start(given.absent);
        return world;
    }

    private static List<String> faults(Case given) {
        NodeWorld world = afterAbsence(given);
        long returned = world.peers.now();
        publish(world, given, RECOVERY_SECONDS, 1);

        List<String> faults = new ArrayList<>();
        for (int member = 0; member < given.members; member++) {
            int id = member;
            if (world.peers.peer(id).floodTargets().length == 0) {
                faults.add(id + " has no link");
            }
            IntStream.range(0, given.members)
                    .filter(source -> world.latest(id, source) < returned)
                    .forEach(source -> faults.add(id + " has nothing new of " + source));
        }
        return faults.isEmpty() ? faults : List.of(given + ": " + faults.size() + " faults, first " + faults.get(0));
    }

    private static void publish(NodeWorld world, Case given, int rounds, double seconds) {
        for (int round = 0; round < rounds; round++) {
            IntStream.range(0, given.members).forEach(world::publish);
            world.peers.run(seconds);
        }
    }
}
