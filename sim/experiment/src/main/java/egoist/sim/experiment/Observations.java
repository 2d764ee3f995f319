package egoist.sim.experiment;

import egoist.protocol.message.Message;
import egoist.protocol.metric.Metric;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.engine.ObservedPeers;
import egoist.sim.engine.Simulator;
import egoist.sim.engine.SimulatorOptions;
import egoist.sim.game.EpochSample;
import egoist.sim.game.KeptPaths;
import egoist.sim.game.Rewiring;
import egoist.sim.game.RewiringLog;
import egoist.sim.group.Claims;
import egoist.sim.harness.Traffic;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.MissingPaths;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.measure.OverlayShape;
import egoist.sim.measure.RoutedPaths;
import egoist.sim.measure.SampledCosts;
import egoist.sim.measure.SilentPeers;
import egoist.sim.policy.StartLinks;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures the overlay while a simulation runs in mode {@code protocol} or {@code live}. It takes two kinds of
 * measurement. A <em>sample</em> computes the true costs of the paths over the current links. A <em>check</em> only
 * finds the pairs of peers that have no path ({@link PathChecker}), and runs far more often, so that it catches short
 * outages.
 *
 * <p>This class also counts the changes of links and the traffic, starting at the end of the warm-up.
 */
final class Observations {
    private static final Message.Kind[] KINDS = Message.Kind.values();
    /**
     * The minimum number of peers for computing a sample's best paths on a background thread. With fewer peers, that
     * computation takes only milliseconds.
     */
    private static final int MIN_BACKGROUND_PEERS = 128;

    private final Metric metric;
    private final int @Nullable [] @Nullable [] weights;
    private final long penalty;
    private final int mostRelays;
    private final long warmupMicros;
    private final boolean partialViews;
    private final @Nullable RewiringLog log;

    /** When each real node has last joined. A simulator reports no joins, and knows their times itself. */
    private final Map<Integer, Long> liveJoins = new HashMap<>();

    private @Nullable Claims claims;
    private SilentPeers silent = SilentPeers.none();
    private ObservationState seen;
    private BooleanSupplier keepsRandomStart = () -> false;
    private Consumer<OverlayCosts> costSink = costs -> {};

    /** Null if the paths of all peers are measured. */
    private @Nullable SampledPaths sampled;

    /** The paths of the latest sample, for the log of rewirings; null if they are not kept, or after a checkpoint. */
    private @Nullable KeptPaths lastPaths;

    /** Null if the links never change. */
    private @Nullable PathChecker checker;
    /** Whether paths are computed in the background while the simulation continues. */
    private boolean inBackground;
    /**
     * The measurement of the overlay that a background thread is still computing, and that is therefore not yet in
     * {@link #seen}.
     */
    private @Nullable BackgroundValue<EpochSample> pending;

    /**
     * Creates an observer without samples.
     *
     * @param weights for each peer its row of preference weights, or null for uniform preferences
     * @param penalty M, the cost of an unreachable target
     * @param log records each rewiring; null if they are not needed
     * @param mostRelays the maximum number of intermediate peers on a path
     */
    Observations(
            Scenario scenario,
            Simulation simulation,
            int @Nullable [] @Nullable [] weights,
            long penalty,
            @Nullable RewiringLog log,
            int mostRelays) {
        this.mostRelays = mostRelays;
        this.metric = scenario.metric(simulation.metric()).made();
        this.weights = weights;
        this.penalty = penalty;
        this.warmupMicros = scenario.timing().warmupMicros();
        this.partialViews = scenario.partialViews();
        this.log = log;
        this.seen = new ObservationState(
                simulation.peers(),
                new EpochRewirings(
                        simulation.peers(),
                        scenario.timing(),
                        scenario.protocol().micros("epoch")));
    }

