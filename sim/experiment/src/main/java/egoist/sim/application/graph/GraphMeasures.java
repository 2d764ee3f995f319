package egoist.sim.application.graph;

import egoist.config.Nearest;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.random.SplitMix64;
import egoist.sim.application.Application;
import egoist.sim.application.ApplicationContext;
import egoist.sim.application.Routing;
import egoist.sim.measure.Measured;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Computes graph metrics of the overlay at the end of a simulation, such as hop counts, degrees, clustering and
 * robustness to the removal of peers. The metrics are defined as in the Python library NetworkX, and {@code
 * sim/docs/reference/measures.md} lists them.
 */
public final class GraphMeasures implements Application {
    /** Name of the measure that gives the size of a sample. Its {@code at} field names what was estimated. */
    public static final String SAMPLE = "graph-sample";

    private static final List<String> KINDS =
            List.of("hops", "routes", "degrees", "clustering", "betweenness", "algebraic-connectivity", "removal");

    /** The parameters that a scenario can set for this application. */
    public static final List<Parameter> PARAMETERS = Sampling.with(
            Parameter.text("measures", "all", "all, or some of " + String.join(", ", KINDS)),
            Parameter.text(
                    "removed",
                    "10%, 20%, 30%, 40%, 50%, 70%",
                    "shares of the peers to remove, for the measures of removal"));

    private static final Pattern PERCENTAGE = Pattern.compile("\\d{1,2}(\\.\\d{1,4})?\\s*%");
    /** The number of random orders of removal in a small overlay. In a large one, all orders give about the same result. */
    private static final int ORDERS = 10;

    private final List<String> kinds;
    private final SortedSet<BigDecimal> percentages = new TreeSet<>();
    private final Sampling sampling;

    /**
     * Creates the application from a scenario's parameters.
     *
     * @throws IllegalArgumentException if a list has an invalid entry
     */
    public GraphMeasures(Parameters parameters) {
        List<String> named = entries(parameters.text("measures"));
        for (String kind : named) {
            if (!KINDS.contains(kind) && !kind.equals("all")) {
                throw new RefusalException("'measures' has no entry '" + kind + "'; "
                        + Nearest.of(kind, KINDS)
                                .map(name -> "did you mean '" + name + "'? ")
                                .orElse("")
                        + "allowed: all, " + String.join(", ", KINDS));
            }
        }
        for (String share : entries(parameters.text("removed"))) {
            if (!PERCENTAGE.matcher(share).matches()) {
                throw new RefusalException(
                        "'removed' must list shares below 100%, like \"10%, 2.5%\", not '" + share + "'");
            }
            percentages.add(new BigDecimal(share.replace("%", "").strip()).stripTrailingZeros());
        }
        this.kinds = named.contains("all") ? KINDS : named;
        this.sampling = Sampling.of(parameters);
    }

    private static List<String> entries(String list) {
        return Arrays.stream(list.split(",", -1)).map(String::strip).toList();
    }

    /** Returns whether the scenario asks for the given kind of measures. */
    public boolean measures(String kind) {
        return kinds.contains(kind);
    }

    /** Returns whether both applications ask for some kind of measures. */
    public boolean overlaps(GraphMeasures other) {
        return kinds.stream().anyMatch(other::measures);
    }

    @Override
    public List<Measured> measure(ApplicationContext context) {
        return context.present().length < 2 ? List.of() : new Measurement(context).all();
    }

    /** Returns a note on an estimate, given the {@code at} field and the value of a {@link #SAMPLE} measure. */
    public static String describeSample(String kind, long size) {
        String sources = " estimated from the paths of " + size + " sampled peers";
        return "on large overlays, "
                + switch (kind) {
                    case "hops" -> "hop counts are" + sources + ", and the diameter is a lower bound";
                    case "routes" -> "the measures of routes are" + sources + ", and route-hops-max is a lower bound";
                    case "clustering" -> "clustering is estimated from " + size + " sampled pairs of neighbours";
                    case "betweenness" -> "betweenness-max is" + sources + ", and is rough unless there are hubs";
                    case "eclipse" -> "paths-through-group and cut-off-without-group are" + sources;
                    default ->
                        "algebraic connectivity is an upper bound, because its iteration stopped after " + size
                                + " steps";
                };
    }

    /** Returns the order in which the given peers are removed in one repetition of the random removal. */
    static int[] randomOrder(int[] present, long seed, int trial) {
        return Sampling.draw(present, present.length, SplitMix64.mix(seed + 1 + trial));
    }

    /** The measurement of one overlay. */
    private final class Measurement {
        private final Overlay overlay;
        private final Routing routing;
        private final int[] present;
        private final long seed;
        private final boolean exact;
        private final int[] sources;
        private final Undirected undirected;
        private final Algorithms algorithms;
        private final List<Measured> measured = new ArrayList<>();

