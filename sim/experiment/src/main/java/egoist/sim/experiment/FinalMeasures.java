package egoist.sim.experiment;

import egoist.protocol.overlay.Overlay;
import egoist.sim.application.Application;
import egoist.sim.application.ApplicationContext;
import egoist.sim.application.Routing;
import egoist.sim.application.graph.Eclipse;
import egoist.sim.measure.MeasureLabels;
import egoist.sim.measure.Measured;
import egoist.sim.measure.MissingPaths;
import egoist.sim.measure.OverlayShape;
import egoist.sim.measure.PathQuantiles;
import egoist.sim.measure.SampledCosts;
import egoist.sim.measure.SilentPeers;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures the overlay at the end of a simulation. The results describe its graph, the performance of the workloads
 * that run over it, such as a broadcast, and each group of peers that the user has defined.
 */
final class FinalMeasures {
    private FinalMeasures() {}

    /** Returns the final overlay of a simulation, as its applications see it. */
    static ApplicationContext context(
            Scenario scenario,
            NetworkCache.Shared shared,
            SimulationResult run,
            long atMicros,
            @Nullable IntFunction<Overlay> views) {
        Simulation simulation = run.simulation();
        int[] all = IntStream.range(0, simulation.peers()).toArray();
        return ApplicationContexts.of(
                        scenario,
                        shared,
                        carrying(run.overlay(), scenario),
                        NetworkCache.weights(scenario, simulation.peers()),
                        atMicros,
                        all)
                .routedBy(new Routing(
                        scenario.metric(simulation.metric()).made().algebra(),
                        run.mostRelays(),
                        run.wirings(),
                        views,
                        scenario.pulls()));
    }

    /** Returns the chosen links of an overlay in the direction in which they carry data. */
    static Overlay carrying(Overlay chosen, Scenario scenario) {
        return scenario.pulls() ? chosen.reversed() : chosen;
    }

    /**
     * Adds the results of the applications and of the groups, and the path costs if some peers refuse to relay.
     *
     * @param paths finds the paths that peers take in the final overlay
     * @param missing the missing paths over time; null in a game
     */
    static SimulationResult addTo(
            SimulationResult played,
            Scenario scenario,
            NetworkCache.Shared shared,
            ApplicationContext overlay,
            Supplier<SampledCosts.Paths> paths,
            @Nullable MissingPaths missing) {
        SimulationResult run = overlay.silent().isEmpty()
                ? played
                : played.withPathQuantiles(PathQuantiles.of(
                        played.overlay(),
                        overlay.routing().algebra(),
                        played.mostRelays(),
                        new SilentPeers(overlay.silent(), scenario.partialViews())));
        ApplicationContext end = SimulationBaselines.forApplications(overlay, scenario, run.simulation());
        if (end.groups().isEmpty()) {
            return run.with(ofApplications(scenario, end));
        }
        GroupMeasures groups = new GroupMeasures(scenario, run, shared, end, paths.get(), missing);
        return groups.addTo(run.with(ofApplications(scenario, end)));
    }

    /** Measures how well the final overlay serves the scenario's applications, such as file transfer or games. */
    private static List<Measured> ofApplications(Scenario scenario, ApplicationContext context) {
        List<Measured> measured = new ArrayList<>();
        // The measures of an eclipse read the peers' views, so they come before any application that lets time pass.
        List<Application> applications = scenario.applications();
        List<Integer> order = IntStream.range(0, applications.size())
                .boxed()
                .sorted(Comparator.comparing(index -> !(applications.get(index) instanceof Eclipse)))
                .toList();
        for (int index : order) {
            measured.addAll(labelled(
                    scenario.applicationLabel(index), applications.get(index).measure(context)));
        }
        return measured;
    }

    static List<Measured> labelled(String label, List<Measured> measures) {
        return measures.stream()
                .map(each -> new Measured(MeasureLabels.labelled(label, each.name()), each.at(), each.value()))
                .toList();
    }

    static List<Measured> measured(OverlayShape shape) {
        return List.of(
                new Measured("directed-links", "all", shape.directedLinks()),
                new Measured("in-degree", "sd", shape.inDegreeDeviation()),
                new Measured("in-degree", "max", shape.inDegreeLargest()),
                new Measured("path-cost", "mean", shape.pathMean() / 1000),
                new Measured("path-cost", "p95", shape.path95() / 1000),
                new Measured("path-cost", "worst-target", shape.worstMean() / 1000),
                new Measured("path-cost", "max", shape.pathLongest() / 1000),
                new Measured("stretch", "mean", shape.stretchMean()),
                new Measured("stretch", "p95", shape.stretch95()));
    }
}
