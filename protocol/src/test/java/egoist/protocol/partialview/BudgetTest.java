package egoist.protocol.partialview;

import static egoist.protocol.partialview.DistanceVector.DISTANCE_BITS;
import static egoist.protocol.partialview.DistanceVector.MAX_DISTANCE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerConfig;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.ViewMessage.BriefReply;
import egoist.protocol.message.ViewMessage.PackedVector;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Peers with {@code budget-kbps}. */
@Tag("slow")
class BudgetTest {
    private static final int PEERS = 60;

    /** Returns the mean traffic of a peer in kbit/s while a world runs on. */
    private static double kbps(PartialWorld world, int seconds) {
        long[] bytes = new long[1];
        world.listener = (from, message) -> bytes[0] += from < 0 ? 0 : MessageCodec.wireBytes(message);
        world.run(seconds);
        return 8e-3 * bytes[0] / seconds / world.present().length;
    }

    @ParameterizedTest
    @CsvSource({"bounded-best-response, 1", "bounded-best-response, 1.1", "close-random, 0.7", "scramble, 0.8"})
    void peersSpendMostOfATightBudgetAndNoMore(String policy, double budget) {
        PartialWorld world = PartialWorld.of(policy + " " + budget, 40, 1).floodEvery(30 * PartialWorld.SECOND);
        double spent = kbps(world, 1_200);
        assertTrue(spent <= budget && spent > 0.8 * budget, spent + " kbit/s");
    }

    @Test
    void peersThatSeeOthersLeaveSoonBorrowLittle() {
        PartialWorld world = PartialWorld.of("bounded-best-response 2", 100, 7);
        // One of 100 peers crashes in every two seconds and returns after 40, so a session lasts under three minutes.
        for (int second = 100; second < 700; second += 2) {
            world.after(second * PartialWorld.SECOND, () -> {
                int id = world.present()[world.random.nextInt(80)];
                world.crash(id);
                world.after(39 * PartialWorld.SECOND, () -> world.join(id));
            });
        }
        double spent = kbps(world.run(300), 400);
        assertTrue(spent < 2.2, spent + " kbit/s");
    }

    @Test
    void theUpkeepIsWhatPeersSendThatNeverSearch() {
        double upkeep = PartialViews.upkeepKbps(4, 10 * PartialWorld.SECOND, 5 * PartialWorld.SECOND);
        assertEquals(upkeep, kbps(PartialWorld.of("bitcoin", 40, 1).run(60), 200), 0.02);
        assertEquals(0.57, upkeep, 0.01, "the lowest budget of the other tests");
    }

    @Test
    void theDefaultGivesPathsAsShortAsNoLimitWithLessTraffic() {
        PartialWorld free = PartialWorld.of("bounded-best-response 0", PEERS, 2);
        PartialWorld limited = PartialWorld.of("bounded-best-response", PEERS, 2);
        double spent = kbps(limited, 900);
        assertTrue(spent <= 2 && spent < kbps(free, 900), spent + " kbit/s");
        assertEquals(1, limited.meanDelay() / free.meanDelay(), 0.02);
    }

    @ParameterizedTest
    @CsvSource({
        "bounded-best-response,     4,  1,  5s,    2",
        "bounded-best-response,     16, 1,  5s,    8",
        "bounded-best-response,     6,  10, 500ms, 30",
        "bounded-best-response,     6,  1,  500ms, 3.13",
        "bounded-best-response 1.5, 6,  10, 5s,    1.5",
        "bounded-best-response 0,   6,  1,  5s,    1e9",
        "close-random,              6,  10, 5s,    0"
    })
    void theDefaultFollowsKAndTheSpeedUpAndExceedsTheUpkeep(
            String policy, int k, double speedUp, String keepAlive, double kbps) {
        PeerConfig config = PartialWorld.config(PartialWorld.policy(policy), k, Map.of("keep-alive", keepAlive))
                .withSpeedUp(speedUp);
        assertEquals(kbps, Budget.kbps(config.policy(), config), 0.01);
    }

    @Test
    void settledPeersLeaveMuchOfTheDefaultUnspent() {
        double spent = kbps(PartialWorld.of("bounded-best-response", 40, 1).run(600), 600);
        assertTrue(spent < 1.4, spent + " kbit/s");
    }

