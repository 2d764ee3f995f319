package egoist.sim.report.csv;

import egoist.protocol.overlay.Wiring;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.game.EpochSample;
import egoist.sim.game.Rewiring;
import egoist.sim.report.NumberText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Builds the rows of the result file {@code rewirings.csv}, which logs each change of a peer's links. Replaying the
 * rows gives the overlay at any time. Changes are logged only for the first random seed, and not for a large overlay in
 * which every peer links to all others.
 *
 * <ul>
 *   <li>{@code time_s} is the end of the epoch, the period in which every peer chooses its links once.
 *   <li>{@code cause} is {@code start} for the initial links, {@code choice} for the peer's own decision, and
 *       {@code limit} if a neighbour closed a link because it had too many. The cause is {@code ring} if a
 *       <em>connectivity link</em> changed, which is a link that serves only to keep the overlay connected. The cause
 *       is {@code observed} if the change was found by comparing two snapshots of the overlay.
 *   <li>Links are written like {@code 3:12.5 17*:40}. Each has the neighbour's id, a star for a connectivity link, and
 *       the link's cost if known. For two-way links, {@code links_back} has the costs of the reverse directions.
 *   <li>{@code cost_before} and {@code cost_after} are the mean cost of the peer's paths to all others, with its old
 *       and with its new links. The other peers' links are the same in both values. A missing path enters the mean with
 *       a penalty cost, and is counted in {@code unreachable_before} or {@code unreachable_after}. For the cause
 *       {@code observed}, the two costs come from the two snapshots instead; see {@code RewiringLog.compare}.
 *       The four columns are empty in epochs that were logged without costs.
 * </ul>
 *
 * <p>The file has at most {@value #MAX_ROWS} rows. A simulation that would exceed this limit is omitted entirely.
 */
final class RewiringFile {
    static final int MAX_ROWS = 200_000;

    private RewiringFile() {}

    static List<List<String>> rows(SimulationResult result) {
        List<List<String>> rows = new ArrayList<>();
        int epoch = 0;
        for (EpochSample sample : result.samples()) {
            epoch++;
            if (rows.size() + sample.rewirings().size() > MAX_ROWS) {
                return List.of();
            }
            for (Rewiring rewiring : sample.rewirings()) {
                rows.add(row(epoch, sample.timeMicros(), rewiring));
            }
        }
        return rows;
    }

    private static List<String> row(int epoch, long timeMicros, Rewiring rewiring) {
        boolean start = rewiring.cause() == Rewiring.Cause.START;
        return List.of(
                start ? "0" : Integer.toString(epoch),
                start ? "0" : NumberText.text(timeMicros / 1e6),
                Integer.toString(rewiring.peer()),
                rewiring.cause().name().toLowerCase(Locale.ROOT),
                links(rewiring.before(), rewiring.linkCostsBefore()),
                links(rewiring.after(), rewiring.linkCostsAfter()),
                NumberText.text(rewiring.costBefore() / 1000),
                NumberText.text(rewiring.costAfter() / 1000),
                count(rewiring.unreachableBefore()),
                count(rewiring.unreachableAfter()),
                rewiring.backCosts().length == 0 ? "" : links(rewiring.after(), rewiring.backCosts()));
    }

    private static String count(int targets) {
        return targets == Rewiring.UNMEASURED ? "" : Integer.toString(targets);
    }

    private static String links(Wiring wiring, int[] costs) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < wiring.size(); i++) {
            text.append(i == 0 ? "" : " ").append(wiring.neighbour(i)).append(wiring.donated(i) ? "*" : "");
            if (costs[i] >= 0) {
                text.append(':').append(NumberText.thousandths(costs[i]));
            }
        }
        return text.toString();
    }
}
