package egoist.protocol.partialview;

import static egoist.protocol.partialview.DistanceVector.DISTANCE_BITS;
import static egoist.protocol.partialview.DistanceVector.MAX_DISTANCE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import egoist.protocol.message.KeepAlive;
import egoist.protocol.message.LinkAccept;
import egoist.protocol.message.LinkOpen;
import egoist.protocol.message.Message;
import egoist.protocol.message.ViewMessage.BriefReply;
import egoist.protocol.message.ViewMessage.Distances;
import egoist.protocol.message.ViewMessage.PackedVector;
import egoist.protocol.message.ViewMessage.SurveyReply;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FalseDistancesTest {
    private static final int LONGEST = 100_000;

    private static FalseDistances times(double factor) {
        return new FalseDistances(cost -> (int) Math.round(cost * factor));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.001, 0.1, 0.85, 1, 10, 1000})
    void everyReportedDistanceIsScaled(double factor) {
        FalseDistances lies = times(factor);
        SplitMix64 random = new SplitMix64(1);
        for (int round = 0; round < 100; round++) {
            long[] vector = new long[1 + random.nextInt(64)];
            Arrays.setAll(vector, i -> PackedVectors.rounded((i + 1L) << DISTANCE_BITS | random.nextInt(LONGEST)));
            double rounding = 1 + factor * LONGEST / 2_000;
            assertScaled(vector, ((Distances) lies.in(new Distances(7, vector))).entries(), factor, rounding);
            long[] heights = {
                ((LinkOpen) lies.in(new LinkOpen(false, vector[0]))).digest(),
                ((LinkAccept) lies.in(new LinkAccept(vector[0]))).digest()
            };
            assertScaled(new long[] {vector[0], vector[0]}, heights, factor, rounding);

            PackedVector packed = PackedVectors.pack(vector, 3);
            int[] peers = {4, 5};
            SurveyReply truth = new SurveyReply(1, 7, 2, true, true, peers, new int[] {5_000, -1}, peers, packed, 0);
            SurveyReply reply = (SurveyReply) lies.in(truth);
            BriefReply brief = (BriefReply) lies.in(new BriefReply(1, 4, 2, true, true, peers, packed));
            assertArrayEquals(new int[] {(int) Math.round(5_000 * factor), -1}, reply.costs());
            assertEquals(truth.wireBytes(), reply.wireBytes());
            for (PackedVector told : Arrays.asList(reply.vector(), brief.vector())) {
                assertEquals(packed.digest(), Objects.requireNonNull(told).digest());
                assertScaled(vector, PackedVectors.unpack(told), factor, 2 + factor * LONGEST / 200);
            }
        }
    }

    private static void assertScaled(long[] truth, long[] told, double factor, double tolerance) {
        assertEquals(truth.length, told.length);
        for (int i = 0; i < truth.length; i++) {
            assertEquals(DistanceVector.hash(truth[i]), DistanceVector.hash(told[i]));
            assertEquals(factor * (truth[i] & MAX_DISTANCE), (double) (told[i] & MAX_DISTANCE), tolerance);
        }
    }

    @Test
    void onlyALandmarkClaimsToBeOne() {
        long[] vector = {1L << DISTANCE_BITS | 3, 2L << DISTANCE_BITS};
        assertArrayEquals(
                new long[] {1L << DISTANCE_BITS | 1, 2L << DISTANCE_BITS},
                ((Distances) times(0.001).in(new Distances(0, vector))).entries());
    }

    @Test
    void messagesWithoutDistancesStayTrue() {
        Message alive = new KeepAlive(true, 12_345);
        assertSame(alive, times(0.1).in(alive));
        Message newcomers = new LinkOpen(false, NeighbourLinks.NO_HEIGHT);
        assertEquals(newcomers, times(0.1).in(newcomers));
    }
}
