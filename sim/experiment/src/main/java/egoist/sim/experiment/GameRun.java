package egoist.sim.experiment;

import egoist.protocol.PeerConfig;
import egoist.protocol.metric.Metric;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.changes.ChangePlan;
import egoist.sim.game.EpochSample;
import egoist.sim.game.GameResult;
import egoist.sim.game.GameWatch;
import egoist.sim.game.NewcomerStudy;
import egoist.sim.game.WiringGame;
import egoist.sim.group.Claims;
import egoist.sim.group.MixedPolicy;
import egoist.sim.history.RewiringCounter;
import egoist.sim.measure.CoordinateError;
import egoist.sim.measure.Measured;
import egoist.sim.measure.MeshOverhead;
import egoist.sim.measure.OverlayShape;
import egoist.sim.measure.PaperOverhead;
import egoist.sim.measure.PathSample;
import egoist.sim.measure.SampledCosts;
import egoist.sim.measure.SilentPeers;
import egoist.sim.measure.Sources;
import egoist.sim.network.TrueCosts;
import egoist.sim.policy.LinksFromFile;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.policy.StartLinks;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.RunSamples;
import egoist.sim.scenario.ChangePolicies;
import egoist.sim.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleConsumer;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one simulation in mode {@code game}, in which the peers choose their links in turn and exchange no protocol
 * messages. It sets up a {@link WiringGame} from the scenario, runs it, and measures the final overlay.
 *
 * <p>If the scenario has cheating peers, it runs the same simulation a second time with only honest peers, to report
 * how much the cheating changed the path costs.
 */
final class GameRun {
    private final Scenario scenario;
    private final Simulation simulation;
    private final NetworkCache.Shared shared;
    private final boolean keepsRewirings;
    private final IntSupplier threads;
    private final @Nullable StartLinks start;

    /** Null unless one planner chooses the changes of all peers. */
    private final @Nullable ChangePlan plan;

    private @Nullable Supplier<SampledCosts.Paths> finalPaths;
    private @Nullable IntFunction<Overlay> views;

    GameRun(
            Scenario scenario,
            Simulation simulation,
            NetworkCache.Shared shared,
            boolean keepsRewirings,
            IntSupplier threads) {
        this.scenario = scenario;
        this.simulation = simulation;
        this.shared = shared;
        this.keepsRewirings = keepsRewirings;
        this.threads = threads;
        this.start = SimulationStart.of(scenario, simulation, shared);
        this.plan = SimulationStart.plan(start, scenario, simulation, shared);
    }

