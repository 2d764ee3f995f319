package egoist.sim.paper;

import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringCost;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.bestresponse.OptimalWiring;
import egoist.sim.PublicData;
import egoist.sim.game.GameConfig;
import egoist.sim.game.WiringGame;
import egoist.sim.measure.CostTable;
import egoist.sim.network.NetworkInstance;
import egoist.sim.network.NetworkModels;
import egoist.sim.network.model.BandwidthModels;
import egoist.sim.network.model.LatencyModels;
import egoist.sim.network.model.LoadModels;
import egoist.sim.network.synthetic.JitterModels;
import egoist.sim.random.SeedStreams;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the claim that local search for a best response is "within 5 % of optimal" (EGOIST, CoNEXT 2008, section
 * 2.1). The search is compared with the exhaustive optimum on 120 decisions in overlays formed by best response, with
 * 50 peers, 3 links each and measured delays. If the search is run from six starting points, all but very few
 * decisions are optimal.
 */
@Tag("public-data")
class LocalSearchGapTest {
    private static final int PEERS = 50;
    private static final int DEGREE = 3;
    private static final WiringPolicy SIX_STARTS =
            WiringPolicies.registry().get("best-response").create(Map.of("starts", 6));

    private static NetworkModels measured() {
        String file = PublicData.file("planetlab-490-t01.csv.gz");
        return new NetworkModels(
                LatencyModels.registry().get("matrix").create(Map.of("file", file)),
                JitterModels.registry().get("none").create(Map.of()),
                LoadModels.registry().get("constant").create(Map.of()),
                BandwidthModels.registry().get("constant").create(Map.of()),
                0);
    }

    @Test
    void localSearchIsWithinFivePerCentOfTheOptimum() {
        double sum = 0;
        double worst = 0;
        int optimal = 0;
        int optimalOfSix = 0;
        int decisions = 0;
        for (int seed = 0; seed < 6; seed++) {
            SeedStreams seeds = new SeedStreams(seed);
            NetworkInstance network = measured().network(PEERS, seeds);
            CostTable costs = new CostTable(network.delays(), PathAlgebra.ADDITIVE);
            GameConfig config = GameConfig.from(new Parameters(GameConfig.parameters(), Map.of("epochs", 3)));
            Overlay overlay = Objects.requireNonNull(
                            new WiringGame(config, new BestResponse(), costs, DEGREE, null, 1, seeds).play(() -> false))
                    .overlay();
            for (int peer = 0; peer < 20; peer++) {
                WiringProblem problem = problem(peer, overlay, costs);
                long found = WiringCost.of(problem, new BestResponse().choose(problem))
                        .sum();
                long best = WiringCost.of(problem, new OptimalWiring().choose(problem))
                        .sum();
                assertTrue(found >= best, "seed " + seed + ", peer " + peer + ": better than the optimum");
                double gap = (double) found / best - 1;
                sum += gap;
                worst = Math.max(worst, gap);
                optimal += found == best ? 1 : 0;
                optimalOfSix +=
                        WiringCost.of(problem, SIX_STARTS.choose(problem)).sum() == best ? 1 : 0;
                decisions++;
            }
        }
        double mean = sum / decisions;
        System.out.printf(
                Locale.ROOT,
                "local search against the optimum, n=%d k=%d, %d decisions: mean gap %.4f %%, worst %.3f %%, %d optimal, %d with six starts%n",
                PEERS,
                DEGREE,
                decisions,
                100 * mean,
                100 * worst,
                optimal,
                optimalOfSix);
        assertTrue(mean <= 0.01, "mean gap " + mean);
        assertTrue(worst <= 0.05, "worst gap " + worst);
        assertTrue(optimalOfSix >= decisions * 0.98, "six starts: " + optimalOfSix + " of " + decisions);
    }

    /** Returns the problem of a peer that has no links yet, so that the search starts from scratch. */
    private static WiringProblem problem(int peer, Overlay overlay, CostTable costs) {
        int[] members = IntStream.range(0, PEERS).toArray();
        int[] row = costs.row(peer, 0, new int[PEERS]);
        return new WiringProblem(
                new Chooser(peer, DEGREE, PathAlgebra.ADDITIVE),
                Surroundings.of(overlay, row, members),
                Wiring.EMPTY,
                peer,
                Memory.NONE);
    }
}
