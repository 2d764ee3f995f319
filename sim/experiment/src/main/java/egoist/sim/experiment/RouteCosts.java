package egoist.sim.experiment;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.measure.LandmarkRoutes;
import egoist.sim.measure.Measured;
import egoist.sim.measure.PoolWorkers;
import egoist.sim.random.SeedStreams;
import egoist.sim.scenario.Scenario;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Measures how much longer routes become if peers do not know the whole overlay. In that case, each peer knows only its
 * distance and next hop to a few reference peers, called <em>landmarks</em>. Two peers find a route to each other by
 * joining their paths towards a landmark ({@link LandmarkRoutes}).
 *
 * <p>The measurement is made at the end of a simulation, and only if the peers run the policy
 * {@link egoist.protocol.policy.bounded.BoundedBestResponse}, which maintains such distances. It has three results: the
 * mean cost of the routes, the ratio of that cost to the cost of the shortest paths, and the fraction of pairs of peers
 * that find no route.
 */
final class RouteCosts {
    private RouteCosts() {}

    /** Returns no measures for other policies, for bandwidth, for runs with misbehaviour, and if stopped. */
    static List<Measured> of(
            Scenario scenario,
            SimulationResult run,
            int[] present,
            SeedStreams seeds,
            int threads,
            BooleanSupplier stopped) {
        double shortest = Experiment.last(run.samples()).costs().pathMean();
        if (!(PolicyDecorator.unwrap(scenario.policies()
                                .get(run.simulation().policy())
                                .made())
                        instanceof LandmarkRule policy)
                || scenario.metric(run.simulation().metric()).made().algebra() != PathAlgebra.ADDITIVE
                || scenario.misbehaviour().happens()
                || scenario.groups().all().stream()
                        .anyMatch(group -> group.misbehaviour() != null
                                && group.misbehaviour().happens())
                || present.length < 2
                || Double.isNaN(shortest)) {
            return List.of();
        }
        LandmarkRoutes.Comparison routes = new LandmarkRoutes(
                        run.overlay(),
                        present,
                        policy.landmarks(),
                        shortest,
                        seeds.seed("route-landmarks", 0),
                        new PoolWorkers(scenario.largeGame(present.length) ? threads : 1),
                        stopped)
                .compare(seeds.random("route-pairs"));
        return routes == null
                ? List.of()
                : List.of(
                        new Measured("landmark-routes", "cost", routes.stretch() * shortest / 1000),
                        new Measured("landmark-routes", "stretch", routes.stretch()),
                        new Measured("landmark-routes", "missing-share", routes.missingShare()));
    }
}