    /** Plays the game; returns null if it was stopped. */
    @Nullable
    SimulationResult play(GameWatch watch, DoubleConsumer costs, SimulationRecorder recorder, BooleanSupplier stopped) {
        Metric metric = scenario.metric(simulation.metric()).made();
        Claims claims = shared.groups.claims(scenario.misbehaviour(), simulation.peers(), shared.seeds);
        boolean byCoordinates = claims.audit() == PeerConfig.Audit.COORDINATES;
        int games = claims.honest() ? 1 : 2;
        int[] all = IntStream.range(0, simulation.peers()).toArray();
        int[] liars = IntStream.of(all).filter(claims::misbehaves).toArray();
        if (plan != null) {
            plan.search(
                    NetworkCache.weights(scenario, simulation.peers()),
                    Experiment.penalty(scenario, shared, metric),
                    stopped);
            if (stopped.getAsBoolean()) {
                return null;
            }
        }
        WiringGame game = game(metric)
                .measuringAlso(liars)
                .recordedBy(recorder.history())
                .reportingRecords(recorder::recorded)
                .reportingCosts(costs)
                .watchedBy(progress -> watch.turned(progress.among(0, games)))
                .among(claims, byCoordinates ? shared.coordinates(metric) : shared.costs(metric));
        GameResult result = (keepsRewirings ? game.withRewirings() : game).play(stopped);
        if (result == null) {
            return null;
        }
        GameResult honest = claims.honest()
                ? result
                : game(metric)
                        .measuringAlso(liars)
                        .watchedBy(progress -> watch.turned(progress.among(1, games)))
                        .play(stopped);
        if (honest == null) {
            return null;
        }
        int relays = scenario.policies().get(simulation.policy()).made().mostRelays();
        long endMicros =
                Experiment.last(result.samples()).timeMicros() - scenario.game().epochMicros();
        finalPaths = () -> claims.honest()
                ? SampledCosts.shortest(result.overlay(), metric.algebra(), relays)
                : SampledCosts.routed(game.believed(endMicros), result.overlay(), metric.algebra(), claims.silent());
        views = claims.honest() ? null : sameForAll(FinalMeasures.carrying(game.believed(endMicros), scenario));
        // With misbehaving peers the sampled paths are the routes that peers believe in, not the best paths.
        PathSample paths = claims.honest() ? game.sampledPaths() : null;
        PathSample.Figures sampled = paths == null ? null : paths.finish(result.overlay(), all);
        OverlayShape shape = sampled != null
                ? sampled.shape()
                : OverlayShape.of(
                        result.overlay(),
                        all,
                        shared.costs(metric),
                        endMicros,
                        relays,
                        new SilentPeers(claims.silent(), false));
        SimulationResult played = played(result);
        // A small game is nearly finished here, so it is worth keeping.
        BooleanSupplier abandoned = scenario.largeGame(simulation.peers()) ? stopped : () -> false;
        List<Measured> routes = RouteCosts.of(scenario, played, all, shared.seeds, threads.getAsInt(), abandoned);
        if (abandoned.getAsBoolean()) {
            return null;
        }
        // This is the order of the rows of measures.csv, which 'verify' expects to stay the same.
        SimulationResult measured = played.withPathQuantiles(sampled == null ? null : sampled.quantiles())
                .with(samplingError(metric, result))
                .with(misbehaviourEffect(claims, result, honest))
                .with(FinalMeasures.measured(shape))
                .with(routes);
        SimulationResult compared = SimulationStart.compared(start, measured, all, scenario, shared);
        return (plan == null ? compared : compared.withChanges(plan.changes()))
                .with(
                        game.linksWithoutRoom() == 0
                                ? List.of()
                                : List.of(new Measured(Measured.WITHOUT_ROOM, game.linksWithoutRoom())))
                .with(RewiringCounter.refused(
                        game.refusedRequests(),
                        coveredEpochs(result) - scenario.game().warmupEpochs()))
                .with(
                        game.lostLetters() == 0
                                ? List.of()
                                : List.of(new Measured("lost-letters", (double) game.lostLetters())))
                .with(coordinateError(metric))
                .with(newcomers(result, endMicros))
                .with(predictedTraffic())
                .routed(relays);
    }

    /** Returns a search for the paths that peers take at the end of the game, which must have been played. */
    SampledCosts.Paths finalPaths() {
        return Objects.requireNonNull(finalPaths).get();
    }

    private static IntFunction<Overlay> sameForAll(Overlay view) {
        return peer -> view;
    }

    /** Returns the overlay as each peer believes it to be after {@link #play}; null if no peer lies. */
    @Nullable
    IntFunction<Overlay> views() {
        return views;
    }

    private List<Measured> coordinateError(Metric metric) {
        if (!scenario.game().foretells()) {
            return List.of();
        }
        return scenario.largeGame(simulation.peers())
                ? CoordinateError.sampled(shared.costs(metric), shared.coordinates(metric))
                : CoordinateError.of(shared.costs(metric), shared.coordinates(metric));
    }

    /** Returns the size of a large game's sample and the standard error of its cost; empty for a small game. */
    private List<Measured> samplingError(Metric metric, GameResult result) {
        if (!scenario.game().large(simulation.peers())) {
            return List.of();
        }
        Sources sources = shared.costs(metric).sources(scenario.game().sources());
        List<EpochSample> priced = priced(result);
        double error = sources.standardError(
                peer -> RunSamples.mean(priced, sample -> sample.costs().perMember()[peer]));
        return List.of(
                new Measured(Measured.SAMPLED_SOURCES, sources.ids().length),
                new Measured(Measured.SAMPLING_ERROR, error / 1000));
    }

    /** Returns the control traffic as computed from formulas, since a game sends no messages that could be counted. */
    private List<Measured> predictedTraffic() {
        Scenario.Chosen<WiringPolicy> choice = scenario.policies().get(simulation.policy());
        if (choice.made() instanceof MixedPolicy) {
            // The formulas assume that all peers have the same number of links.
            return List.of();
        }
        int degree = choice.made().degree(simulation.degree(), simulation.peers());
        Metric metric = scenario.metric(simulation.metric()).made();
        PeerConfig config = PeerConfig.from(scenario.protocol(), degree, choice.made(), metric, scenario.preference());
        return switch (PolicyProfile.orOwn(choice.name()).traffic()) {
            case RELAY_MESH -> MeshOverhead.relay(simulation.peers(), config);
            case QUORUM_MESH -> MeshOverhead.quorum(simulation.peers(), config);
            case NONE -> List.of();
            case LINK_STATE -> PaperOverhead.of(simulation.peers(), degree, config);
        };
    }

