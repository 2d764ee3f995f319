package egoist.sim.paper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.application.propagation.EveryCopy;
import egoist.sim.application.propagation.PropagationResult;
import egoist.sim.application.propagation.Relaying;
import egoist.sim.application.propagation.SendingOrder;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reproduces published results of publish-subscribe simulators on equivalent random meshes. */
class GossipClaimsTest {
    private static final int MAX_LINKS = 12;
    private static final int MESSAGES = 60;
    private static final int SEEDS = 3;

    /**
     * Returns a mesh with a mean of 7.3 links per peer. A pair's delay is 10 to 150 ms, plus up to 10 % for each
     * message.
     */
    private static RandomMesh mesh(int peers, long seed) {
        return RandomMesh.of(peers, peer -> peer % 3 == 2 ? 5 : 6, MAX_LINKS, seed, (from, to, atMicros) -> {
            long pair = (long) Math.min(from, to) * peers + Math.max(from, to);
            double base = 10_000 + 140_000 * new SplittableRandom(seed + pair).nextDouble();
            double more = new SplittableRandom(seed ^ (pair << 32) + 2 * atMicros + (from < to ? 1 : 0)).nextDouble();
            return Math.round(base * (1 + more / 10));
        });
    }

    /** Returns the time that a peer needs to transmit one copy of a message. */
    private static long micros(double kbytes, double uplinkMbps) {
        return Math.round(8_000 * kbytes / uplinkMbps);
    }

    private static PropagationResult[] spreads(RandomMesh mesh, Relaying relaying, long seed) {
        int[] sources = IntStream.range(0, MESSAGES)
                .map(i -> i * mesh.peers() / MESSAGES)
                .toArray();
        return new EveryCopy(mesh, relaying, SendingOrder.random(seed)).from(sources, 0);
    }

    /**
     * Expects gerbil-simsub's results for GossipSub 1.0 (August 2022): the per cent of deliveries in each 100 ms
     * interval up to 400 ms. The degree is known only for 1,000 peers.
     */
    @ParameterizedTest
    @CsvSource({"1000, 2.2, 34.7, 60.9, 2.1, 4", "500, 3.4, 43.4, 50.9, 2.3, 6", "250, 5.9, 67.7, 26.2, 0.3, 4"})
    void deliveriesComeWhenGossipSubsDo(
            int peers, double first, double second, double third, double fourth, double tolerance) {
        double[] published = {first, second, third, fourth};
        double[] found = new double[4];
        for (int seed = 1; seed <= SEEDS; seed++) {
            for (PropagationResult result : spreads(mesh(peers, seed), new Relaying(0, 0, false, false), seed)) {
                for (int peer = 0; peer < peers; peer++) {
                    int within = (int) Math.min(3, result.arrivalMicros()[peer] / 100_000);
                    found[within] += peer == result.source() ? 0 : 100.0 / (peers - 1) / MESSAGES / SEEDS;
                }
            }
        }
        for (int i = 0; i < found.length; i++) {
            assertEquals(published[i], found[i], tolerance, Arrays.toString(found));
        }
    }

    /** Returns the mean time in ms until 95 % of the peers have a message of 1 kB. */
    private static double time(boolean announced) {
        Relaying relaying = new Relaying(0, micros(1, 50), false, announced);
        return Arrays.stream(spreads(mesh(1000, 1), relaying, 1))
                        .mapToLong(result -> quantile(Arrays.stream(result.arrivalMicros()), 95))
                        .average()
                        .orElseThrow()
                / 1000;
    }

    private static long quantile(LongStream times, int percent) {
        long[] sorted = times.sorted().toArray();
        return sorted[(int) Math.ceil(percent / 100.0 * sorted.length) - 1];
    }

    /**
     * Reproduces a result for GossipSub 2.0: a small message takes three to four times as long to spread if peers
     * first announce it and send it on request as if they send it at once.
     */
    @Test
    void announcingFirstTakesThreeToFourTimesAsLong() {
        double ratio = time(true) / time(false);
        assertTrue(ratio > 3 && ratio < 4, "ratio " + ratio);
    }

    /**
     * Waku (waku-org/research, October 2023): 95 % of the deliveries of 10 kB arrive within 627 ms with a mean of 6
     * links per peer, and within 849 ms with 3. A publisher needs 150 ms to create a proof and sends to all its 50
     * connections, not only to its mesh. Other peers need 12 ms to check the proof. All delays are 100 ms and all
     * uplinks 38 Mbit/s.
     */
    @Test
    void halfTheLinksTakeAThirdLonger() {
        double six = deliveries(peer -> peer % 4 == 0 ? 4 : 5);
        double three = deliveries(peer -> peer % 3 == 0 ? 3 : 2);
        assertEquals(627, six, 40, "6 links");
        assertEquals(849, three, 80, "3 links");
        assertEquals(1.35, three / six, 0.15);
    }

    private static double deliveries(IntUnaryOperator least) {
        Relaying relaying = new Relaying(12_000, micros(10, 38), false, false);
        RandomMesh mesh = RandomMesh.of(1000, least, MAX_LINKS, 1, (from, to, atMicros) -> 100_000);
        LongStream.Builder times = LongStream.builder();
        for (int message = 0; message < MESSAGES; message++) {
            int publisher = message * mesh.peers() / MESSAGES;
            PropagationResult result = new EveryCopy(
                            mesh.flooding(publisher, 50, message), relaying, SendingOrder.random(message))
                    .from(new int[] {publisher}, 0)[0];
            Arrays.stream(result.arrivalMicros()).filter(micros -> micros > 0).forEach(times::add);
        }
        return 150 + quantile(times.build(), 95) / 1000.0;
    }
}
