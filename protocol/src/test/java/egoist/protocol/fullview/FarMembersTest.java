package egoist.protocol.fullview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member is alive while current links lead to it, also if neither a peer nor its partners can ping that member. */
@Tag("slow")
class FarMembersTest {
    private static final int SETTLING_SECONDS = 180;
    private static final int NOTICE_SECONDS = 30;
    private static final int CHAIN = 6;
    private static final int LAST = CHAIN - 1;

    @ParameterizedTest
    @ValueSource(ints = {3, 8})
    void aMemberThatCanSendButNotReceiveStaysFailedUntilItAnswers(int members) {
        Watched run = new Watched(members, NodeWorld.config(true), members, (one, other) -> true);
        run.world.cut((from, to) -> to == 2);
        run.run(600);
        assertEquals(
                members - 1,
                run.failures.stream().filter(failure -> failure.get(1) == 2).count());
        assertEquals(members - 1, run.world.peer(0).statusWithDisputed().members().length);
        run.world.cut((from, to) -> false);
        assertTrue(run.secondsUntil(() -> run.world.peer(0).statusWithDisputed().members().length == members) < 120);
    }

    /** A world that records each time that a peer's users see a member fail. */
    private static final class Watched {
        final TinyWorld world;
        final List<List<Integer>> failures = new ArrayList<>();
        private final BitSet[] seen;

        Watched(int members, PeerConfig config, long seed, BiPredicate<Integer, Integer> talk) {
            world = new TinyWorld(members, config, seed);
            seen = IntStream.range(0, members).mapToObj(id -> new BitSet()).toArray(BitSet[]::new);
            world.cut(talk.negate());
            world.joinAll();
            run(SETTLING_SECONDS);
        }

        void run(int seconds) {
            for (int second = 0; second < seconds; second++) {
                world.run(1);
                for (int id = 0; id < seen.length; id++) {
                    BitSet now = new BitSet();
                    if (world.peer(id) != null) {
                        Arrays.stream(world.peer(id).statusWithDisputed().members())
                                .forEach(now::set);
                        int observer = id;
                        seen[id].andNot(now);
                        seen[id].stream().forEach(member -> failures.add(List.of(observer, member)));
                    }
                    seen[id] = now;
                }
            }
        }

        int secondsUntil(BooleanSupplier condition) {
            int seconds = 0;
            for (; seconds < 600 && !condition.getAsBoolean(); seconds++) {
                run(1);
            }
            return seconds;
        }

        boolean seesAlive(int observer, int member) {
            return seen[observer].get(member);
        }

        /** Returns the pairs of which the first does not count the second as a target, or knows no path to it. */
        List<String> missing() {
            List<String> missing = new ArrayList<>();
            for (int id : world.alive()) {
                Peer peer = world.peer(id);
                Overlay known = peer.countedLinks();
                Set<Integer> reached = reached(
                        id,
                        from -> IntStream.range(0, known.peers())
                                .filter(to -> known.cost(from, to) >= 0)
                                .toArray());
                int[] targets = peer.problem().members();
                Arrays.stream(world.alive())
                        .filter(other -> !reached.contains(other) || Arrays.binarySearch(targets, other) < 0)
                        .forEach(other -> missing.add(id + " to " + other));
            }
            return missing;
        }

        /** Returns the members to which the open links of running members lead. */
        Set<Integer> linkedFrom(int start) {
            return reached(
                    start,
                    id -> (world.peer(id) == null
                                    ? Wiring.EMPTY
                                    : world.peer(id).carrying())
                            .toArray());
        }
    }

    private static Set<Integer> reached(int start, IntFunction<int[]> neighbours) {
        List<Integer> reached = new ArrayList<>(List.of(start));
        for (int i = 0; i < reached.size(); i++) {
            Arrays.stream(neighbours.apply(reached.get(i)))
                    .filter(next -> !reached.contains(next))
                    .forEach(reached::add);
        }
        return new HashSet<>(reached);
    }

    private static Watched chain(PeerConfig config) {
        return new Watched(CHAIN, config, 1, (one, other) -> Math.abs(one - other) == 1);
    }

    private static PeerConfig config(boolean bothWays, boolean distantMembers) {
        Map<String, String> policy = bothWays ? Map.of("links", "both-ways") : Map.of();
        return new PeerRecipe(bothWays ? 6 : 5, "best-response", policy, "delay", PeerConfig.nodeDefaults())
                .with("distant-members", String.valueOf(distantMembers))
                .config();
    }

    /**
     * Draws a tree, from a chain to a bush, with some further pairs. No member can talk to more than five others, so
     * that even one-way links can connect all.
     */
    private static BiPredicate<Integer, Integer> randomNetwork(int members, SplittableRandom random) {
        BitSet[] pairs =
                IntStream.range(0, members).mapToObj(id -> new BitSet()).toArray(BitSet[]::new);
        int span = 1 + random.nextInt(4);
        for (int id = 1; id < members; id++) {
            int parent = id - 1 - random.nextInt(Math.min(id, span));
            pairs[id].set(parent);
            pairs[parent].set(id);
        }
        for (int extra = random.nextInt(members); extra > 0; extra--) {
            int one = random.nextInt(members);
            int other = random.nextInt(members);
            if (one != other && pairs[one].cardinality() < 5 && pairs[other].cardinality() < 5) {
                pairs[one].set(other);
                pairs[other].set(one);
            }
        }
        return (one, other) -> pairs[one].get(other);
    }

