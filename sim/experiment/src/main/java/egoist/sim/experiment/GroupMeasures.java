package egoist.sim.experiment;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.RandomSample;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameters;
import egoist.sim.application.ApplicationContext;
import egoist.sim.application.propagation.GroupTimes;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.group.Group;
import egoist.sim.group.Membership;
import egoist.sim.measure.Measured;
import egoist.sim.measure.MissingPaths;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.measure.SampledCosts;
import egoist.sim.result.GroupColumns;
import egoist.sim.result.GroupResult;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes separate results for each group of peers, when a scenario divides its peers into groups. The results include
 * the path costs from and to the group, the mean numbers of incoming and outgoing links of its peers, and the time that
 * a broadcast takes. These results are measured on the final overlay.
 *
 * <p>A further result is the fraction of peer pairs that have no path. It is averaged over the simulated time. In the
 * mode {@code game}, in which peers simply choose their links in turn, it is measured on the final overlay instead.
 *
 * <p>Costs are defined as in {@link OverlayCosts}, so a group that contains all peers has the same
 * results as the whole overlay.
 */
final class GroupMeasures {
    /** The number of messages per group in a large overlay whose scenario does not ask for propagation times. */
    private static final int FEW_MESSAGES = 16;

    private final Scenario scenario;
    private final NetworkCache.Shared shared;
    private final Membership groups;
    private final ApplicationContext end;
    private final PathAlgebra algebra;
    private final long penalty;
    private final boolean large;
    private final Sums[] sums;
    private final MissingPaths overTime;

    /** The sums of one group. Each source's weights of all its targets add up to 1. */
    private static final class Sums {
        int peers;
        int sources;
        int sourcesWithTargets;
        double pathsFrom;
        double reachedFrom;
        double missedFrom;
        long unreachablePairs;
        double pathsTo;
        double reachedTo;
        double missedTo;
        int linksOut;
        int linksIn;
        int linksDonated;
    }

    /**
     * Measures the links and the paths. Messages are sent only by {@link #addTo}, because they advance a simulation.
     *
     * @param paths finds the paths that peers take, which are not the best ones if some peers lie
     * @param missing the missing paths over time; null if they were not checked
     */
    GroupMeasures(
            Scenario scenario,
            SimulationResult run,
            NetworkCache.Shared shared,
            ApplicationContext end,
            SampledCosts.Paths paths,
            @Nullable MissingPaths missing) {
        this.scenario = scenario;
        this.shared = shared;
        this.groups = shared.groups;
        this.end = end;
        this.algebra = scenario.metric(run.simulation().metric()).made().algebra();
        this.penalty = Experiment.penalty(
                scenario, shared, scenario.metric(run.simulation().metric()).made());
        this.large = scenario.sampled(end.peers());
        this.sums = IntStream.range(0, groups.groups().size())
                .mapToObj(group -> new Sums())
                .toArray(Sums[]::new);
        this.overTime = missing == null ? new MissingPaths(sums.length) : missing;
        countLinks(run.wirings());
        long[] costs = new long[end.peers()];
        for (int group = 0; group < sums.length; group++) {
            int[] sources = sources(group);
            sums[group].sources = sources.length;
            for (int source : sources) {
                paths.from(source, costs);
                addPaths(source, costs);
            }
        }
    }

    private void countLinks(Wiring[] wirings) {
        for (int peer : end.present()) {
            Sums own = sums[groups.of(peer)];
            own.peers++;
            for (int link = 0; link < wirings[peer].size(); link++) {
                int neighbour = wirings[peer].neighbour(link);
                if (Arrays.binarySearch(end.present(), neighbour) >= 0) {
                    own.linksOut++;
                    own.linksDonated += wirings[peer].donated(link) ? 1 : 0;
                    sums[groups.of(neighbour)].linksIn++;
                }
            }
        }
    }

    /** Returns the present peers of a group, or in a large overlay a sample that is the same for all policies. */
    private int[] sources(int group) {
        int[] own = Arrays.stream(end.present())
                .filter(peer -> groups.of(peer) == group)
                .toArray();
        int count = scenario.game().sources();
        if (!large || own.length <= count) {
            return own;
        }
        RandomSample.draw(own, 0, count, own.length, shared.seeds.random("group-sources", group));
        return Arrays.copyOf(own, count);
    }