    /** Creates the observer that a scenario asks for, which also checks the paths between the samples. */
    static Observations of(
            Scenario scenario, Simulation simulation, NetworkCache.Shared shared, boolean keepsRewirings) {
        Metric metric = scenario.metric(simulation.metric()).made();
        WiringPolicy policy = scenario.policies().get(simulation.policy()).made();
        int[][] weights = NetworkCache.weights(scenario, simulation.peers());
        long penalty = Experiment.penalty(scenario, shared, metric);
        boolean sampled = scenario.sampled(simulation.peers());
        Observations observations = new Observations(
                scenario,
                simulation,
                weights,
                penalty,
                keepsRewirings && !sampled ? new RewiringLog(metric.algebra(), weights, penalty, policy) : null,
                policy.mostRelays());
        observations.checkWith(new PathChecker(scenario, simulation, shared, weights, penalty));
        return sampled
                ? observations.fromSources(
                        SimulationSettings.costs(scenario, metric, shared),
                        scenario.game().sources())
                : observations;
    }

    /** Returns the observations so far, after waiting for a pending sample. */
    ObservationState seen() {
        if (pending != null) {
            seen.samples.add(pending.take());
            pending = null;
        }
        return seen;
    }

    /** Resumes with the observations from a checkpoint. */
    void resume(ObservationState before) {
        seen = before;
    }

    /** Computes the paths of each sample on a background thread. It works on copies, so the results are the same. */
    void computeInBackground() {
        inBackground = true;
    }

    /**
     * Makes the observer also measure the routing efficiency that peers achieve when each routes by its own, possibly
     * outdated, knowledge of the overlay.
     */
    Observations withViews() {
        seen.views = new RoutingViews();
        return this;
    }

    /** Makes the log of rewirings begin with the links of a file, unless they are null. */
    void startFrom(@Nullable StartLinks start, SimulatorOptions options) {
        if (start != null && log != null) {
            options.start().forEach((peer, links) -> seen.wirings[peer] = links);
            options.start().keySet().forEach(seen.online::set);
            seen.overlay = start.overlay(options.start());
        }
    }

    /** Makes the observer note when the policies have left their random start. */
    void watchStart(BooleanSupplier kept) {
        keepsRandomStart = kept;
    }

    /** Passes the costs of each sample to a consumer, possibly on a background thread. */
    void reportCosts(Consumer<OverlayCosts> sink) {
        costSink = sink;
    }

    /** Makes the observer measure paths from only {@code count} sources. */
    Observations fromSources(CostTable direct, int count) {
        sampled = new SampledPaths(direct, count, weights, penalty, mostRelays);
        return this;
    }

    /** Makes the observer check for missing paths between its samples. */
    void checkWith(PathChecker own) {
        checker = own;
    }

    /** Adds the measures of the final overlay's shape to a result. */
    SimulationResult withShape(SimulationResult run, int[] present, CostTable direct, long atMicros) {
        return sampled != null
                ? sampled.addTo(run, present, atMicros, silent)
                : run.with(FinalMeasures.measured(
                        OverlayShape.of(run.overlay(), present, direct, atMicros, mostRelays, silent)));
    }

    /**
     * Measures costs over the routes that peers really choose, separately for misbehaving and honest peers.
     *
     * @param misbehaving identifies the misbehaving peers, also in the honest baseline run
     * @param active false in the baseline run, where these peers behave
     */
    Observations among(Claims misbehaving, boolean active) {
        claims = misbehaving;
        silent = active ? new SilentPeers(misbehaving.silent(), partialViews) : silent;
        return this;
    }

    /**
     * Returns the measurements of how well peers route with their own, possibly stale, views of the overlay; null if
     * these were not requested.
     */
    @Nullable
    RoutingViews views() {
        return seen.views;
    }

    /** Returns whether samples and checks read {@link ObservedPeers#view}. */
    boolean readsViews() {
        return seen.views != null || routesByViews();
    }

    /** Returns whether lies can mislead routes. Peers with partial views have no routes, so lies change only their links. */
    boolean routesByViews() {
        return claims != null && !partialViews;
    }

    /** Returns whether traffic takes the best path over all links. */
    private boolean takesBestPaths() {
        return !routesByViews() && silent.peers().isEmpty();
    }

