package egoist.sim.game;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.measure.SampledCosts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the estimates of a series of overlays with their exact costs. */
@Tag("slow")
class EstimatedEpochsTest {
    private static final int PEERS = 400;
    private static final long PENALTY = 100_000_000;
    private static final PathAlgebra SUM = PathAlgebra.ADDITIVE;

    private final int[] members = IntStream.range(0, PEERS).toArray();
    private final CostTable network = new CostTable(LargeGameTest.delays("geographic", Map.of(), PEERS, 1), SUM);

    /** Returns a ring with three random one-way links for each peer. */
    private Overlay overlay(SplittableRandom random) {
        Overlay overlay = new Overlay(PEERS, 4);
        for (int peer : members) {
            IntStream.concat(IntStream.of(1), random.ints(2, PEERS).distinct().limit(3))
                    .map(step -> (peer + step) % PEERS)
                    .forEach(other -> overlay.add(peer, other, network.cost(peer, other, 0)));
        }
        return overlay;
    }

    private OverlayCosts exact(Overlay overlay) {
        return OverlayCosts.of(overlay, SUM, members, null, PENALTY);
    }

    private List<OverlayCosts> measured(List<Overlay> overlays) {
        GameConfig config = GameConfig.from(new Parameters(GameConfig.parameters(), Map.of("epochs", overlays.size())));
        SampledCosts sampled = new SampledCosts(members, SUM, null, PENALTY, () -> 1, () -> false);
        EstimatedEpochs epochs = new EstimatedEpochs(config, network, sampled, true);
        List<EpochSample> samples = new ArrayList<>();
        for (Overlay overlay : overlays) {
            boolean same = !samples.isEmpty() && overlay.equals(overlays.get(samples.size() - 1));
            OverlayCosts costs = epochs.measure(
                    overlay,
                    () -> SampledCosts.shortest(overlay, SUM, WiringPolicy.ANY_RELAYS),
                    () -> exact(overlay),
                    samples,
                    same,
                    false);
            samples.add(new EpochSample(0, Objects.requireNonNull(costs), 0, 0, List.of()));
        }
        return samples.stream().map(EpochSample::costs).toList();
    }

    /** A trend is judged against the steps between epochs, so an estimate must not add much to them. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theErrorIsSmallBesideTheTrueFluctuation(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Overlay> overlays =
                IntStream.range(0, 20).mapToObj(epoch -> overlay(random)).toList();
        List<OverlayCosts> estimates = measured(overlays);
        List<OverlayCosts> truth = overlays.stream().map(this::exact).toList();
        double errors = 0;
        double steps = 0;
        for (int epoch = 0; epoch < 19; epoch++) {
            OverlayCosts estimate = estimates.get(epoch);
            assertTrue(Arrays.stream(estimate.perMember()).allMatch(Double::isNaN));
            assertEquals(1, estimate.mean() / truth.get(epoch).mean(), 0.02);
            assertEquals(1, estimate.efficiencyMean() / truth.get(epoch).efficiencyMean(), 0.1);
            double step = truth.get(epoch + 1).mean() - truth.get(epoch).mean();
            errors += Math.abs(estimates.get(epoch + 1).mean() - estimate.mean() - step);
            steps += Math.abs(step);
        }
        assertTrue(errors < steps / 2, errors + " against " + steps);
        assertArrayEquals(truth.get(19).perMember(), estimates.get(19).perMember());
    }

    @Test
    void anEstimateOfTheFinalLinksIsScaledToTheirExactCosts() {
        Overlay last = overlay(new SplittableRandom(1));
        List<OverlayCosts> costs = measured(List.of(last, overlay(new SplittableRandom(2)), last, last));
        assertEquals(exact(last).mean(), costs.get(0).mean(), 1e-6);
        assertEquals(exact(last).efficiencyMean(), costs.get(0).efficiencyMean(), 1e-12);
        assertSame(costs.get(3), costs.get(2));
    }

    @Test
    void noPeerWithoutAPathIsMissed() {
        Overlay whole = overlay(new SplittableRandom(1));
        for (int peer = 0; peer < 5; peer++) {
            Overlay cut = whole.copy();
            cut.clear(peer);
            for (Overlay broken : List.of(cut, cut.reversed())) {
                OverlayCosts costs =
                        measured(List.of(whole, broken, whole, whole)).get(1);
                assertEquals(exact(broken).mean(), costs.mean());
            }
        }
    }
}
