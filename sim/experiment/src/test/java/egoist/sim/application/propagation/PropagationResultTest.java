package egoist.sim.application.propagation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.overlay.Overlay;
import egoist.sim.measure.Measured;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PropagationResultTest {
    private static final FixedDelays EXAMPLE = FixedDelays.of(5, "AB 10", "AC 40", "BC 20", "BD 50", "CD 10", "DE 10");
    private static final int[] ALL = {0, 1, 2, 3, 4};
    private static final int VALIDATION = 5_000;

    private static PropagationResult fromA(Relaying relaying) {
        return new FirstArrivals(EXAMPLE.links(), EXAMPLE, 0, relaying, SendingOrder.BY_ID).from(0);
    }

    static double figure(List<Measured> figures, String name) {
        return figures.stream()
                .filter(each -> each.name().equals(name) && each.at().isEmpty())
                .findFirst()
                .orElseThrow()
                .value();
    }

    /**
     * Checks an example computed by hand, in ms: the times at which a message arrives at the peers B, C, D and E, and
     * the times until it has reached 50 % and 90 % of the peers, counted both by number and by the peers' weights.
     */
    @ParameterizedTest
    @CsvSource({
        "0, false, false, 10, 35, 50, 65, 35, 65, 35, 50, 8",
        "4, false, false, 14, 43, 66, 89, 43, 89, 43, 66, 8",
        "0, false, true, 30, 120, 185, 220, 120, 220, 120, 185, 4",
        "4, true, false, 18, 48, 71, 94, 48, 94, 48, 71, 8",
    })
    void workedExample(
            int copyMillis,
            boolean shared,
            boolean announced,
            long b,
            long c,
            long d,
            long e,
            double half,
            double most,
            double halfOfWeight,
            double mostOfWeight,
            int copies) {
        Relaying relaying = new Relaying(VALIDATION, 1000 * copyMillis, shared, announced);
        PropagationResult result = fromA(relaying);
        long[] micros = {0, 1000 * b, 1000 * c, 1000 * d, 1000 * e};
        assertArrayEquals(micros, result.arrivalMicros(), Arrays.toString(result.arrivalMicros()));
        assertEquals(copies, result.copies());
        PropagationResult again = new EveryCopy(EXAMPLE, relaying, SendingOrder.BY_ID).from(new int[] {0}, 77)[0];
        assertArrayEquals(micros, again.arrivalMicros(), Arrays.toString(again.arrivalMicros()));

        PropagationResult[] one = {result};
        List<Measured> equal = Propagation.figures(one, ALL, new double[] {1, 1, 1, 1, 1}, new double[0], List.of());
        assertEquals(half, figure(equal, "propagation-p50-ms"));
        assertEquals(most, figure(equal, "propagation-p90-ms"));
        assertEquals(copies / 5.0, figure(equal, "propagation-copies"));
        assertEquals(1, figure(equal, "propagation-reached"));
        assertEquals((double) c, figure(equal, "propagation-delivery-p50-ms"), "the second of four deliveries");
        List<Measured> weighted = Propagation.figures(one, ALL, new double[] {3, 1, 1, 4, 1}, new double[0], List.of());
        assertEquals(halfOfWeight, figure(weighted, "propagation-p50-ms"));
        assertEquals(mostOfWeight, figure(weighted, "propagation-p90-ms"));
    }

    /** Checks an example computed by hand, in which B needs 8 ms to transmit a copy and all other peers 4 ms. */
    @Test
    void everyPeerSendsAtItsOwnUplink() {
        Relaying relaying =
                new Relaying(VALIDATION, 4_000, false, false).at(new long[] {4_000, 8_000, 4_000, 4_000, 4_000});
        long[] micros = {0, 14_000, 47_000, 70_000, 93_000};
        assertArrayEquals(micros, fromA(relaying).arrivalMicros());
        assertArrayEquals(
                micros, new EveryCopy(EXAMPLE, relaying, SendingOrder.BY_ID).from(new int[] {0}, 0)[0].arrivalMicros());
    }

    /**
     * A flooded message crosses every link once, except that a peer does not send it back to the peer from which it
     * first arrived.
     */
    @Test
    void everyCopyButThoseToTheFirstSenderIsCounted() {
        FixedDelays network = FixedDelays.random(40, 5, 1, true, 7);
        int links = Arrays.stream(network.links().degrees()).sum();
        PropagationResult result = new FirstArrivals(
                        network.links(), network, 0, new Relaying(0, 0, false, false), SendingOrder.BY_ID)
                .from(3);
        assertTrue(Arrays.stream(result.arrivalMicros()).allMatch(micros -> micros != PropagationResult.NEVER));
        assertEquals(links - 39, result.copies());
    }

    @Test
    void aShareNeverReachedHasNoTime() {
        FixedDelays apart = FixedDelays.of(4, "AB 10");
        PropagationResult result = new FirstArrivals(
                        apart.links(), apart, 0, new Relaying(0, 0, false, false), SendingOrder.BY_ID)
                .from(0);
        List<Measured> figures = Propagation.figures(
                new PropagationResult[] {result},
                new int[] {0, 1, 2, 3},
                new double[] {1, 1, 1, 1},
                new double[0],
                List.of());
        assertEquals(10, figure(figures, "propagation-p50-ms"));
        assertEquals(Double.NaN, figure(figures, "propagation-p90-ms"));
        assertEquals(0.5, figure(figures, "propagation-reached"));
        assertEquals(
                Double.NaN,
                figure(
                        Propagation.figures(
                                new PropagationResult[] {
                                    new FirstArrivals(
                                                    new Overlay(4, 1),
                                                    apart,
                                                    0,
                                                    new Relaying(0, 0, false, false),
                                                    SendingOrder.BY_ID)
                                            .from(0)
                                },
                                new int[] {0, 1, 2, 3},
                                new double[] {1, 1, 1, 1},
                                new double[0],
                                List.of()),
                        "propagation-delivery-p50-ms"));
    }
}
