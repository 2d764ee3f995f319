package egoist.sim.application;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.ShortestPaths;
import egoist.sim.measure.Measured;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Measures how long the state updates of a multi-player game would take along the shortest paths of an overlay (EGOIST,
 * CoNEXT 2008, section 5.1). Each pair of peers counts with the weight that the scenario's setting {@code preferences}
 * gives it. Updates are small, so queueing is ignored.
 */
public final class UpdateLatency implements Application {
    private static final double[] LEVELS = {0.25, 0.5, 0.75, 0.9, 0.95};
    private static final long PLAYABLE_MICROS = 200_000;

    private record Update(long delayMicros, double weight) {}

    @Override
    public List<Measured> measure(ApplicationContext context) {
        Overlay links = context.inDelay();
        PrimitiveDijkstra dijkstra = new PrimitiveDijkstra();
        long[] delays = new long[links.peers()];
        List<Update> updates = new ArrayList<>();
        double all = 0;
        double playable = 0;
        int[][] weights = context.weights();
        for (Pairs.Source source : Pairs.among(context.present())) {
            dijkstra.from(
                    context.carrying(links, source.from()),
                    PathAlgebra.ADDITIVE,
                    source.from(),
                    ShortestPaths.NOBODY,
                    delays);
            int[] row = weights == null ? null : weights[source.from()];
            for (int target : source.to()) {
                Update update = new Update(delays[target], row == null ? 1 : row[target]);
                updates.add(update);
                all += update.weight;
                playable += update.delayMicros <= PLAYABLE_MICROS ? update.weight : 0;
            }
        }
        if (all == 0) {
            return List.of();
        }
        updates.sort(Comparator.comparingLong(Update::delayMicros));
        List<Measured> measured = new ArrayList<>();
        for (double level : LEVELS) {
            String name = String.format(Locale.ROOT, "update-latency-p%d-ms", Math.round(100 * level));
            measured.add(new Measured(name, quantileMillis(updates, level * all)));
        }
        measured.add(new Measured("updates-within-200-ms", playable / all));
        return measured;
    }

    private static double quantileMillis(List<Update> updates, double weight) {
        double sum = 0;
        for (Update update : updates) {
            sum += update.weight;
            if (sum >= weight) {
                return update.delayMicros == PathAlgebra.ADDITIVE.unreachable()
                        ? Double.NaN
                        : update.delayMicros / 1000.0;
            }
        }
        return Double.NaN;
    }
}
