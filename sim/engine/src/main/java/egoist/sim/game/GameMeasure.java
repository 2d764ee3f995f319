package egoist.sim.game;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.group.Claims;
import egoist.sim.history.RewiringCounter;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.measure.PathSample;
import egoist.sim.measure.SampledCosts;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures the path costs of the overlay in the simulator's mode {@code game} ({@link WiringGame}). In that mode, peers
 * choose their links in turn, and the costs are measured after each round of turns (an <em>epoch</em>).
 *
 * <p>In a {@linkplain GameConfig#large large} overlay, {@link SampledEpochs} computes the paths from only a sample of
 * the peers. In a small overlay, this class computes the paths from all peers. To save time, a small overlay can also
 * use a sample for the rounds that do not count towards the final result ({@link EstimatedEpochs}).
 */
final class GameMeasure {
    private final GameConfig config;
    private final CostTable network;
    private final int @Nullable [] @Nullable [] weights;
    private final long penalty;
    private final int mostRelays;
    private final int[] members;
    private @Nullable SampledEpochs sampled;
    private @Nullable EstimatedEpochs estimated;

    GameMeasure(
            GameConfig config, CostTable network, int @Nullable [] @Nullable [] weights, long penalty, int mostRelays) {
        this.config = config;
        this.network = network;
        this.weights = weights;
        this.penalty = penalty;
        this.mostRelays = mostRelays;
        this.members = IntStream.range(0, network.peers()).toArray();
    }

    /**
     * Must be called before the first epoch.
     *
     * @param extra the peers whose own costs a large game measures in addition to its sample
     * @param maySettle whether the game may end once its cost has levelled off
     */
    void start(int[] extra, boolean maySettle, IntSupplier threads, BooleanSupplier stopped, GameReporter reporter) {
        if (config.large(members.length)) {
            SampledCosts costs = new SampledCosts(members, network.algebra(), weights, penalty, threads, stopped);
            sampled = new SampledEpochs(
                    network, config.sources(), MeasuringPlan.of(config, maySettle), extra, costs, reporter);
        }
    }

    /** Makes a small game estimate the epochs whose cost is not reported. Must be called before the first epoch. */
    void estimateEarlyEpochs(Claims claims, BooleanSupplier stopped) {
        // A search among so few peers takes less time than handing it to another thread.
        SampledCosts costs = new SampledCosts(members, network.algebra(), weights, penalty, () -> 1, stopped);
        boolean reversible = claims.honest() && weights == null && mostRelays == WiringPolicy.ANY_RELAYS;
        estimated = new EstimatedEpochs(config, network, costs, reversible);
    }

    /** Returns the sampled paths at the end of a large game; null for a small game. */
    @Nullable
    PathSample paths() {
        return sampled == null ? null : sampled.paths();
    }

    /**
     * Returns the sample of the epoch that has just ended, or null if the game was stopped.
     *
     * @param before the wirings at the start of the epoch
     * @param changes the changes during the epoch
     * @param earlier the samples of all earlier epochs; see {@link SampledEpochs#measure}
     * @param endsEarly whether the game ends early with this epoch
     */
    @Nullable
    EpochSample epoch(
            GameLinks links,
            Claims claims,
            Wiring[] before,
            RewiringCounter changes,
            List<EpochSample> earlier,
            boolean endsEarly,
            List<Rewiring> log) {

        long nowMicros = earlier.size() * config.epochMicros();
        boolean same = Arrays.equals(before, links.wirings()) && !network.changes() && !earlier.isEmpty();
        OverlayCosts costs;
        if (estimated != null) {
            Supplier<OverlayCosts> exact = () -> exact(links, claims, nowMicros);
            costs = estimated.measure(
                    links.overlay(), searches(links, claims, nowMicros), exact, earlier, same, endsEarly);
        } else if (sampled == null) {
            costs = same ? earlier.get(earlier.size() - 1).costs() : exact(links, claims, nowMicros);
        } else {
            int left = endsEarly ? 1 : config.epochs() - earlier.size();
            SampledEpochs.Role role = left == 1
                    ? SampledEpochs.Role.LAST
                    : left <= config.measureEpochs() ? SampledEpochs.Role.REPORTED : SampledEpochs.Role.EARLY;
            costs = sampled.skips(earlier.size(), role)
                    ? OverlayCosts.UNMEASURED
                    : sampled.measure(
                            links.overlay(), searches(links, claims, nowMicros), nowMicros, role, earlier, same);
        }
        return costs == null
                ? null
                : new EpochSample(
                        nowMicros + config.epochMicros(),
                        costs,
                        changes.peers(),
                        Math.toIntExact(changes.links()),
                        log);
    }

    private OverlayCosts exact(GameLinks links, Claims claims, long nowMicros) {
        PathAlgebra algebra = network.algebra();
        return claims.honest()
                ? OverlayCosts.of(links.overlay(), algebra, members, weights, penalty, mostRelays)
                : OverlayCosts.routed(
                        links.believed(nowMicros),
                        links.overlay(),
                        algebra,
                        members,
                        claims.silent(),
                        weights,
                        penalty);
    }

    private Supplier<SampledCosts.Paths> searches(GameLinks links, Claims claims, long nowMicros) {
        Overlay truth = links.overlay();
        if (claims.honest()) {
            return () -> SampledCosts.shortest(truth, network.algebra(), mostRelays);
        }
        Overlay believed = links.believed(nowMicros);
        return () -> SampledCosts.routed(believed, truth, network.algebra(), claims.silent());
    }
}