    /** Counts an event of the overlay. */
    void happened(OverlayEvent event) {
        seen.rewirings.add(event);
        if (event.kind() == OverlayEvent.Kind.JOIN) {
            liveJoins.put(event.peer(), event.timeMicros());
        }
    }

    /** Returns the first time after the given one at which {@link #check} is due. */
    long nextCheckMicros(long micros) {
        return checker == null ? Long.MAX_VALUE : checker.times().after(micros);
    }

    /** Ends the warm-up, or makes the check that is due at {@code nowMicros}. */
    void check(long nowMicros, ObservedPeers running) {
        if (nowMicros <= warmupMicros) {
            noteWarmup(running);
        }
        PathChecker own = Objects.requireNonNull(checker);
        boolean measured = own.times().isMeasured(nowMicros);
        boolean inSeries = nowMicros >= own.times().baselineMicros();
        if (!measured && !inSeries) {
            return;
        }
        boolean anyPath = takesBestPaths() && mostRelays == WiringPolicy.ANY_RELAYS;
        int[] present = own.read(running, anyPath);
        if (inSeries) {
            BitSet counted = own.established(nowMicros, uptimes(nowMicros, running));
            double share = own.share(counted, () -> paths(running, own.overlay(running)), anyPath, routesByViews());
            seen.outages.add(nowMicros, share, counted.cardinality());
            own.idleFaults(nowMicros).forEach(seen.outages.idleFaults::set);
        }
        if (measured) {
            addToMeans(own, running, present);
        }
    }

    private IntToLongFunction uptimes(long nowMicros, ObservedPeers running) {
        if (running instanceof Simulator simulator) {
            return simulator::uptimeMicros;
        }
        // A check may see a node before its join is reported.
        liveJoins.keySet().removeIf(peer -> !running.present(peer));
        return peer -> nowMicros - liveJoins.computeIfAbsent(peer, joined -> nowMicros);
    }

    private void addToMeans(PathChecker own, ObservedPeers running, int[] present) {
        seen.presentSum += present.length;
        if (present.length < 2) {
            return;
        }
        long check = seen.checks++;
        MissingPaths missing = seen.missing == null ? new MissingPaths(own.groups()) : seen.missing;
        seen.missing = missing;
        boolean counted = own.addAll(missing);
        if (!counted || claims != null) {
            Overlay now = own.overlay(running);
            MissingPaths sums = counted ? new MissingPaths(own.groups()) : missing;
            OverlayCosts costs = own.addSome(sums, check, now, paths(running, now));
            if (claims != null) {
                seen.misled.add(costs, present, claims);
            }
        }
        if (seen.views != null) {
            seen.views.check(running, own, present, metric.algebra(), check, now -> paths(running, now));
        }
    }

    private void noteWarmup(ObservedPeers running) {
        seen.warmup = running.traffic().copy();
        seen.warmupMessages = running.messages();
    }

    /** Takes the sample that is due at {@code nowMicros}. */
    void sample(long nowMicros, ObservedPeers running) {
        int[] present = running.presentIds();
        Overlay now = running.overlay();
        // seen() waits until the previous sample has been computed in the background, because that computation may
        // still be using the log of rewirings.
        List<EpochSample> samples = seen().samples;
        KeptPaths paths = log != null && mostRelays == WiringPolicy.ANY_RELAYS
                ? new KeptPaths(metric.algebra(), now.peers())
                : null;
        Supplier<OverlayCosts> costs = costs(running, now, present, paths == null ? (source, found) -> {} : paths::put);
        Supplier<List<Rewiring>> rewirings = rewirings(running, now, present, paths);
        int rewired = running.rewiredPeers();
        int changed = Math.toIntExact(running.linksChanged());
        Supplier<EpochSample> sample = () -> {
            OverlayCosts measured = costs.get();
            costSink.accept(measured);
            return new EpochSample(nowMicros, measured, rewired, changed, rewirings.get());
        };
        if (inBackground && present.length >= MIN_BACKGROUND_PEERS) {
            pending = new BackgroundValue<>("sample", sample);
        } else {
            samples.add(sample.get());
        }
        if (nowMicros > warmupMicros && seen.views != null) {
            seen.views.sample(running, now, present, metric.algebra());
        }
        if (nowMicros <= warmupMicros) {
            noteWarmup(running);
        } else {
            seen.donatedLinks += RingLinks.count(running.peers(), running::wiring, true);
            seen.openedLinks += RingLinks.count(running.peers(), running::wiring, false);
        }
        seen.leftRandomStart |= !keepsRandomStart.getAsBoolean();
    }