    @Test
    void aNegativeBudgetOtherThanTheDefaultIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> PartialWorld.policy("bounded-best-response -0.5"));
    }

    @Test
    void aPeerInDebtSearchesOnlyWhenItLosesALink() {
        // At the lowest budget, a peer that happens to answer few shuffles still earns a search.
        PartialWorld world = PartialWorld.of("bounded-best-response 0.4", 40, 3).run(500);
        world.bytes.clear();
        assertFalse(world.run(100).bytes.containsKey(Message.Kind.SURVEY));
        int leaving = world.peer(0).wiring().neighbour(0);
        world.peer(leaving).leave(false);
        world.crash(leaving);
        assertEquals(2, world.run(5).peer(0).wiring().size());
    }

    @Test
    void peersWithAndWithoutABudgetFormOneGoodOverlay() {
        PeerConfig free = PartialWorld.config(PartialWorld.policy("bounded-best-response 0"), 4);
        PeerConfig frugal = PartialWorld.config(PartialWorld.policy("bounded-best-response 2"), 4);
        PartialWorld mixed = new PartialWorld(PEERS, 4, id -> id % 2 == 0 ? free : frugal)
                .joinAll()
                .run(600);
        double random = PartialWorld.of("close-random", PEERS, 4).run(300).meanDelay();
        assertTrue(mixed.meanDelay() < random, mixed.meanDelay() + " and " + random);
    }

    @Test
    void aVectorNamesItsLandmarksUnlessTheAskerHasShownThatItKnowsThem() {
        SplitMix64 random = new SplitMix64(5);
        long[] vector = LongStream.rangeClosed(1, 32)
                .map(hash -> hash << DISTANCE_BITS | random.nextInt(255_000))
                .toArray();
        long[] same = Arrays.stream(vector).map(entry -> entry | MAX_DISTANCE).toArray();
        long[] other = same.clone();
        other[31] += 1L << DISTANCE_BITS;
        for (long[] known : new long[][] {same, other}) {
            int digest = PackedVectors.digest(known);
            PackedVector packed = PackedVectors.addressed(PackedVectors.pack(vector, 1), digest);
            int bytes = new BriefReply(0, 0, 0, true, true, PartialPeerContext.NO_PEERS, packed).wireBytes();
            assertEquals(68 + 17 + 32 * (Arrays.equals(known, same) ? 1 : 6), bytes);
            long[] unpacked = PackedVectors.unpack(PackedVectors.named(packed, known, digest));
            assertEquals(vector[0], unpacked[0]);
            for (int i = 0; i < vector.length; i++) {
                assertTrue(Math.abs(vector[i] - unpacked[i]) <= 500, "entry " + i);
            }
        }
        PackedVector unnamed = PackedVectors.addressed(PackedVectors.pack(vector, 1), PackedVectors.digest(same));
        assertEquals(0, PackedVectors.unpack(PackedVectors.named(unnamed, other, PackedVectors.digest(other))).length);
    }

    @Test
    void packedDistancesAreThoseOfTheUnpackedVector() {
        SplitMix64 random = new SplitMix64(6);
        for (int i = 0; i < 200; i++) {
            long greatest = 1 + random.nextLong(MAX_DISTANCE >> (i % 20));
            long[] known = LongStream.rangeClosed(1, i % 9)
                    .map(hash -> hash << DISTANCE_BITS | random.nextLong(greatest + 1))
                    .toArray();
            PackedVector named = PackedVectors.named(PackedVectors.pack(known, 1), known, PackedVectors.digest(known));
            int length = random.nextInt(1, Integer.MAX_VALUE) >> (i % 31);
            int far = (int) Math.min(MAX_DISTANCE, (1 + i % 4) * greatest);
            assertArrayEquals(
                    PackedVectors.distances(PackedVectors.unpack(named), known, length, far),
                    PackedVectors.distances(named, known, length, far));
        }
    }

    @Test
    void onePassPricesACandidateInPlaceOfEachLink() {
        SplitMix64 random = new SplitMix64(7);
        BestOffers offers = new BestOffers(8);
        for (int trial = 0; trial < 100; trial++) {
            int[][] rows = new int[4 + trial % 6][]; // no link, a fixed link, the candidate, and then the slots
            Arrays.setAll(rows, row -> random.ints(8, 0, 10).toArray());
            offers.reset(rows[0], rows.length - 3);
            IntStream.range(3, rows.length).forEach(row -> offers.add(rows[row], row - 3));
            offers.addFixed(rows[1]);
            long[] expected = IntStream.range(3, rows.length)
                    .mapToLong(closed -> IntStream.range(0, 8)
                            .map(i -> IntStream.range(0, rows.length)
                                    .filter(row -> row != closed)
                                    .map(row -> rows[row][i])
                                    .min()
                                    .orElseThrow())
                            .sum())
                    .toArray();
            assertArrayEquals(expected, offers.sumsWith(rows[2]));
        }
    }

    @Test
    void aRoundedEntryFitsTwoNumbersOfTwelveSignificantBits() {
        SplitMix64 random = new SplitMix64(6);
        for (int i = 0; i < 1_000; i++) {
            long distance = random.nextLong(1L << random.nextInt(1, DISTANCE_BITS));
            long entry = PackedVectors.rounded(random.nextLong(1L << 34) << DISTANCE_BITS | distance);
            assertTrue((entry & MAX_DISTANCE) >= distance && 2_048 * (entry & MAX_DISTANCE) <= 2_049 * distance);
            for (long number : new long[] {DistanceVector.hash(entry), entry & MAX_DISTANCE}) {
                assertTrue(number >>> Long.numberOfTrailingZeros(number) < 1 << 12, Long.toBinaryString(number));
            }
        }
    }
}
