package egoist.sim.report.plot;

import egoist.protocol.parameter.RefusalException;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.RankedValues;
import egoist.sim.report.compare.Ranking;
import egoist.sim.report.compare.ReachCurves;
import egoist.sim.report.figure.CostSeries;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.Land;
import egoist.sim.report.figure.OverlayLinks;
import egoist.sim.report.figure.Period;
import egoist.sim.report.figure.PolicyStyle;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.figure.SweepMap;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.sweep.Point;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Writes the charts of a result folder as image files for {@code egoist sim plot}. Each file is named after its chart
 * and parameters, such as {@code cost-k.delay.n50.png}. With the format GraphML, it exports the overlays' links
 * instead.
 */
public final class PlotFiles {
    /**
     * The output file formats.
     */
    public enum Format {
        PNG,
        SVG,
        /** PDF with an embedded font. */
        PDF,
        /** GraphML with the links of every simulation, for graph analysis tools. No charts are written. */
        GRAPHML;

        /** Returns the name used on the command line, such as {@code svg}. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Selects what to draw.
     *
     * @param at selects the points of the sweep; a run without a sweep has a single empty point
     * @param dimensions the dimensions for the columns and rows of heat maps; empty for the run's first two
     * @param panels the dimension whose values become panels of one image; empty for separate images
     * @param epoch the epoch whose topologies are drawn, with new links emphasized; {@link #END} for the end of the
     *     run
     * @param few whether to draw only one chart of each type instead of one for every setting
     */
    public record Choice(
            Predicate<Point> at, List<String> dimensions, String panels, int epoch, boolean few, Size size) {
        /** Value of {@code epoch} that selects the end of the run. */
        public static final int END = -1;

        /** Selects every chart as a separate image, with the topologies at the end of the run. */
        static final Choice ALL = new Choice(point -> true, List.of(), "", END, false, Size.SCREEN);

        /** Returns a selection that draws only one chart of each type, instead of one for every setting. */
        public static Choice few(Size size) {
            return new Choice(point -> true, List.of(), "", END, true, size);
        }
    }

    /** If there are more images than this, an HTML gallery is written too. */
    private static final int GALLERY_THRESHOLD = 12;

    private record Group(String id, Map<String, String> at) {}

    private PlotFiles() {}

    /**
     * Draws the selected charts, heat maps and topologies.
     *
     * @param directory output folder, which is created if necessary
     * @param result the ranking to draw first. The charts of its result follow, or else those of the default ranking
     * @param notes gets a sentence for each kind of overlay that the results cannot give as it was selected
     * @return the files, in the order of the HTML report, followed by the gallery page if there is one
     * @throws IllegalArgumentException if the run does not vary the selected dimensions
     */
    public static List<Path> write(
            ResultFolder folder,
            Path directory,
            Format format,
            Choice choice,
            Optional<ComparisonResult> result,
            Consumer<String> notes)
            throws IOException {
        SelectedLinks links = new SelectedLinks(folder, choice, notes);
        if (format == Format.GRAPHML) {
            return GraphFiles.write(links.toExport(), directory, choice.epoch);
        }
        Fonts.load();
        RankedSeries ranked =
                RankedValues.of(result.or(() -> FolderComparisons.byDefault(folder, Ranking.LEVEL, 0)), folder);
        List<Drawing> drawings = drawings(folder, ranked, choice, links.toDraw());
        result.ifPresent(
                given -> drawings.addAll(0, RankingDrawing.of(given, choice.at, ReachCurves.styles(given, folder))));
        return save(
                folder,
                directory,
                format,
                choice,
                choice.few ? new MainDrawings(folder.summary(), ranked).of(drawings) : drawings);
    }

    /** Draws only the outcome of one ranking against that of another, for each selected setting. */
    public static List<Path> writeVersus(
            ResultFolder folder,
            Path directory,
            Format format,
            Choice choice,
            ComparisonResult result,
            ComparisonResult other)
            throws IOException {
        if (format == Format.GRAPHML) {
            throw new RefusalException("--versus draws a chart, so its --format is png, svg or pdf");
        }
        Fonts.load();
        List<Drawing> drawings = TradeOffDrawing.versus(result, other, choice.at, ReachCurves.styles(result, folder));
        if (drawings.isEmpty()) {
            throw new RefusalException("nothing has both " + result.comparison().by() + " and "
                    + other.comparison().by() + " in every seed");
        }
        return save(folder, directory, format, choice, drawings);
    }

