package egoist.sim.experiment;

import egoist.protocol.PeerConfig;
import egoist.protocol.metric.Metric;
import egoist.protocol.overlay.Overlay;
import egoist.sim.application.ApplicationContext;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.engine.ObservedPeers;
import egoist.sim.engine.Setting;
import egoist.sim.experiment.LiveRun.Stage;
import egoist.sim.group.Claims;
import egoist.sim.group.MixedPolicy;
import egoist.sim.harness.Crashes;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.Measured;
import egoist.sim.measure.PaperOverhead;
import egoist.sim.realtime.Distortion;
import egoist.sim.scenario.Mode;
import egoist.sim.scenario.Scenario;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs and measures one simulation whose peers exchange messages over time. In mode {@code protocol} a {@link
 * ProtocolRun} simulates them, and in mode {@code live} a {@link LiveRun} runs them on real sockets. If some peers cheat,
 * the simulation first runs with only honest peers, to report how much the cheating changed.
 *
 * @param keepsRewirings whether every change of links is logged
 */
record TimedRun(
        Scenario scenario,
        Simulation simulation,
        NetworkCache.Shared shared,
        SimulationSettings settings,
        SimulationPublishing messages,
        boolean keepsRewirings,
        SimulationWatch watch,
        LiveRunner live,
        BooleanSupplier stopped) {

    /** Returns the result, or null if the run was stopped. */
    @Nullable
    SimulationResult run(SimulationRecorder recorder) {
        Observations observations = observations();
        Observations honest = Observations.of(scenario, simulation, shared, keepsRewirings);
        List<Measured> baseline = List.of();
        if (!claims().honest()) {
            observations.among(claims(), true);
            honest.among(claims(), false);
            SimulationRecorder discarded = new SimulationRecorder(scenario, simulation, null);
            try (ObservedPeers twin = drive(settings.honest(), honest, Stage.BASELINE, discarded)) {
                if (twin == null) {
                    return null;
                }
                baseline = scenario.mode() == Mode.LIVE ? twin.measures() : baseline;
            }
        }
        Stage stage = claims().honest() ? Stage.ONLY : Stage.AFTER_BASELINE;
        Setting actual = settings.actual().withMessages(messages.repaired());
        try (ObservedPeers peers = drive(actual, observations, stage, recorder)) {
            return peers == null
                    ? null
                    : withFinalOverlay(overTime(peers, observations, honest, baseline), peers, observations);
        }
    }

    private Claims claims() {
        return settings.actual().options().claims();
    }

    private List<ChurnEvent> churn() {
        return settings.actual().options().churn();
    }

    private Observations observations() {
        Observations observations = Observations.of(scenario, simulation, shared, keepsRewirings);
        observations.reportCosts(sample -> watch.measured(simulation, sample.mean()));
        observations.startFrom(settings.start(), settings.actual().options());
        observations.watchStart(() -> RandomStart.isKept(scenario, simulation));
        boolean departures =
                !churn().isEmpty() || !Crashes.among(scenario.faults()).isEmpty();
        if (departures && !scenario.partialViews()) {
            observations.withViews();
        }
        return observations;
    }

    /** Runs the peers to the end. Returns null if the run was stopped. */
    private @Nullable ObservedPeers drive(
            Setting setting, Observations seen, Stage stage, SimulationRecorder recorder) {
        if (scenario.mode() == Mode.LIVE) {
            long durationMicros = scenario.timing().durationMicros();
            return new LiveRun(simulation, stage, seen, watch, recorder, stopped, durationMicros)
                    .run(scenario, setting, live);
        }
        ProtocolRun run = new ProtocolRun(simulation, stage, setting, seen, watch);
        return (stage == Stage.BASELINE ? run : run.with(messages).recording(recorder)).run(scenario.timing(), stopped);
    }

    /**
     * Returns what was measured while the peers ran.
     *
     * @param honest the observations of the run with only honest peers; unused if no peer cheats
     * @param baseline how much real time has distorted that run
     */
    private SimulationResult overTime(
            ObservedPeers peers, Observations observations, Observations honest, List<Measured> baseline) {
        SimulationResult run = ProtocolResults.observed(scenario, simulation, peers, observations);
        ObservationState seen = observations.seen();
        run = run.with(ProtocolResults.underChurn(scenario, run, churn(), observations))
                .with(Recovery.of(scenario, seen.outages, !churn().isEmpty()))
                .with(claims().honest() ? List.of() : seen.misled.against(honest.seen().misled, run));
        Metric metric = scenario.metric(simulation.metric()).made();
        CostTable costs = SimulationSettings.costs(scenario, metric, shared);
        double samples = observations.afterWarmup().size();
        return observations
                .withShape(run, peers.presentIds(), costs, peers.nowMicros())
                .with(paperOverhead())
                .with(RingLinks.measured(scenario, simulation, seen.donatedLinks / samples, seen.openedLinks / samples))
                .with(RandomStart.measured(!seen.leftRandomStart && RandomStart.isKept(scenario, simulation)))
                .with(Distortion.raised(peers.measures(), baseline))
                .with(messages.unrepairedMeasures())
                .routed(scenario.policies().get(simulation.policy()).made().mostRelays());
    }

    private List<Measured> paperOverhead() {
        PeerConfig config = settings.honest().config();
        return config.policy() instanceof MixedPolicy || scenario.partialViews()
                ? List.of()
                : PaperOverhead.of(simulation.peers(), config.degree(), config);
    }

    /** Adds the measures of the overlay at the end, such as those of the applications. */
    private SimulationResult withFinalOverlay(SimulationResult run, ObservedPeers peers, Observations observations) {
        int[] present = peers.presentIds();
        SimulationResult compared = SimulationStart.compared(settings.start(), run, present, scenario, shared);
        SimulationResult routed =
                compared.with(RouteCosts.of(scenario, compared, present, shared.seeds, 1, () -> false));
        IntFunction<Overlay> views = observations.routesByViews() ? peers::view : null;
        long endMicros = scenario.timing().durationMicros();
        ApplicationContext end = FinalMeasures.context(scenario, shared, routed, endMicros, views)
                .alive(present, peers.carriage());
        return FinalMeasures.addTo(
                routed.with(ProtocolResults.overhead(routed)),
                scenario,
                shared,
                end,
                () -> observations.paths(peers, end.overlay()),
                observations.seen().missing);
    }
}
