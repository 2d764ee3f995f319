package egoist.sim.report.figure;

import egoist.sim.report.Interval;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows.Overhead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Builds the charts of an overlay's control traffic. Each neighbour selection policy gets a stacked bar, with a layer
 * for each kind of message. Messages that peers forward for others get separate layers.
 */
final class OverheadFigures {
    static final int MAX_LAYERS = 8;

    private OverheadFigures() {}

    static List<Figure> of(List<Overhead> rows) {
        List<Figure> figures = new ArrayList<>();
        for (Map.Entry<Treatment.Setting, List<Overhead>> group :
                Figures.groups(rows, row -> row.treatment().setting()).entrySet()) {
            figures.add(figure(group.getKey(), group.getValue()));
        }
        return figures;
    }

    private static Figure figure(Treatment.Setting setting, List<Overhead> rows) {
        List<String> policies = List.copyOf(
                Figures.groups(rows, row -> row.treatment().policy()).keySet());
        List<Figure.Series> layers = new ArrayList<>();
        for (Map.Entry<String, List<Overhead>> kind :
                Figures.groups(rows, Overhead::kind).entrySet()) {
            addLayer(layers, kind.getKey(), policies, kind.getValue(), false);
            addLayer(layers, kind.getKey() + " forwarded", policies, kind.getValue(), true);
        }
        layers.sort(Comparator.comparingDouble(OverheadFigures::total).reversed());
        return new Figure(
                "overhead",
                Figure.Kind.BARS,
                new Figure.Words(
                        "Control traffic by kind of message",
                        "Bits of protocol messages put on the wire per present peer and second, after the warm-up; mean over"
                                + " the seeds. The smallest kinds are merged; overhead.csv lists each.",
                        "policy",
                        "bit/s per peer"),
                setting,
                policies,
                mergeSmallest(layers));
    }

    private static double total(Figure.Series layer) {
        return Arrays.stream(layer.y()).sum();
    }

    /** Keeps the largest layers and merges the rest into one, so that each layer has its own colour. */
    private static List<Figure.Series> mergeSmallest(List<Figure.Series> layers) {
        if (layers.size() <= MAX_LAYERS) {
            return layers;
        }
        List<Figure.Series> merged = new ArrayList<>(layers.subList(0, MAX_LAYERS - 1));
        Figure.Series first = layers.get(0);
        double[] rest = new double[first.y().length];
        for (Figure.Series layer : layers.subList(MAX_LAYERS - 1, layers.size())) {
            for (int i = 0; i < rest.length; i++) {
                rest[i] += layer.y()[i];
            }
        }
        double[] unknown = new double[rest.length];
        Arrays.fill(unknown, Double.NaN);
        merged.add(new Figure.Series("other kinds", first.x(), rest, unknown));
        return merged;
    }

    private static void addLayer(
            List<Figure.Series> layers, String name, List<String> policies, List<Overhead> rows, boolean forwarded) {
        double[] x = new double[policies.size()];
        double[] y = new double[policies.size()];
        double[] half = new double[policies.size()];
        boolean any = false;
        for (int i = 0; i < x.length; i++) {
            String policy = policies.get(i);
            Interval interval = Interval.of(rows.stream()
                    .filter(row -> row.treatment().policy().equals(policy))
                    .mapToDouble(row -> forwarded ? row.forwardedBits() : row.originatedBits())
                    .toArray());
            x[i] = i;
            y[i] = interval.count() == 0 ? 0 : interval.mean();
            half[i] = interval.halfWidth();
            any |= y[i] != 0;
        }
        if (any) {
            layers.add(new Figure.Series(name, x, y, half));
        }
    }
}