    static IntStream seeds() {
        return IntStream.range(0, Effort.cases(8, 120));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allMembersOfAConnectedNetworkAreAliveUntilOneFails(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int members = 3 + random.nextInt(28);
        Watched run = new Watched(members, NodeWorld.config(seed % 2 == 0), seed, randomNetwork(members, random));
        assertEquals(List.of(), run.missing());
        run.failures.clear();
        run.run(600);
        assertEquals(List.of(), run.failures);
        assertEquals(List.of(), run.missing());

        int victim = random.nextInt(members);
        run.world.crash(victim);
        int[] others = run.world.alive();
        run.secondsUntil(() -> Arrays.stream(others)
                .noneMatch(id -> run.world.peer(id).carrying().contains(victim)));
        run.run(NOTICE_SECONDS);
        assertTrue(Arrays.stream(others).noneMatch(id -> run.seesAlive(id, victim)));
        run.run(SETTLING_SECONDS);
        for (int id : others) {
            assertEquals(
                    1, run.failures.stream().filter(List.of(id, victim)::equals).count(), "at " + id);
            Set<Integer> linked = run.linkedFrom(id);
            Arrays.stream(others)
                    .forEach(other ->
                            assertEquals(linked.contains(other), run.seesAlive(id, other), id + " of " + other));
        }

        run.world.join(victim);
        run.run(SETTLING_SECONDS);
        assertEquals(List.of(), run.missing());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nobodySeemsToFailWhileAChainFormsOrAMemberRestarts(boolean bothWays) {
        Watched run = chain(NodeWorld.config(bothWays));
        for (int member : new int[] {2, LAST}) {
            run.world.leave(member, true);
            run.run(40);
            run.world.join(member);
            run.run(SETTLING_SECONDS);
            assertEquals(List.of(), run.missing());
        }
        assertEquals(List.of(), run.failures);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, LAST})
    void aRestartThatNeverEndsIsAFailure(int member) {
        Watched run = chain(NodeWorld.config(true));
        run.world.leave(member, true);
        run.run(60 + NOTICE_SECONDS);
        assertEquals(
                IntStream.range(0, member).boxed().toList(),
                Arrays.stream(run.world.peer(0).statusWithDisputed().members())
                        .boxed()
                        .toList());
    }

    @Test
    void theMembersBehindOneThatLeavesFailOnceAndReturnWithIt() {
        Watched run = chain(NodeWorld.config(true));
        run.world.leave(2);
        run.run(NOTICE_SECONDS);
        assertFalse(run.seesAlive(0, 3) || run.seesAlive(0, LAST));
        // The links that member 4 has announced to the last one are now out of date at member 0.
        run.world.crash(LAST);
        run.run(60);
        run.world.join(2);
        run.run(SETTLING_SECONDS);
        assertEquals(List.of(), run.missing());
        assertEquals(1, run.failures.stream().filter(List.of(0, 4)::equals).count());
        assertEquals(1, run.failures.stream().filter(List.of(0, LAST)::equals).count());
        assertFalse(run.seesAlive(0, LAST));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatOnlyItsNeighboursStillReachStaysAlive(boolean bothWays) {
        Map<String, String> policy = bothWays ? Map.of("links", "both-ways") : Map.of();
        PeerConfig config = new PeerRecipe(2, "best-response", policy, "delay", PeerConfig.nodeDefaults()).config();
        Watched run = new Watched(20, config, 1, (one, other) -> true);
        int hidden = 19;
        BitSet neighbours = new BitSet();
        Arrays.stream(run.world.peer(hidden).floodTargets()).forEach(neighbours::set);
        run.world.cut((from, to) -> (from == hidden && !neighbours.get(to)) || (to == hidden && !neighbours.get(from)));
        run.run(SETTLING_SECONDS);
        assertEquals(List.of(), run.failures);
        assertEquals(List.of(), run.missing());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, LAST})
    void peersWithDelayedRepairFollowTheLinksToo(int victim) {
        Watched run = chain(Configs.of(3));
        assertEquals(List.of(), run.missing());
        run.world.crash(victim);
        run.secondsUntil(() -> !run.world.peer(victim - 1).carrying().contains(victim));
        run.run(NOTICE_SECONDS);
        assertFalse(run.seesAlive(0, victim) || run.seesAlive(0, LAST));
    }

    @Test
    void withoutDistantMembersAFarMemberIsTakenForDead() {
        assertFalse(chain(config(true, false)).seesAlive(0, LAST));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theRuleChangesNoMessageWhereAllPairsCanTalk(int seed) {
        Function<Boolean, Integer> digest = distant -> digestOfChurn(
                seed % 3 == 0 ? Configs.of(3, "distant-members", distant) : config(seed % 3 == 1, distant), seed);
        assertEquals(digest.apply(false), digest.apply(true));
    }

    private static int digestOfChurn(PeerConfig config, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TinyWorld world = new TinyWorld(12, config, seed);
        world.logging(true);
        world.joinAll();
        for (int event = 0; event < 20; event++) {
            world.run(random.nextInt(60));
            int id = random.nextInt(12);
            if (world.peer(id) == null) {
                world.join(id);
            } else if (random.nextInt(3) == 0) {
                world.leave(id, random.nextBoolean());
            } else {
                world.crash(id);
            }
        }
        return world.log().hashCode();
    }
}
