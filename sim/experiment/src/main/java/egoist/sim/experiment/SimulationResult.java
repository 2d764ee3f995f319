package egoist.sim.experiment;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.changes.LinkChange;
import egoist.sim.game.EpochSample;
import egoist.sim.measure.Measured;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.result.GroupResult;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The result of one simulation. It holds summary values such as the mean path cost, a time series, the final links and
 * the traffic.
 *
 * <p>The summary values use the unit in which the link metric is displayed, such as milliseconds for delay and Mbit/s
 * for bandwidth.
 *
 * @param figures the standard summary values; NaN if one does not apply
 * @param samples one per epoch
 * @param wirings the final links of each peer
 * @param overlay the final links with their true costs, in thousandths of the display unit
 * @param traceHash a fingerprint of the whole run
 * @param traffic the protocol traffic by message type; empty in mode {@code game}
 * @param measures additional measurements
 * @param mostRelays the maximum number of intermediate peers on the policy's routes
 * @param pathQuantiles the quantiles of the final path costs, if the run has already computed them; otherwise null
 * @param groups the result of each group of peers; empty if the scenario has no groups
 * @param changes the links that the policy has added to the scenario's start or removed from it; empty without a start
 */
@Value.Builder
public record SimulationResult(
        Simulation simulation,
        Map<ResultColumn, Double> figures,
        List<EpochSample> samples,
        Wiring[] wirings,
        Overlay overlay,
        long traceHash,
        List<KindTraffic> traffic,
        List<Measured> measures,
        int mostRelays,
        long @Nullable [] pathQuantiles,
        List<GroupResult> groups,
        List<LinkChange> changes) {

    /** Creates a result without groups or quantiles of the path costs. */
    public SimulationResult(
            Simulation simulation,
            Map<ResultColumn, Double> figures,
            List<EpochSample> samples,
            Wiring[] wirings,
            Overlay overlay,
            long traceHash,
            List<KindTraffic> traffic,
            List<Measured> measures,
            int mostRelays) {
        this(
                simulation,
                figures,
                samples,
                wirings,
                overlay,
                traceHash,
                traffic,
                measures,
                mostRelays,
                null,
                List.of(),
                List.of());
    }

    /** Creates the result of a run that simulates no messages and therefore has no measured traffic. */
    public SimulationResult(
            Simulation simulation,
            Map<ResultColumn, Double> figures,
            List<EpochSample> samples,
            Wiring[] wirings,
            Overlay overlay,
            long traceHash) {
        this(simulation, figures, samples, wirings, overlay, traceHash, List.of(), List.of(), WiringPolicy.ANY_RELAYS);
    }

    /**
     * Creates a result that has only its summary numbers, without samples, links or traffic. It is used for a run that
     * is read back from stored results.
     */
    public SimulationResult(
            Simulation simulation, Map<ResultColumn, Double> figures, long traceHash, List<Measured> measures) {
        this(
                simulation,
                figures,
                List.of(),
                new Wiring[0],
                new Overlay(0, 1),
                traceHash,
                List.of(),
                measures,
                WiringPolicy.ANY_RELAYS);
    }

    /** Returns the value of one of the standard summary values, or NaN if it does not apply. */
    public double value(ResultColumn column) {
        return figures.getOrDefault(column, Double.NaN);
    }

    /** Returns a copy with the given maximum number of intermediate peers on a route. */
    SimulationResult routed(int relays) {
        return new SimulationResultBuilder().from(this).mostRelays(relays).build();
    }

    SimulationResult withPathQuantiles(long @Nullable [] quantiles) {
        // The builder does not accept null for an array.
        return new SimulationResult(
                simulation,
                figures,
                samples,
                wirings,
                overlay,
                traceHash,
                traffic,
                measures,
                mostRelays,
                quantiles,
                groups,
                changes);
    }

    SimulationResult withChanges(List<LinkChange> links) {
        return new SimulationResultBuilder().from(this).changes(links).build();
    }

    SimulationResult withGroups(List<GroupResult> results) {
        return new SimulationResultBuilder().from(this).groups(results).build();
    }

    /** Returns a copy with additional measures. */
    public SimulationResult with(List<Measured> more) {
        List<Measured> all = new ArrayList<>(measures);
        all.addAll(more);
        return new SimulationResultBuilder()
                .from(this)
                .measures(List.copyOf(all))
                .build();
    }

    /**
     * Returns a copy of this result for another simulation that is known to have the same outcome and need not be
     * executed.
     */
    SimulationResult as(Simulation twin) {
        return new SimulationResultBuilder().from(this).simulation(twin).build();
    }

    /**
     * Returns a copy without the samples, wirings, overlay, traffic and outages. These details are available in the result
     * files.
     */
    public SimulationResult withoutDetail() {
        List<Measured> summary = measures.stream()
                .filter(each -> !each.name().equals(RecoveryMeasures.SERIES))
                .toList();
        return new SimulationResult(simulation, figures, traceHash, summary);
    }
}
