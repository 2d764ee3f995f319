package egoist.sim.policy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.random.SplitMix64;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.LongBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks Chord and Kademlia against the figures and formulas of their literature. */
class HashTablesTest {
    private static final int LOOKUPS = 4_000;

    private static Keys keys(int peers) {
        return Keys.random(peers, new SplitMix64(peers));
    }

    /** Figure 4 of Stoica et al. (ToN 2003): the fingers of N8 are N14, N21, N32 and N42. */
    @Test
    void chordHasTheFingerTableOfThePaper() {
        long[] ring = {1, 8, 14, 21, 32, 38, 42, 48, 51, 56};
        Chord chord = new Chord(new Keys(ring, 6), 1);
        assertEquals(Wiring.of(2, 3, 4, 6), Overlays.links(chord, 1, 4, Overlays.all(10)));
        assertEquals(Wiring.of(2, 3, 4, 5, 6), Overlays.links(chord, 1, 5, Overlays.all(10)), "with a successor list");
        assertEquals(Wiring.of(2, 4), Overlays.links(chord, 1, 2, Overlays.all(10)), "with every second finger");
    }

    /** Section V of Stoica et al.: a lookup visits about log2(n) / 2 peers before it finds the key's predecessor. */
    @ParameterizedTest
    @CsvSource({"256, 4", "1024, 5"})
    void chordLookupsTakeHalfTheLogarithm(int peers, double hops) {
        Keys keys = keys(peers);
        long turn = 1L << keys.bits;
        TreeMap<Long, Integer> ring = new TreeMap<>();
        IntStream.range(0, peers).forEach(peer -> ring.put(keys.of(peer), peer));
        int[] all = Overlays.all(peers);
        Wiring[] tables = new Wiring[peers];
        for (int self : all) {
            int[] fingers = IntStream.range(0, keys.bits)
                    .mapToObj(bit -> ring.ceilingEntry((keys.of(self) + (1L << bit)) % turn))
                    .mapToInt(found ->
                            Objects.requireNonNullElse(found, ring.firstEntry()).getValue())
                    .distinct()
                    .toArray();
            tables[self] = Overlays.links(new Chord(keys, 1), self, fingers.length, all);
            assertEquals(Wiring.of(fingers), tables[self]);
        }
        assertEquals(hops, meanHops(keys, peer -> tables[peer], (key, to) -> Math.floorMod(to - key, turn)), 0.25);
    }

    /**
     * Cai and Devroye (arXiv 1402.1191): with buckets of size b, a lookup takes log2(n) / mu_b steps, where mu_b is the sum
     * over j from 0 of 1 - (1 - 2^-j)^b. The formula is asymptotic, so the test compares the growth from 128 to 2048 peers.
     */
    @ParameterizedTest
    @CsvSource({"1, 2", "2, 2.6667"})
    void kademliaLookupsGrowAsTheFormulaPredicts(int bucketSize, double mu) {
        assertEquals(4 / mu, kademliaHops(2048, bucketSize) - kademliaHops(128, bucketSize), 0.15);
    }

    private static double kademliaHops(int peers, int bucketSize) {
        Keys keys = keys(peers);
        int[] all = Overlays.all(peers);
        Wiring[] tables = new Wiring[peers];
        for (int self : all) {
            int[] wanted = buckets(keys, self, all);
            IntStream.range(0, wanted.length).forEach(bit -> wanted[bit] = Math.min(bucketSize, wanted[bit]));
            tables[self] = Overlays.links(
                    new Kademlia(keys, 1, 7), self, IntStream.of(wanted).sum(), all);
            assertArrayEquals(wanted, buckets(keys, self, tables[self].toArray()));
        }
        return meanHops(keys, peer -> tables[peer], (key, to) -> key ^ to);
    }

    /** Counts peers by the highest bit in which their keys differ from that of {@code self}. */
    private static int[] buckets(Keys keys, int self, int[] peers) {
        int[] counts = new int[keys.bits];
        for (int peer : peers) {
            if (peer != self) {
                counts[63 - Long.numberOfLeadingZeros(keys.of(peer) ^ keys.of(self))]++;
            }
        }
        return counts;
    }

    /** Routes greedily to random keys, until no neighbour is nearer to the key. */
    private static double meanHops(Keys keys, IntFunction<Wiring> tables, LongBinaryOperator distance) {
        SplitMix64 random = new SplitMix64(3);
        int hops = 0;
        for (int lookup = 0; lookup < LOOKUPS; lookup++) {
            long key = random.nextLong(1L << keys.bits);
            Comparator<Integer> nearer = Comparator.comparingLong(peer -> distance.applyAsLong(keys.of(peer), key));
            int at = random.nextInt(keys.peers.length);
            while (true) {
                int next = IntStream.of(tables.apply(at).toArray())
                        .boxed()
                        .min(nearer)
                        .orElseThrow();
                if (nearer.compare(next, at) >= 0) {
                    break;
                }
                at = next;
                hops++;
            }
        }
        return (double) hops / LOOKUPS;
    }

    /** The least of s independent uniform costs has the mean 1 / (s + 1) of their range. */
    @ParameterizedTest
    @CsvSource({"chord, 1", "chord, 4", "chord, 16", "kademlia, 1", "kademlia, 4", "kademlia, 16"})
    void proximitySelectionFindsTheLeastOfItsSample(String name, int sample) {
        int peers = 1024;
        Keys keys = keys(peers);
        long half = 1L << (keys.bits - 1);
        Structure table = name.equals("chord") ? new Chord(keys, sample) : new Kademlia(keys, sample, 7);
        LongBinaryOperator distance = Map.<String, LongBinaryOperator>of(
                        "chord", (own, key) -> Math.floorMod(key - own, 2 * half), "kademlia", (own, key) -> own ^ key)
                .get(name);
        int[] all = Overlays.all(peers);
        double mean = IntStream.of(all)
                .flatMap(self -> IntStream.of(Overlays.links(table, self, name.equals("chord") ? 16 : 6, all)
                                .toArray())
                        .filter(peer -> distance.applyAsLong(keys.of(self), keys.of(peer)) >= half)
                        .map(peer -> Overlays.cost(self, peer)))
                .average()
                .orElseThrow();
        assertEquals(1, mean / Overlays.MAX_COST * (sample + 1), 0.1);
    }

    @Test
    void kademliaKeepsItsContactsWhenOthersReturn() {
        Kademlia kademlia = new Kademlia(keys(200), 1, 7);
        int[] half = IntStream.range(0, 100).toArray();
        Wiring before = Overlays.links(kademlia, 5, 16, half);
        Wiring after = Overlays.links(kademlia, Overlays.problem(5, 16, Overlays.all(200), before), Overlays::cost);
        assertTrue(after.linksNotIn(before) <= 4, "only new or fuller near buckets get links: " + before + after);
    }
}