    /**
     * Measures the cost that a new peer would have if it joined the game's final overlay, for each of the scenario's
     * policies.
     */
    private List<Measured> newcomers(GameResult result, long atMicros) {
        if (scenario.game().newcomers() == 0) {
            return List.of();
        }
        Metric metric = scenario.metric(simulation.metric()).made();
        NewcomerStudy study = new NewcomerStudy(
                result.overlay(),
                shared.ofLinks(TrueCosts.of(metric, shared.everyone)),
                metric.algebra(),
                simulation.degree(),
                // No share of missing paths stands beside a newcomer's cost, so it must pay for them.
                scenario.penalty() > 0 ? scenario.penalty() : Experiment.usualPenalty(scenario, shared, metric),
                shared.seeds);
        Map<String, WiringPolicy> policies = new LinkedHashMap<>();
        scenario.policies().stream()
                // A policy with a fixed list of links has no links for peers that join later, so it cannot be used for
                // them.
                .filter(choice -> !(PolicyDecorator.unwrap(choice.made()) instanceof LinksFromFile))
                .filter(choice -> !ChangePolicies.plansChanges(choice))
                .forEach(choice -> policies.put(choice.label(), choice.made()));
        return study.measure(policies, atMicros);
    }

    private WiringGame game(Metric metric) {
        WiringGame game = new WiringGame(
                        scenario.game(),
                        plan == null
                                ? scenario.policies().get(simulation.policy()).made()
                                : plan.policy(),
                        shared.costs(metric),
                        simulation.degree(),
                        NetworkCache.weights(scenario, simulation.peers()),
                        Experiment.penalty(scenario, shared, metric),
                        shared.seeds,
                        plan != null ? plan.firstLinks() : start == null ? null : start.opened(peer -> true))
                .withThreads(threads)
                .estimatingEarlyEpochs(EarlyEpochs.areEstimated(scenario, simulation.peers()));
        return scenario.game().foretells() ? game.foreseeing(shared.coordinates(metric)) : game;
    }

    /** Returns the costs of misbehaving and of honest peers, relative to the same game without misbehaviour. */
    private List<Measured> misbehaviourEffect(Claims claims, GameResult result, GameResult honest) {
        if (claims.honest()) {
            return List.of();
        }
        return misled(claims, result).against(misled(claims, honest), played(result));
    }

    private MisbehaviourCosts misled(Claims claims, GameResult result) {
        int[] all = IntStream.range(0, result.wirings().length).toArray();
        MisbehaviourCosts costs = new MisbehaviourCosts();
        priced(result).forEach(sample -> costs.add(sample.costs(), all, claims));
        return costs;
    }

    /** Returns the number of epochs that the results cover. Only a game that has converged is known beyond its end. */
    private int coveredEpochs(GameResult result) {
        return result.converged() ? scenario.game().epochs() : result.samples().size();
    }

    private List<EpochSample> priced(GameResult result) {
        return after(coveredEpochs(result) - scenario.game().measureEpochs(), result);
    }

    /**
     * Returns the samples of all epochs after the first {@code skipped}. If the game converged early, its last sample
     * is repeated.
     */
    private List<EpochSample> after(int skipped, GameResult result) {
        List<EpochSample> played = result.samples();
        return IntStream.range(skipped, coveredEpochs(result))
                .mapToObj(epoch -> played.get(Math.min(epoch, played.size() - 1)))
                .toList();
    }

    private SimulationResult played(GameResult result) {
        List<EpochSample> samples = result.samples();
        List<EpochSample> counted = after(scenario.game().warmupEpochs(), result);
        RunSamples run = new RunSamples(
                samples, priced(result), counted, 1, Double.NaN, result.converged(), result.cycleEpochs());
        return new SimulationResult(
                simulation,
                ResultColumn.of(run, ResultColumn.ALL),
                samples,
                result.wirings(),
                result.overlay(),
                result.traceHash());
    }
}