    private void addPaths(int source, long[] costs) {
        int[][] rows = end.weights();
        int[] weights = rows == null ? null : rows[source];
        double[] paths = new double[sums.length];
        double[] reached = new double[sums.length];
        double[] missedTo = new double[sums.length];
        double missed = 0;
        double total = 0;
        Sums from = sums[groups.of(source)];
        for (int target : end.present()) {
            if (target == source) {
                continue;
            }
            double weight = weights == null ? 1 : weights[target];
            total += weight;
            if (costs[target] == algebra.unreachable()) {
                from.unreachablePairs++;
                missedTo[groups.of(target)] += weight;
                missed += weight;
            } else {
                paths[groups.of(target)] += weight * costs[target];
                reached[groups.of(target)] += weight;
            }
        }
        if (total == 0) {
            return;
        }
        from.sourcesWithTargets++;
        from.missedFrom += missed / total;
        double represented = (double) from.peers / from.sources;
        for (int group = 0; group < sums.length; group++) {
            from.pathsFrom += paths[group] / total;
            from.reachedFrom += reached[group] / total;
            sums[group].pathsTo += represented * paths[group] / total;
            sums[group].reachedTo += represented * reached[group] / total;
            sums[group].missedTo += represented * missedTo[group] / total;
        }
    }

    /**
     * Floods messages, and adds the result of each group. The table of groups has the times of the first application
     * propagation. Its further quantiles, and the times of further such applications, become measures.
     */
    SimulationResult addTo(SimulationResult run) {
        List<Measured> measured = new ArrayList<>();
        GroupTimes first = null;
        for (int index = 0; index < scenario.applications().size(); index++) {
            if (scenario.applications().get(index) instanceof Propagation propagation) {
                GroupTimes times = new GroupTimes(propagation, end);
                measured.addAll(
                        FinalMeasures.labelled(scenario.applicationLabel(index), times.measures(first != null)));
                measured.addAll(FinalMeasures.labelled(scenario.applicationLabel(index), times.missed()));
                first = first == null ? times : first;
            }
        }
        if (first == null) {
            first = new GroupTimes(byDefault(), end);
            measured.addAll(first.missed());
        }
        for (int group = 0; group < sums.length; group++) {
            Sums own = sums[group];
            double missedTo = orFinal(overTime.weightedTo(group), own.missedTo / (own.missedTo + own.reachedTo));
            if (missedTo > 0) {
                measured.add(new Measured(
                        "unreachable-to-share", "group-" + groups.names().get(group), missedTo));
            }
        }
        return run.with(measured).withGroups(results(first));
    }

    /** Returns the result of each group, except {@code others} if it has no peers at all. */
    private List<GroupResult> results(GroupTimes times) {
        List<GroupResult> results = new ArrayList<>();
        for (int group = 0; group < sums.length; group++) {
            String name = groups.names().get(group);
            if (!name.equals(Group.OTHERS) || groups.ids(group).length > 0) {
                Map<ResultColumn, Double> figures = figures(group);
                figures.put(GroupColumns.PROPAGATION_P50, times.sent(group).p50Millis());
                figures.put(GroupColumns.PROPAGATION_P90, times.sent(group).p90Millis());
                figures.put(GroupColumns.RECEPTION_P50, times.received(group).p50Millis());
                figures.put(GroupColumns.RECEPTION_P90, times.received(group).p90Millis());
                results.add(new GroupResult(name, figures));
            }
        }
        return results;
    }

    private Propagation byDefault() {
        return Propagation.of(
                new Parameters(Propagation.PARAMETERS, large ? Map.of("sources", FEW_MESSAGES) : Map.of()));
    }

    private static double orFinal(double overTime, double atEnd) {
        return Double.isNaN(overTime) ? atEnd : overTime;
    }

    private Map<ResultColumn, Double> figures(int index) {
        Sums group = sums[index];
        double charged = OverlayCosts.charged(algebra, penalty);
        double paths = group.pathsFrom / group.reachedFrom;
        double finalCost = (group.pathsFrom + charged * group.missedFrom) / group.sourcesWithTargets;
        double pairs = (double) group.sources * (end.present().length - 1);
        Map<ResultColumn, Double> figures = new HashMap<>();
        figures.put(GroupColumns.PEERS, (double) group.peers);
        figures.put(ResultColumn.PATH_COST, paths / 1000);
        figures.put(GroupColumns.PATH_COST_TO, group.pathsTo / group.reachedTo / 1000);
        figures.put(
                ResultColumn.UNREACHABLE_SHARE,
                orFinal(overTime.share(index), pairs > 0 ? group.unreachablePairs / pairs : Double.NaN));
        figures.put(ResultColumn.COST, TimeMeans.cost(paths, charged, overTime.weightedFrom(index), finalCost) / 1000);
        figures.put(GroupColumns.LINKS_OUT, (double) group.linksOut / group.peers);
        figures.put(GroupColumns.LINKS_IN, (double) group.linksIn / group.peers);
        figures.put(GroupColumns.LINKS_DONATED, (double) group.linksDonated / group.peers);
        figures.put(GroupColumns.SOURCES, (double) group.sources);
        return figures;
    }
}