    private static List<Path> save(
            ResultFolder folder, Path directory, Format format, Choice choice, List<Drawing> drawings)
            throws IOException {
        List<Map.Entry<String, Picture>> pictures = new ArrayList<>();
        if (choice.panels.isEmpty()) {
            drawings.forEach(drawing -> single(pictures, drawing, choice.size));
        } else {
            panels(pictures, drawings, choice);
        }
        Files.createDirectories(directory);
        List<Path> files = new ArrayList<>();
        FileNames names = new FileNames();
        for (Map.Entry<String, Picture> picture : pictures) {
            Path file = directory.resolve(names.unique(picture.getKey()) + "." + format);
            try (OutputStream out = Files.newOutputStream(file)) {
                picture.getValue().save(out, format);
            }
            files.add(file);
        }
        if (files.size() > GALLERY_THRESHOLD) {
            files.add(IndexPage.write(directory, folder.name(), files));
        }
        return files;
    }

    private static void single(List<Map.Entry<String, Picture>> pictures, Drawing drawing, Size size) {
        pictures.add(Map.entry(PlotSettings.fileName(drawing.id(), drawing.at()), new SinglePicture(drawing, size)));
    }

    /** Combines drawings that differ only in the selected dimension into images with several panels. */
    private static void panels(List<Map.Entry<String, Picture>> pictures, List<Drawing> drawings, Choice choice) {
        String by = choice.panels;
        List<Drawing> apart = by.equals("policy")
                ? drawings.stream()
                        .flatMap(drawing ->
                                drawing.byPolicy().isEmpty() ? Stream.of(drawing) : drawing.byPolicy().stream())
                        .toList()
                : drawings;
        boolean any = false;
        for (Map.Entry<Group, List<Drawing>> group :
                Figures.groups(apart, drawing -> group(drawing, by)).entrySet()) {
            Map<String, String> at = group.getKey().at;
            Drawing first = group.getValue().get(0);
            if (group.getValue().size() == 1) {
                single(pictures, first, choice.size);
                continue;
            }
            any = true;
            pictures.add(Map.entry(
                    PlotSettings.fileName(first.id(), at) + ".by-" + PlotSettings.fileName(by, Map.of()),
                    new Panels(
                            first.title() + " (" + PlotSettings.describe(at) + ")",
                            by,
                            group.getValue(),
                            choice.size)));
        }
        if (!any) {
            throw new RefusalException("nothing in this run has several values of '" + by
                    + "' to put side by side; panels are by policy, n, k or an axis of the sweep");
        }
    }

    private static Group group(Drawing drawing, String by) {
        Map<String, String> at = new LinkedHashMap<>(drawing.at());
        at.remove(by);
        return new Group(drawing.id(), at);
    }

    private static List<Drawing> drawings(
            ResultFolder folder, RankedSeries ranked, Choice choice, List<OverlayLinks> topologies) {
        List<Drawing> drawings = new ArrayList<>();
        Map<String, PolicyStyle> styles = PolicyStyle.all(folder, ranked);
        List<Figure> figures = Figures.of(folder, ranked, choice.at);
        List<String> layers = figures.stream()
                .filter(figure -> figure.kind() == Figure.Kind.BARS)
                .flatMap(figure -> figure.series().stream())
                .map(Figure.Series::name)
                .distinct()
                .toList();
        JsonNode manifest = folder.manifest();
        for (Figure figure : figures) {
            drawings.add(
                    figure.kind() == Figure.Kind.BARS
                            ? new BarDrawing(figure, layers)
                            : new CurveDrawing(figure, styles, "", Period.ofFaults(figure, manifest)));
        }
        List<String> first = ranked.chartIds();
        int next =
                (int) figures.stream().map(Figure::id).filter(first::contains).count();
        List<String> caveats = Figures.caveats(folder, choice.at);
        for (SweepMap map : maps(folder, ranked, choice)) {
            for (SweepMap.Layer layer : map.layers()) {
                drawings.add(
                        map.value().equals(ranked.id()) ? next++ : drawings.size(),
                        new HeatDrawing(map, layer, caveats));
            }
        }
        Land land = Land.read();
        for (OverlayLinks topology : topologies) {
            boolean end = choice.epoch == Choice.END;
            drawings.add(new TopologyDrawing(topology, end ? topology.lastEpoch() : choice.epoch, !end, styles, land));
        }
        return drawings;
    }

    private static List<SweepMap> maps(ResultFolder folder, RankedSeries ranked, Choice choice) {
        CostSeries cost = CostSeries.of(folder, ranked.name());
        List<Summary.Row> rows = folder.summary().stream()
                .filter(row -> choice.at.test(row.point()))
                .toList();
        List<String> varied = SweepMap.dimensions(rows);
        List<String> asked = choice.dimensions;
        if (!asked.isEmpty()) {
            if (asked.size() != 2 || !varied.containsAll(asked) || asked.get(0).equals(asked.get(1))) {
                throw new RefusalException("a heat map needs two dimensions that the run varies"
                        + (varied.isEmpty() ? ", but it varies none" : ": " + String.join(", ", varied)));
            }
            return SweepMap.of(rows, cost, ranked, asked.get(0), asked.get(1));
        }
        return varied.size() > 1 ? SweepMap.of(rows, cost, ranked, varied.get(0), varied.get(1)) : List.of();
    }
}
