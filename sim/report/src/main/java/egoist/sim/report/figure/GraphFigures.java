package egoist.sim.report.figure;

import egoist.sim.report.Interval;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows.MeasureMean;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds the charts of two optional analyses of a simulated overlay. The analysis {@code graph} measures properties
 * such as hop counts, degrees and clustering. The analysis {@code eclipse} measures how far attackers control the links
 * and routes of honest peers. A chart is omitted if its quantity was not measured.
 */
final class GraphFigures {
    private static final String AT_MOST = "-at-most";
    /** A distribution is drawn until every policy is this close to its last value, so that a few hubs do not set the scale. */
    private static final double TAIL = 0.001;

    private static final List<Scalar> SCALARS = List.of(
            new Scalar(
                    "eclipsed",
                    "Eclipsed peers",
                    "Share of the honest peers whose links all lead to attackers.",
                    "share of honest peers"),
            new Scalar(
                    "links-into-group",
                    "Links to attackers",
                    "Share of the honest peers' links that lead to attackers.",
                    "share of links"),
            new Scalar(
                    "paths-through-group",
                    "Routes through attackers",
                    "Share of the routes between honest peers that an attacker relays.",
                    "share of routes"),
            new Scalar(
                    "cut-off-without-group",
                    "Pairs that depend on attackers",
                    "Share of the pairs of honest peers that have no path if the attackers relay nothing.",
                    "share of pairs"),
            new Scalar(
                    "hops",
                    "Hops",
                    "Fewest links between two peers, as a mean over the pairs that have a path.",
                    "mean hops"),
            new Scalar(
                    "diameter",
                    "Diameter",
                    "Fewest links between the two peers that are farthest apart.",
                    "diameter (hops)"),
            new Scalar(
                    "route-hops",
                    "Hops of routes",
                    "Links on the path with the best cost, as a mean over pairs.",
                    "mean hops of routes"),
            new Scalar(
                    "degree-max",
                    "Largest degree",
                    "Neighbours of the peer that has most, in either direction.",
                    "neighbours"),
            new Scalar(
                    "clustering",
                    "Clustering",
                    "Share of the pairs of a peer's neighbours that are linked, as a mean over peers.",
                    "clustering coefficient"),
            new Scalar(
                    "betweenness-max",
                    "Largest betweenness",
                    "Share of the paths with the fewest links that the most central peer relays.",
                    "share of paths"),
            new Scalar(
                    "route-betweenness-max",
                    "Busiest relay",
                    "Share of the paths with the best cost that the busiest peer relays.",
                    "share of routes"),
            new Scalar(
                    "algebraic-connectivity",
                    "Algebraic connectivity",
                    "Second smallest eigenvalue of the Laplacian; more means that the overlay is harder to cut in two.",
                    "algebraic connectivity"));

    private static final String COMPONENT =
            "Share of the remaining peers in the largest strongly connected component, without rewiring.";
    private static final List<Curve> CURVES = List.of(
            new Curve(
                    "hops" + AT_MOST,
                    new Figure.Words(
                            "Distribution of hops",
                            "Share of the pairs with a path of at most this many links.",
                            "hops",
                            "cumulative share of pairs")),
            degrees("degree", "neighbours"),
            degrees("in-degree", "in-links"),
            degrees("out-degree", "out-links"),
            new Curve(
                    "connected-share-random",
                    new Figure.Words("Removal of random peers", COMPONENT, "peers removed (%)", "connected share")),
            new Curve(
                    "connected-share-by-degree",
                    new Figure.Words(
                            "Removal of the peers with most neighbours",
                            COMPONENT,
                            "peers removed (%)",
                            "connected share")));

    /** A measure with one value. */
    private record Scalar(String measure, String title, String caption, String label) {}

    /** A measure whose {@code at} field is the x coordinate. */
    private record Curve(String measure, Figure.Words words) {}

    private final Map<Treatment, List<MeasureMean>> means;

    GraphFigures(List<MeasureMean> means) {
        this.means = Figures.groups(means, MeasureMean::treatment);
    }

    private static Curve degrees(String name, String counted) {
        return new Curve(
                name + AT_MOST,
                new Figure.Words(
                        "Distribution of " + name + "s",
                        "Share of the peers with at most this many " + counted + ".",
                        counted,
                        "cumulative share of peers"));
    }

    /** Returns whether a chart is one of the curves, all of which show shares from 0 to 1. */
    static boolean isCurve(String id) {
        return CURVES.stream().anyMatch(curve -> curve.measure.equals(id));
    }

    /** Returns the measures to plot against each variable of the run. */
    List<Subject> subjects(List<Summary.Row> rows) {
        return SCALARS.stream()
                .map(scalar -> new Subject(
                        scalar.measure,
                        scalar.title,
                        scalar.caption + sampling(rows),
                        scalar.label,
                        row -> mean(row, scalar.measure)))
                .toList();
    }

    private String sampling(List<Summary.Row> rows) {
        return rows.stream().allMatch(row -> of(row, "graph-sample").isEmpty())
                ? ""
                : " Some graph measures of this run are estimates; see its notes.";
    }

    private Interval mean(Summary.Row row, String measure) {
        return of(row, measure).stream()
                .filter(mean -> mean.at().isEmpty())
                .map(MeasureMean::value)
                .findFirst()
                .orElse(Interval.NONE);
    }

    private List<MeasureMean> of(Summary.Row row, String measure) {
        Treatment treatment = row.treatment();
        return means.getOrDefault(treatment, List.of()).stream()
                .filter(mean -> mean.measure().equals(measure) && mean.value().count() > 0)
                .toList();
    }

    /** Returns the distributions and the effects of removal, one chart of each for each setting at a point of the sweep. */
    List<Figure> curves(Point point, List<Summary.Row> rows) {
        List<Figure> figures = new ArrayList<>();
        Figures.groups(rows, row -> new Treatment.Setting(row.metric(), row.peers(), row.degree(), point))
                .forEach((setting, policies) -> {
                    for (Curve curve : CURVES) {
                        List<Figure.Series> series = series(curve.measure, policies);
                        if (!series.isEmpty()) {
                            figures.add(new Figure(
                                    curve.measure, Figure.Kind.LINES, curve.words, setting, List.of(), series));
                        }
                    }
                });
        return figures;
    }

    private List<Figure.Series> series(String measure, List<Summary.Row> policies) {
        int length = policies.stream()
                .mapToInt(row -> shown(measure, of(row, measure)))
                .max()
                .orElse(0);
        List<Figure.Series> series = new ArrayList<>();
        for (Summary.Row row : policies) {
            List<MeasureMean> points = of(row, measure).stream().limit(length).toList();
            if (!points.isEmpty()) {
                series.add(new Figure.Series(
                        row.policy(),
                        points.stream()
                                .mapToDouble(each -> Double.parseDouble(each.at()))
                                .toArray(),
                        points.stream().mapToDouble(each -> each.value().mean()).toArray(),
                        points.stream()
                                .mapToDouble(each -> each.value().halfWidth())
                                .toArray()));
            }
        }
        return series;
    }

    /** Returns how many points of a curve are worth drawing. */
    private static int shown(String measure, List<MeasureMean> points) {
        int length = points.size();
        while (measure.endsWith(AT_MOST)
                && length > 1
                && points.get(length - 2).value().mean()
                        > points.get(points.size() - 1).value().mean() - TAIL) {
            length--;
        }
        return length;
    }
}