    /**
     * Returns a supplier of the sample's costs. They are computed at once if they depend on the peers' current views.
     *
     * @param reader receives the best paths of each peer, if they are searched
     */
    private Supplier<OverlayCosts> costs(ObservedPeers running, Overlay now, int[] present, SampledCosts.Paths reader) {
        SampledPaths sources = sampled;
        if (sources != null) {
            return () -> sources.costs(now, present, silent);
        }
        if (takesBestPaths()) {
            return () -> OverlayCosts.of(now, metric.algebra(), present, weights, penalty, mostRelays, reader);
        }
        if (!routesByViews()) {
            SampledCosts all = new SampledCosts(present, metric.algebra(), weights, penalty, () -> 1, () -> false);
            return () -> Objects.requireNonNull(all.of(now, () -> paths(running, now), present, (source, found) -> {}));
        }
        OverlayCosts costs =
                OverlayCosts.routed(running::view, now, metric.algebra(), present, silent.peers(), weights, penalty);
        return () -> costs;
    }

    /** Returns a search for the paths that a sample measures in the simulation's current overlay. */
    SampledCosts.Paths paths(ObservedPeers running, Overlay now) {
        if (!routesByViews()) {
            return silent.paths(now, metric.algebra(), mostRelays);
        }
        RoutedPaths search = new RoutedPaths();
        return (source, costs) ->
                search.from(running.view(source), now, metric.algebra(), source, silent.peers(), costs);
    }

    private Supplier<List<Rewiring>> rewirings(
            ObservedPeers running, Overlay now, int[] present, @Nullable KeptPaths paths) {
        RewiringLog kept = log;
        if (kept == null) {
            return List::of;
        }
        RewiringLog.Sample before = new RewiringLog.Sample(seen.wirings, seen.overlay, seen.online, lastPaths);
        lastPaths = paths;
        seen.wirings =
                IntStream.range(0, running.peers()).mapToObj(running::wiring).toArray(Wiring[]::new);
        seen.overlay = now.withStride();
        seen.online = IntStream.of(present).collect(BitSet::new, BitSet::set, BitSet::or);
        RewiringLog.Sample after = new RewiringLog.Sample(seen.wirings, now, seen.online, paths);
        boolean first = seen.samples.isEmpty();
        return () -> {
            if (first) {
                kept.start(before);
            }
            kept.compare(before, after);
            return kept.drain();
        };
    }

    List<EpochSample> all() {
        return seen().samples;
    }

    List<EpochSample> afterWarmup() {
        return all().stream()
                .filter(sample -> sample.timeMicros() > warmupMicros)
                .toList();
    }

    /** Returns the traffic sent since the warm-up. */
    Traffic measured(ObservedPeers running) {
        return running.traffic().since(seen.warmup);
    }

    /** Returns the number of messages delivered since the warm-up. */
    long delivered(ObservedPeers running) {
        return running.messages() - seen.warmupMessages;
    }

    /** Returns the traffic since the warm-up for each message type that was sent. */
    List<KindTraffic> byKind(ObservedPeers running, double peerSeconds) {
        Traffic measured = measured(running);
        List<KindTraffic> shares = new ArrayList<>();
        for (Message.Kind kind : KINDS) {
            long messages = measured.originatedMessages(kind) + measured.forwardedMessages(kind);
            if (messages > 0) {
                shares.add(new KindTraffic(
                        kind.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                        measured.originatedBits(kind) / peerSeconds,
                        measured.forwardedBits(kind) / peerSeconds,
                        messages,
                        measured.lostMessages(kind),
                        measured.repeatedMessages(kind)));
            }
        }
        return shares;
    }
}