        Measurement(ApplicationContext context) {
            overlay = context.overlay();
            routing = context.routing();
            present = context.present();
            seed = context.seed();
            exact = sampling.isExact(overlay);
            sources = sampling.sources(overlay, present, seed);
            undirected = new Undirected(overlay);
            algorithms = exact
                    ? new ExactAlgorithms(overlay, present)
                    : new SampledAlgorithms(overlay, undirected, present, sources, seed);
        }

        List<Measured> all() {
            if (measures("hops")) {
                hops();
            }
            if (measures("routes") && routing.allowsAnyPath()) {
                routes();
            }
            if (measures("degrees")) {
                degrees();
            }
            if (measures("clustering")) {
                measured.add(new Measured("clustering", algorithms.clustering()));
                sample("clustering", !exact, SampledAlgorithms.CLUSTERING_TRIALS);
            }
            if (measures("betweenness")) {
                measured.add(new Measured("betweenness-max", algorithms.maxBetweenness()));
                sample("betweenness", sources.length < present.length, sources.length);
            }
            if (measures("algebraic-connectivity")) {
                AlgebraicConnectivity found = AlgebraicConnectivity.of(undirected, present, seed);
                measured.add(new Measured("algebraic-connectivity", found.value()));
                sample("algebraic-connectivity", !found.converged(), found.steps());
            }
            if (measures("removal")) {
                removal();
            }
            return measured;
        }

        private void sample(String kind, boolean estimated, int size) {
            if (estimated) {
                measured.add(new Measured(SAMPLE, kind, size));
            }
        }

        private void hops() {
            CountHistogram hops = new CountHistogram(overlay.peers());
            for (int source : sources) {
                hops.addHops(algorithms.hops(source), source, present);
            }
            measured.add(new Measured("hops", hops.mean()));
            measured.add(new Measured("diameter", hops.max()));
            measured.addAll(hops.atMost("hops-at-most"));
            sample("hops", sources.length < present.length, sources.length);
        }

        private void routes() {
            CountHistogram hops = new CountHistogram(overlay.peers());
            Betweenness betweenness = new Betweenness(overlay.peers(), present.length);
            PathCounts routes = new PathCounts(overlay, routing.algebra());
            for (int source : sources) {
                hops.addHops(routes.from(source).hops(), source, present);
                betweenness.add(routes);
            }
            measured.add(new Measured("route-hops", hops.mean()));
            measured.add(new Measured("route-hops-max", hops.max()));
            measured.add(new Measured("route-betweenness-max", betweenness.max()));
            sample("routes", sources.length < present.length, sources.length);
        }

        private void degrees() {
            int[] inDegrees = new int[overlay.peers()];
            for (int peer : present) {
                for (int i = 0; i < overlay.degree(peer); i++) {
                    inDegrees[overlay.targets()[overlay.first(peer) + i]]++;
                }
            }
            CountHistogram in = new CountHistogram(overlay.peers());
            CountHistogram out = new CountHistogram(overlay.peers());
            CountHistogram either = new CountHistogram(overlay.peers());
            for (int peer : present) {
                in.add(inDegrees[peer]);
                out.add(overlay.degree(peer));
                either.add(undirected.degree(peer));
            }
            measured.add(new Measured("degree", either.mean()));
            measured.add(new Measured("degree-max", either.max()));
            measured.addAll(either.atMost("degree-at-most"));
            measured.addAll(in.atMost("in-degree-at-most"));
            measured.addAll(out.atMost("out-degree-at-most"));
        }

        private void removal() {
            measured.add(new Measured("connected-share", connectedShare(present, BigDecimal.ZERO)));
            List<int[]> orders = IntStream.range(0, exact ? ORDERS : 1)
                    .mapToObj(trial -> randomOrder(present, seed, trial))
                    .toList();
            removal("connected-share-random", orders);
            removal("connected-share-by-degree", List.of(byDegree(orders.get(0))));
        }

        private void removal(String name, List<int[]> orders) {
            for (BigDecimal percentage : percentages) {
                double sum = 0;
                for (int[] order : orders) {
                    sum += connectedShare(order, percentage);
                }
                measured.add(new Measured(name, percentage.toPlainString(), sum / orders.size()));
            }
        }

        /**
         * Sorts peers by descending degree. Ties keep the given order, because the order of ids would remove one arc of
         * an overlay that is built on a ring.
         */
        private int[] byDegree(int[] order) {
            return IntStream.range(0, order.length)
                    .mapToLong(i -> (long) -undirected.degree(order[i]) << Integer.SIZE | i)
                    .sorted()
                    .mapToInt(key -> order[(int) key])
                    .toArray();
        }

        private double connectedShare(int[] order, BigDecimal percentage) {
            int count = percentage
                    .multiply(BigDecimal.valueOf(order.length, 2))
                    .setScale(0, RoundingMode.FLOOR)
                    .intValueExact();
            BitSet removed = new BitSet();
            Arrays.stream(order, 0, count).forEach(removed::set);
            return (double) algorithms.largestComponent(removed) / (order.length - count);
        }
    }
}
