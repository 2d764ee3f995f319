package egoist.sim.game;

import egoist.protocol.overlay.Overlay;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.measure.PathSample;
import egoist.sim.measure.SampledCosts;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the path costs of a {@linkplain GameConfig#large large} overlay after each round (<em>epoch</em>) of mode
 * {@code game}, in which peers choose their links in turn. To save time, it computes only the paths that start at a
 * sample of the peers.
 *
 * <p>The last rounds determine the simulation's result, so they use a large sample, whose size is the setting
 * {@code game.sources}. Earlier rounds appear only in the time series of the cost per round, so they use a small sample,
 * or are not measured at all ({@link MeasuringPlan}).
 *
 * <p>The change from a small sample to the large one would cause a jump in that series. This class therefore measures
 * one round with both samples, and scales the earlier estimates by the ratio of the two results.
 */
final class SampledEpochs {
    private static final SampledCosts.Paths IGNORE = (source, costs) -> {};

    /** What an epoch's measurement is for. */
    enum Role {
        /** The epoch appears only in the time series. */
        EARLY,
        /** The epoch counts towards the game's cost, as do all later ones. */
        REPORTED,
        /** The epoch is reported and ends the game. */
        LAST
    }

    private final GameReporter reporter;
    private final CostTable network;
    private final SampledCosts measure;
    private final int[] all;
    private final MeasuringPlan plan;
    private final int[] extra;
    /** The peers' costs of all earlier epochs, which keep none. */
    private final double[] unknown;

    /** The sources of the early epochs so far, by their number. */
    private final Map<Integer, int[]> samples = new TreeMap<>();

    private @Nullable PathSample paths;
    private boolean scaled;

    /** @param extra further peers whose own costs are wanted in the reported epochs; they do not enter the means */
    SampledEpochs(
            CostTable network,
            int sources,
            MeasuringPlan plan,
            int[] extra,
            SampledCosts measure,
            GameReporter reporter) {
        this.reporter = reporter;
        this.network = network;
        this.measure = measure;
        this.all = network.sources(sources).ids();
        this.plan = plan;
        this.extra = extra;
        this.unknown = new double[network.peers()];
        Arrays.fill(unknown, Double.NaN);
    }

    /** Returns the sampled paths of the last reported epoch, or null if there was none. */
    @Nullable
    PathSample paths() {
        return paths;
    }

    /** Returns whether an epoch, counted from 0, is left without a measurement. */
    boolean skips(int epoch, Role role) {
        return role == Role.EARLY && plan.sources(epoch) == 0;
    }

    /**
     * Measures an epoch that is not {@linkplain #skips skipped}; returns null if the game was stopped.
     *
     * @param earlier the samples of the earlier epochs, which this method rescales in the first reported epoch
     * @param same whether the overlay is the same as in the previous epoch
     */
    @Nullable
    OverlayCosts measure(
            Overlay overlay,
            Supplier<SampledCosts.Paths> searches,
            long nowMicros,
            Role role,
            List<EpochSample> earlier,
            boolean same) {
        boolean reported = role != Role.EARLY;
        int epoch = earlier.size();
        if (same && (reported ? scaled : plan.sources(epoch) == plan.sources(epoch - 1))) {
            return earlier.get(epoch - 1).costs();
        }
        if (!reported) {
            OverlayCosts rough = rough(overlay, searches, plan.sources(epoch));
            return rough == null ? null : withMembers(rough, unknown);
        }
        PathSample sample = new PathSample(network, nowMicros, all.length);
        OverlayCosts costs = measure.of(overlay, searches, all, (source, lengths) -> {
            sample.from(source, lengths);
            if (role == Role.LAST) {
                reporter.measured(earlier.size(), sample.sources(), all.length);
            }
        });
        OverlayCosts further = measure.of(overlay, searches, extra, IGNORE);
        if (costs == null || further == null) {
            return null;
        }
        for (int peer : extra) {
            costs.perMember()[peer] = further.perMember()[peer];
        }
        double shortfall = network.shortfall(all, nowMicros);
        if (shortfall != 0) {
            costs = scaled(costs, costs.perMember(), ratio(costs.pathMean() + shortfall, costs.pathMean()), 1);
        }
        if (!scaled && !rescale(earlier, costs, count -> rough(overlay, searches, count))) {
            return null;
        }
        scaled = true;
        paths = sample;
        return costs;
    }

    private @Nullable OverlayCosts rough(Overlay overlay, Supplier<SampledCosts.Paths> searches, int count) {
        int[] sources =
                samples.computeIfAbsent(count, size -> network.sources(size).ids());
        return measure.of(overlay, searches, sources, IGNORE);
    }

    /**
     * Scales the earlier estimates to match a precise one; returns false if the game was stopped.
     *
     * @param rough measures the present overlay from a number of sources
     */
    private boolean rescale(
            List<EpochSample> earlier, OverlayCosts precise, IntFunction<@Nullable OverlayCosts> rough) {
        for (int count : samples.keySet()) {
            OverlayCosts now = rough.apply(count);
            if (now == null) {
                return false;
            }
            for (int epoch = 0; epoch < earlier.size(); epoch++) {
                if (plan.sources(epoch) == count) {
                    EpochSample sample = earlier.get(epoch);
                    earlier.set(epoch, sample.withCosts(scaled(sample.costs(), precise, now)));
                }
            }
        }
        return true;
    }

    private static double ratio(double precise, double rough) {
        return Double.isFinite(precise / rough) ? precise / rough : 1;
    }

    /** Returns an estimate with other costs of the single peers. */
    static OverlayCosts withMembers(OverlayCosts costs, double[] perMember) {
        return scaled(costs, perMember, 1, 1);
    }

    /** Scales an estimate by the ratio between a precise and a rough measurement of another overlay. */
    static OverlayCosts scaled(OverlayCosts costs, OverlayCosts precise, OverlayCosts rough) {
        return scaled(
                costs,
                costs.perMember(),
                ratio(precise.pathMean(), rough.pathMean()),
                ratio(precise.efficiencyMean(), rough.efficiencyMean()));
    }

    private static OverlayCosts scaled(OverlayCosts costs, double[] perMember, double cost, double efficiency) {
        return new OverlayCosts(
                (costs.mean() - costs.penaltyMean()) * cost + costs.penaltyMean(),
                perMember,
                costs.efficiencyMean() * efficiency,
                costs.unreachablePairs(),
                costs.pathMean() * cost,
                costs.penaltyMean(),
                costs.penalty(),
                costs.directedLinks());
    }
}
