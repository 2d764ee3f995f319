package egoist.protocol.partial.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.Effort;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An overlay of peers with partial views reconnects after any fault. */
class HealingTest {
    private static final List<String> POLICIES = List.of(
            "bounded-best-response",
            "bitcoin",
            "close-random",
            "k-random",
            "t-man",
            "perigee-subset",
            "x-bot",
            "k-closest");

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("egoist.healing.seeds", Effort.cases(8, 400)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void reconnectsAfterRandomCrashesPartitionsAndLoss(int seed) {
        String policy = POLICIES.get(seed % POLICIES.size());
        int peers = 20 + seed * 7 % 30;
        PartialWorld world = PartialWorld.of(policy, peers, seed);
        world.drift = 0.02;
        world.jitterMicros = 20_000;
        world.duplicates = 0.05;
        world.floodEvery(10 * PartialWorld.SECOND).run(60);
        for (int fault = 0; fault < 3; fault++) {
            int[] sides =
                    world.random.ints(peers + 1, 0, 1 + world.random.nextInt(4)).toArray();
            world.passes = (from, to) -> sides[from + 1] == sides[to + 1];
            world.loss = world.random.nextDouble(0.3);
            double crashes = world.random.nextDouble(0.6);
            for (int id : world.present()) {
                if (world.random.nextDouble() < crashes && world.present().length > 8) {
                    world.crash(id);
                    if (world.random.nextBoolean()) {
                        world.after(world.random.nextLong(100 * PartialWorld.SECOND), () -> world.join(id));
                    }
                }
            }
            world.run(10 + world.random.nextInt(500));
        }
        world.passes = (from, to) -> true;
        world.loss = 0;
        world.run(120);
        int minutes = 2;
        for (; minutes < 15 && world.parts() > 1; minutes++) {
            world.run(60);
        }
        assertEquals(1, world.parts(), policy + ", seed " + seed + ", after " + minutes + " minutes");
        for (int id : world.present()) {
            PartialPeer peer = world.peer(id);
            boolean opening = !peer.chosen().equals(peer.wiring());
            assertTrue(opening || peer.wiring().size() <= world.degree(id), policy + ", seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bounded-best-response", "bitcoin"})
    void healsAPartitionThatOutlastsEveryView(String policy) {
        PartialWorld world = PartialWorld.of(policy, 40, 1).run(60);
        // The roster is on the side of the odd ids, and forgets the others too.
        world.passes = (from, to) -> ((from ^ to) & 1) == 0;
        world.run(1_500);
        boolean[] tried = new boolean[1];
        world.passes = (from, to) -> {
            tried[0] |= from >= 0 && to >= 0 && ((from ^ to) & 1) != 0;
            return ((from ^ to) & 1) == 0;
        };
        world.run(300);
        assertTrue(!tried[0], "no peer knows one of the other side");
        assertEquals(2, world.parts());
        world.passes = (from, to) -> true;
        assertEquals(1, world.run(120).parts());
    }

    @ParameterizedTest
    @ValueSource(strings = {"bounded-best-response", "bitcoin"})
    void aConnectedOverlayDonatesNoLinksWhenItsRootsLeave(String policy) {
        PartialWorld world = PartialWorld.of(policy, 40, 2).run(100);
        int[] byHash = IntStream.range(0, 40)
                .boxed()
                .sorted((a, b) -> Integer.compare(Roots.hash(a), Roots.hash(b)))
                .mapToInt(Integer::intValue)
                .toArray();
        for (int root : Arrays.copyOf(byHash, 3)) {
            world.crash(root);
            world.run(100);
            assertTrue(Arrays.stream(world.present())
                    .noneMatch(id -> world.peer(id).wiring().hasDonated()));
        }
    }
}
